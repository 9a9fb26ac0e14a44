package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.ProtocolTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests that a node without input asks for the turns that its timers need. */
class DeadlinesTest extends ProtocolTest {
    @Test
    void asksForTheTurnOfALookUp() {
        claim();
        assertThat(call(plannedTurn(1_000)).get("key").stringValue()).isEqualTo("g-counter/n1");
    }

    @Test
    void asksForTheTurnOfItsGossip() {
        claim();
        reply(call(add(2, 1)), ok());
        assertThat(allTo("n1", plannedTurn(300))).hasSize(1);
    }

    /** Runs the next turn at the time that the node has asked for. */
    private List<JsonNode> plannedTurn(long withinMillis) {
        assertThat(Duration.ofNanos(node.untilNextTurn())).isPositive()
                .isLessThanOrEqualTo(Duration.ofMillis(withinMillis));
        clock.set(node.flusher().nextTurn());
        return node.turn();
    }
}
