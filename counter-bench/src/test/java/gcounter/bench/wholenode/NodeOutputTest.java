package gcounter.bench.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.wire.ByteBuilder;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.Reply;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeOutputTest {
    @Test
    void findsEveryErrorAndCallAndTheLastValueInAFlood() throws IOException, MalformedMessageException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Outbox outbox = new StreamOutbox(out);
        Client client = new Client("c1");
        outbox.identify("n0");
        for (int i = 1; i <= 2000; i++) {
            outbox.addOk(client, i);
            outbox.error(client, i, ErrorCode.TIMED_OUT, i % 2 == 0 ? "" : "seq-kv is silent");
            outbox.readOk(client, i, i);
            outbox.call(ByteBuilder.utf8("{\"type\":\"read\""), i);
        }
        outbox.flush();

        List<String> calls = new ArrayList<>();
        List<Reply> parsed = new ArrayList<>();
        NodeOutput output = new NodeOutput("n0", new ByteArrayInputStream(out.toByteArray()), calls::add, parsed::add);
        int reads = 0;
        while (output.read()) {
            reads++;
        }

        assertThat(reads).isGreaterThan(1);
        assertThat(output.replies()).isEqualTo(6000);
        assertThat(calls).hasSize(2000);
        assertThat(parsed).filteredOn(reply -> reply.type().equals("error")).hasSize(2000);
        assertThat(parsed.get(parsed.size() - 1).value()).isEqualTo(2000);
    }
}
