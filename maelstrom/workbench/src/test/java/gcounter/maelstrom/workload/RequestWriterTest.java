package gcounter.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.net.MessageLog;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestWriterTest {
    /** A client whose next request has the given id. */
    private static ClientState client(int number, int node, int request) {
        ClientState client = new ClientState(number, 0, node);
        client.requests = request - 1;
        return client;
    }

    @Test
    void writesWhatMaelstromWrites() throws Exception {
        FakeNodes nodes = new FakeNodes(3);
        nodes.requests.init(client(0, 2, 1), 0);
        nodes.requests.add(client(17, 2, 5), 4, null, 0);
        nodes.requests.read(client(18, 2, 6), 0);
        assertThat(nodes.take(2)).map(Object::toString).containsExactly(
                "{\"id\":0,\"src\":\"c0\",\"dest\":\"n2\","
                        + "\"body\":{\"type\":\"init\",\"node_id\":\"n2\","
                        + "\"node_ids\":[\"n0\",\"n1\",\"n2\"],\"msg_id\":1}}",
                "{\"id\":1,\"src\":\"c17\",\"dest\":\"n2\","
                        + "\"body\":{\"delta\":4,\"type\":\"add\",\"msg_id\":5}}",
                "{\"id\":2,\"src\":\"c18\",\"dest\":\"n2\","
                        + "\"body\":{\"type\":\"read\",\"msg_id\":6}}");
        assertThat(nodes.take(0)).isEmpty();
        assertThat(nodes.counts.clients()).isEqualTo(new MessageCounts.Count(3, 3));
    }

    @Test
    void showsThemToThoseWhoAsk() {
        List<String> lines = new ArrayList<>();
        FakeNodes nodes = new FakeNodes(1, new MessageLog(0, lines::add, lines::add));
        nodes.requests.add(client(3, 0, 1), 2, null, 0);
        assertThat(lines).containsExactly("send c3 -> n0 {\"delta\":2,\"type\":\"add\",\"msg_id\":1}",
                "recv c3 -> n0 {\"delta\":2,\"type\":\"add\",\"msg_id\":1}");
    }
}
