package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import gcounter.node.NodeRig;
import gcounter.node.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that gets its turns only when it asks for them, and a store that loses nothing but fails every CAS. */
class BackoffTest {
    private final LoneNode lone = new LoneNode(1, NodeRig.DURABLE, NodeRig.MAX_WAITING);
    private final List<Long> pauses = new ArrayList<>();
    private long failedAt;

    @Test
    void wakesUpWhenAPauseEnds() {
        lone.latency = random -> 1;
        lone.start();
        lone.service = (store, call) -> {
            long now = lone.clock.getAsLong();
            if (failedAt != 0) {
                pauses.add((now - failedAt) / LoneNode.MILLI);
                failedAt = 0;
            }
            if (!call.get("type").textValue().equals("cas")) {
                return store.handle("n0", call);
            }
            failedAt = now;
            return JsonNodeFactory.instance.objectNode().put("type", "error")
                    .put("code", ErrorCode.PRECONDITION_FAILED).put("in_reply_to", call.get("msg_id").longValue());
        };
        lone.node.read(NodeRig.line("c1", "{\"type\":\"add\",\"delta\":1,\"msg_id\":2}"));
        lone.pass(2_000);
        assertThat(pauses).filteredOn(pause -> pause > 0).startsWith(8L, 16L, 32L, 64L, 128L, 256L, 512L, 512L);
    }
}
