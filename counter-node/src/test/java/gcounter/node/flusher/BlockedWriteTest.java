package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.FakeClock;
import gcounter.node.NodeRig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** A write may block for seconds, and handlers go on meanwhile. */
class BlockedWriteTest {
    private static final String INIT =
            NodeRig.line("c0", "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}");

    private final Set<Long> heldDuringWrites = new HashSet<>();
    private final NodeRig node = new NodeRig(new FakeClock(), NodeRig.DURABLE, new OutputStream() {
        @Override
        public void write(int b) {
            heldDuringWrites.add(node.intake().lane(0).onTheWay());
        }
    });

    /** Otherwise a drained add would count twice against {@code --max-waiting}: in the lane, and in the flusher. */
    @Test
    void findsTheDrainedRequestsReleased() {
        node.read(INIT, NodeRig.line("c1", "{\"type\":\"read\",\"msg_id\":2}"));
        assertThat(node.intake().lane(0).onTheWay()).isEqualTo(1);
        node.turn();
        assertThat(heldDuringWrites).containsExactly(0L);
    }

    /** One commit acknowledges more adds than fit into a write. The other clients have given up when that returns. */
    @Test
    void sendsNoReplyAfterAWriteOfTheSameTurnHasBlockedForFiveSeconds() throws IOException {
        int adds = 2_000;
        FakeClock clock = new FakeClock();
        SlowReader stdout = new SlowReader(clock);
        NodeRig stalled = new NodeRig(clock, NodeRig.DURABLE, stdout);
        stalled.exchange(INIT);
        for (int i = 0; i < adds; i++) {
            stalled.exchange(NodeRig.line("c1", "{\"type\":\"add\",\"msg_id\":" + i + ",\"delta\":1}"));
        }
        stalled.exchange(stdout.casOk()); // the claim
        stalled.exchange(stdout.casOk()); // the commit
        assertThat(stalled.flusher().value()).isEqualTo(adds);
        assertThat(stdout.acknowledgementsPerWrite).hasSize(1);
        assertThat(stdout.acknowledgementsPerWrite.get(0)).isLessThan(adds);
    }

    /** An output that blocks for five seconds in each write that acknowledges adds. */
    private static final class SlowReader extends OutputStream {
        private final List<Long> acknowledgementsPerWrite = new ArrayList<>();
        private final FakeClock clock;
        private String lastCall;

        SlowReader(FakeClock clock) {
            this.clock = clock;
        }

        @Override
        public void write(int b) {
            throw new AssertionError("a write of a single byte");
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            List<String> lines = new String(bytes, offset, length, StandardCharsets.UTF_8).lines().toList();
            lines.stream().filter(line -> line.contains("\"cas\"")).forEach(line -> lastCall = line);
            long acknowledgements = lines.stream().filter(line -> line.contains("add_ok")).count();
            if (acknowledgements > 0) {
                acknowledgementsPerWrite.add(acknowledgements);
                clock.advanceMillis(5_000);
            }
        }

        /** The answer of seq-kv to the latest CAS. */
        String casOk() throws IOException {
            return NodeRig.line("seq-kv", "{\"type\":\"cas_ok\",\"in_reply_to\":"
                    + new ObjectMapper().readTree(lastCall).get("body").get("msg_id") + "}");
        }
    }
}
