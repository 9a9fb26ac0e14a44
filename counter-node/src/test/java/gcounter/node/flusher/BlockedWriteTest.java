package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.FakeClock;
import gcounter.node.NodeRig;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A write may block for seconds, and handlers go on meanwhile. */
class BlockedWriteTest {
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
        node.read(NodeRig.line("c0", "{\"type\":\"init\",\"msg_id\":1,\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}"),
                NodeRig.line("c1", "{\"type\":\"read\",\"msg_id\":2}"));
        assertThat(node.intake().lane(0).onTheWay()).isEqualTo(1);
        node.turn();
        assertThat(heldDuringWrites).containsExactly(0L);
    }
}
