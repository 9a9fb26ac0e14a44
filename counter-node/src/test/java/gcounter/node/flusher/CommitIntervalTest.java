package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests when commits start with an interval of 5 ms. */
class CommitIntervalTest extends ProtocolTest {
    private static final long MILLI = 1_000_000;

    private final Map<String, JsonNode> stored = new HashMap<>();

    /** Starts a node, and returns the commit of its first add. */
    private JsonNode firstCommit(FlusherSettings settings) {
        node = new NodeRig(clock, 1, settings.withCommitNanos(5 * MILLI));
        claim();
        return call(add(2, 1));
    }

    @Test
    void commitsTheAddsOfAnIntervalTogetherAtItsEnd() {
        JsonNode first = firstCommit(NodeRig.DURABLE);
        clock.advanceMillis(2);
        assertThat(acknowledged(reply(first, ok()))).containsExactly(2L);
        assertThat(add(3, 10)).isEmpty();
        clock.advanceMillis(2);
        assertThat(add(4, 100)).isEmpty();
        assertThat(node.untilNextTurn()).isEqualTo(MILLI);

        clock.advanceMillis(1);
        JsonNode second = call(node.turn());

        assertThat(total(second)).isEqualTo(111);
        assertThat(acknowledged(reply(second, ok()))).containsExactly(3L, 4L);
    }

    /** With this round trip and so many adds, extra slots would pay. */
    @Test
    void holdsBackManyAddsOnASlowStore() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE.withCommitNanos(5 * MILLI));
        JsonNode claim = call(init());
        clock.advanceMillis(2);
        reply(claim, ok());
        JsonNode first = call(add(2, 1));
        clock.advanceMillis(2);
        reply(first, ok());

        for (int messageId = 3; messageId < 100; messageId++) {
            assertThat(add(messageId, 1)).isEmpty();
        }
        clock.advanceMillis(3);
        assertThat(type(call(node.turn()))).isEqualTo("cas");
    }

    /** Without the interval, the node would start a commit every 3 ms. */
    @Test
    void spacesTheCommitsOfExtraSlotsToo() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE.withCommitNanos(5 * MILLI));
        Map<Integer, List<JsonNode>> answerAt = new HashMap<>(Map.of(0, allTo("seq-kv", init())));
        for (int millis = 0; millis < 400; millis++) {
            List<JsonNode> output = new ArrayList<>(add(millis, 1));
            answerAt.getOrDefault(millis, List.of()).forEach(call -> output.addAll(execute(call)));
            answerAt.put(millis + 20, allTo("seq-kv", output));
            clock.advanceMillis(1);
        }

        assertThat(stored).containsKey("g-counter/n0/3");
        assertThat(node.flusher().stats().commits()).isBetween(50L, 400L / 5);
    }

    private List<JsonNode> execute(JsonNode call) {
        String key = call.get("key").stringValue();
        if (type(call).equals("read")) {
            return reply(call, found(stored.get(key)));
        }
        stored.put(key, call.get("to"));
        return reply(call, ok());
    }

    @Test
    void commitsAtOnceAfterAnIdleInterval() {
        reply(firstCommit(NodeRig.DURABLE), ok());
        clock.advanceMillis(5);
        assertThat(node.turn()).isEmpty();
        assertThat(node.untilNextTurn()).as("the timer has stopped").isGreaterThan(5 * MILLI);
        assertThat(total(call(add(3, 1)))).isEqualTo(2);
    }

    @Test
    void commitsAtOnceWhenTheNodeEnds() {
        reply(firstCommit(NodeRig.DURABLE), ok());
        assertThat(add(3, 1)).isEmpty();
        node.intake().gate().close();
        assertThat(total(call(node.turn()))).isEqualTo(2);
    }

    @Test
    void commitsLocallyAcknowledgedAddsWithoutAFurtherRequest() {
        reply(firstCommit(NodeRig.LOCAL), ok());
        assertThat(acknowledged(add(3, 1))).containsExactly(3L);
        assertThat(node.untilNextTurn()).isEqualTo(5 * MILLI);
        clock.advanceMillis(5);
        assertThat(total(call(node.turn()))).isEqualTo(2);
    }

    @Test
    void resolvesADoubtWithinTheInterval() {
        JsonNode first = firstCommit(NodeRig.DURABLE);
        add(3, 1);
        JsonNode read = call(reply(first, error(22)));
        assertThat(type(read)).isEqualTo("read");
        assertThat(node.turn()).isEmpty();
        assertThat(acknowledged(reply(read, found(first.get("to"))))).containsExactly(2L);
    }

    @Test
    void doesNotHoldBackAFreshRead() {
        reply(firstCommit(NodeRig.FRESH), ok());
        assertThat(type(call(read(3)))).isEqualTo("write");
    }
}
