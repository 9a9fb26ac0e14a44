package gcounter.node.reply;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The ring answers its requests in order, however it has grown and wrapped round. */
class WaitingRequestsTest {
    @Test
    void behavesLikeAQueue() throws IOException {
        Random random = new Random(1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Outbox outbox = new StreamOutbox(out);
        WaitingRequests requests = new WaitingRequests(new Replies(outbox, () -> 0), ErrorCode.TIMED_OUT, "expired");
        long next = 0;
        long first = 0;
        int most = 0;
        for (int round = 0; round < 300; round++) {
            for (int i = random.nextInt(1_000); i > 0; i--, next++) {
                requests.add(new Client("c" + next), next, -next);
            }
            most = Math.max(most, requests.size());
            for (int i = random.nextInt(950); i > 0 && first < next; i--, first++) {
                assertThat(requests.oldestReadAt()).isEqualTo(-first);
                requests.acknowledge(first + 1);
                outbox.flush();
                assertThat(out.toString(StandardCharsets.UTF_8)).contains("\"c" + first + '"', ":" + first + ',');
                out.reset();
            }
            assertThat(requests.size()).isEqualTo(next - first);
            assertThat(requests.ticket()).isEqualTo(next);
        }
        assertThat(most).as("it has grown twice").isGreaterThan(2_048);
    }
}
