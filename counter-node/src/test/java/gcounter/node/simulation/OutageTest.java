package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.flusher.FlusherSettings;
import gcounter.testkit.TestSize;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Whatever the store does for minutes, a node holds no more than its bounds and writes nothing to stderr. It is back
 * at work within a second. Meanwhile clients send more requests than may wait.
 */
class OutageTest {
    private static final int MINUTES = TestSize.of(4, 20);
    private static final double APART = 16;
    /** The part of the requests that are reads. In 4 s, more than may wait come of both kinds. */
    private static final double READS = 0.5;
    /** A waiting request, with all that belongs to it. */
    private static final int OBJECTS_PER_REQUEST = 2;
    /** The call itself, its transmissions, and the slot that it may be the first call of. */
    private static final int OBJECTS_PER_CALL = 24;
    private static final ObjectMapper JSON = new ObjectMapper();

    private enum Outage {
        SILENCE {
            @Override
            ObjectNode answer(LoneNode lone, StaleStore store, JsonNode call) {
                return null;
            }
        },
        /** The store executes a call or not, and its answer does not say which. */
        ERRORS {
            @Override
            ObjectNode answer(LoneNode lone, StaleStore store, JsonNode call) {
                if (lone.random.nextBoolean()) {
                    store.handle("n0", call);
                }
                ObjectNode reply = JSON.createObjectNode().put("type", "error").put("code", lone.random.nextInt(20));
                return reply.put("text", "not now").put("in_reply_to", call.get("msg_id").longValue());
            }
        },
        LATENESS {
            @Override
            ObjectNode answer(LoneNode lone, StaleStore store, JsonNode call) {
                lone.latency = LoneNode.exponential(10_000);
                return store.handle("n0", call);
            }
        },
        HARDLY_ANY_ANSWERS {
            @Override
            ObjectNode answer(LoneNode lone, StaleStore store, JsonNode call) {
                return lone.random.nextInt(100) == 0 ? store.handle("n0", call) : null;
            }
        },
        COMING_AND_GOING {
            @Override
            ObjectNode answer(LoneNode lone, StaleStore store, JsonNode call) {
                return lone.clock.getAsLong() / (1_000 * LoneNode.MILLI) % 20 == 0 ? store.handle("n0", call) : null;
            }
        };

        abstract ObjectNode answer(LoneNode lone, StaleStore store, JsonNode call);
    }

    @ParameterizedTest
    @EnumSource
    void recoversWithViewReads(Outage outage) {
        survives(outage, NodeRig.DURABLE);
        survives(outage, NodeRig.DURABLE.withSlots(1));
    }

    @ParameterizedTest
    @EnumSource
    void recoversWithFreshReads(Outage outage) {
        survives(outage, NodeRig.FRESH);
    }

    /**
     * How many calls a node with one peer may have in flight: one for each of its slots, one for a look-up, and two for
     * a fresh read, which reads the main slots of both nodes.
     */
    private static int mostCalls(FlusherSettings settings) {
        return settings.slots() + 1 + (settings.readFresh() ? 2 : 0);
    }

    private static void survives(Outage outage, FlusherSettings settings) {
        int calls = mostCalls(settings);
        LoneNode lone = new LoneNode(outage.ordinal(), settings, NodeRig.MAX_WAITING);
        lone.latency = LoneNode.constant(1);
        lone.start("n1");
        lone.ask(10_000, APART, READS);
        int bound = HeldObjects.of(lone.node) + 2 * NodeRig.MAX_WAITING * OBJECTS_PER_REQUEST
                + calls * OBJECTS_PER_CALL;

        lone.service = (store, call) -> outage.answer(lone, store, call);
        for (int minute = 0; minute < MINUTES; minute++) {
            lone.ask(60_000, APART, READS);
            assertThat(HeldObjects.calls(lone.node)).as("calls in flight").isLessThanOrEqualTo(calls);
            assertThat(HeldObjects.of(lone.node)).as("objects after %d minutes", minute).isLessThanOrEqualTo(bound);
            assertThat(lone.waiting.size()).as("requests that wait").isLessThanOrEqualTo(2 * NodeRig.MAX_WAITING);
        }
        assertThat(lone.node.warnings()).isEmpty();
        assertThat(lone.errors.keySet()).as("time-outs and refusals").isSubsetOf(Set.of(0, 11)).contains(11);
        assertThat(lone.sent).as("messages").isLessThan(MINUTES * 60 * calls * 4);

        lone.service = LoneNode.SOUND;
        lone.latency = LoneNode.constant(1);
        lone.ask(1_000, APART, READS);
        lone.errors.clear();
        lone.latencies.clear();
        lone.ask(10_000, APART, READS);
        lone.pass(100);
        assertThat(lone.errors).isEmpty();
        assertThat(lone.waiting).isEmpty();
        assertThat(lone.latencies).isNotEmpty().allSatisfy(took -> assertThat(took).isLessThan(100 * LoneNode.MILLI));
    }
}
