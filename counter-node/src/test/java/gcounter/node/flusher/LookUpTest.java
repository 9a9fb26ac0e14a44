package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests when a look-up reads the extra slots of a peer. */
class LookUpTest extends ProtocolTest {
    private static final String PEER = "g-counter/n1";
    private static final int STEP_MILLIS = 100;
    private static final int LONGEST_INTERVAL_MILLIS = 8_000;

    @Test
    void readsTheExtraSlotsOfAPeerWhoseTotalHasStoppedGrowing() {
        claim();
        assertThat(lookUp(announcing(5, 4))).isEmpty();

        List<JsonNode> reads = lookUp(announcing(5, 4));

        assertThat(keys(reads)).containsExactly(PEER + "/1", PEER + "/2", PEER + "/3");
        reply(reads.get(0), error(20));
        reply(reads.get(1), found("p", 9));
        reply(reads.get(2), found("p", 7));
        assertThat(value()).isEqualTo(9);
    }

    @Test
    void readsThemAgainBecauseTheAnswerMayHaveBeenStale() {
        claim();
        lookUp(announcing(5, 2));
        reply(lookUp(announcing(5, 2)).get(0), error(20));
        reply(lookUp(announcing(5, 2)).get(0), found("p", 4));
        assertThat(value()).isEqualTo(5);

        reply(lookUp(announcing(5, 2)).get(0), found("p", 9));

        assertThat(value()).isEqualTo(9);
    }

    @Test
    void readsNoExtraSlotsWhileTheMainSlotGrows() {
        claim();
        for (int total = 1; total <= 3; total++) {
            assertThat(lookUp(announcing(total, 8))).isEmpty();
        }
    }

    /** Gossip is usually ahead of the main slot, so the look-up of a busy peer brings no news. */
    @Test
    void readsNoExtraSlotsWhileGossipRaisesTheTotal() {
        claim();
        for (int total = 6; total <= 8; total++) {
            gossip("{\"n1\":" + total + "}");
            assertThat(lookUp(announcing(5, 8))).isEmpty();
        }
    }

    /** In a large cluster, a peer's turn comes only every few minutes. */
    @Test
    void comparesWithThePreviousLookUpOfAnyPeer() {
        String init = request("init", 1, ",\"node_id\":\"n0\",\"node_ids\":[\"n0\",\"n1\",\"n2\"]");
        reply(call(node.exchange(init)), ok());
        gossip("{\"n1\":5,\"n2\":5}");
        assertThat(lookUp(announcing(5, 2))).as("the first look-up of one peer").isEmpty();
        assertThat(lookUp(announcing(5, 2))).as("the first look-up of the other").hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"owner\":\"p\",\"total\":5}", "{\"owner\":\"p\",\"atLeast\":5,\"slots\":65}",
        "{\"slots\":2}", "5"})
    void readsNoExtraSlotsWithoutAValidAnnouncement(String value) {
        claim();
        for (int i = 0; i < 3; i++) {
            assertThat(lookUp(found(value))).isEmpty();
        }
    }

    @Test
    void looksUpMoreOftenOnlyIfAnExtraSlotHadNews() {
        claim();
        lookUp(announcing(5, 2));
        for (int i = 0; i < 5; i++) {
            reply(lookUp(announcing(5, 2)).get(0), found("p", 5));
        }
        assertThat(millisOfALookUp(found("p", 5))).isEqualTo(LONGEST_INTERVAL_MILLIS);

        millisOfALookUp(found("p", 9));
        lookUp(announcing(5, 2)); // was scheduled before the news

        assertThat(millisOfALookUp(found("p", 9))).isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({"0, 8000", "1, 1000"})
    void looksUpMoreOftenOnlyIfTheMainSlotHadNews(long growth, long interval) {
        claim();
        for (int i = 0; i < 5; i++) {
            lookUp(found("p", i * growth));
        }
        long start = clock.getAsLong();

        lookUp(found("p", 5 * growth));

        assertThat(millisSince(start)).isEqualTo(interval);
    }

    /** Waits for a look-up of a dead peer with this answer for its extra slot, and returns how long that took. */
    private long millisOfALookUp(String extraSlot) {
        long start = clock.getAsLong();
        reply(lookUp(announcing(5, 2)).get(0), extraSlot);
        return millisSince(start);
    }

    private long millisSince(long start) {
        return TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - start);
    }

    /** Waits for the next look-up, answers its read of a main slot, and returns the calls that follow. */
    private List<JsonNode> lookUp(String mainSlot) {
        for (int millis = 0; millis < LONGEST_INTERVAL_MILLIS; millis += STEP_MILLIS) {
            clock.advanceMillis(STEP_MILLIS);
            List<JsonNode> output = node.turn();
            if (!allTo("seq-kv", output).isEmpty()) {
                return allTo("seq-kv", reply(call(output), mainSlot));
            }
        }
        throw new AssertionError("no look-up within " + LONGEST_INTERVAL_MILLIS + " ms");
    }

    private void gossip(String totals) {
        node.exchange(NodeRig.line("n1", "{\"type\":\"gossip\",\"totals\":" + totals + "}"));
    }

    private static List<String> keys(List<JsonNode> calls) {
        return calls.stream().map(call -> call.get("key").stringValue()).toList();
    }
}
