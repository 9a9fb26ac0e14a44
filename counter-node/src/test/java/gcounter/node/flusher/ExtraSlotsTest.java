package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests when a node commits to extra slots, how it returns to its main slot, and how it reads a peer's slots. */
class ExtraSlotsTest extends ProtocolTest {
    private static final int ROUND_TRIP = 24;
    private static final int SLOTS = 2;
    private static final int APART = 14;
    private static final String MAIN = "g-counter/n0";
    private static final String OTHER = "g-counter/n0/1";
    private static final String PEER = "g-counter/n1";

    @BeforeEach
    void allowSlots() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE.withSlots(SLOTS));
    }

    @Test
    void acknowledgesEveryAddInATotalThatAnySlotHolds() {
        JsonNode main = mainUnderWay();
        JsonNode other = call(OTHER, claimedOther(main));
        assertThat(main.get("to").get("atLeast").longValue()).isEqualTo(5);
        assertThat(total(other)).isEqualTo(6);
        assertThat(acknowledged(reply(other, ok()))).containsExactly(4L, 5L, 6L);
        assertThat(acknowledged(reply(main, ok()))).isEmpty();
    }

    @Test
    void writesNoLostExtraSlotIfItHasBeenReplaced() {
        JsonNode commit = call(OTHER, claimedOther(mainUnderWay()));
        JsonNode check = call(MAIN, reply(commit, error(20)));
        assertThat(reply(check, found("earlier", 0))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process");
    }

    @Test
    void writesALostExtraSlotAgainIfTheStoreIsEmpty() {
        JsonNode commit = call(OTHER, claimedOther(mainUnderWay()));
        JsonNode check = call(MAIN, reply(commit, error(20)));
        JsonNode creation = call(OTHER, reply(check, error(20)));
        assertThat(acknowledged(reply(creation, ok()))).containsExactly(4L, 5L, 6L);
    }

    @Test
    void raisesNoExtraSlotInAClaimIfItHasBeenReplaced() {
        JsonNode main = mainUnderWay();
        JsonNode confirmation = takeOver(claimOther(), found("predecessor", 2));
        JsonNode takeover = call(OTHER, reply(confirmation, found(main.get("from"))));
        JsonNode readAfterLoss = call(reply(takeover, error(22)));

        JsonNode check = call(MAIN, reply(readAfterLoss, found("earlier", 1)));

        assertThat(reply(check, found("earlier", 1))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process");
    }

    @Test
    void announcesItsSlotsBeforeItUsesThem() {
        JsonNode announcement = announcement();
        add(4, 1);
        clock.advanceMillis(APART);
        assertThat(allTo("seq-kv", add(5, 1))).isEmpty();
        assertThat(announcement.get("key").stringValue()).isEqualTo(MAIN);
        assertThat(announcement.get("to").get("slots").intValue()).isEqualTo(SLOTS);
        assertThat(announcement.get("to").has("total")).isFalse();
    }

    @Test
    void commitsTheNewestTotalToTheMainSlotWhenAddsStop() {
        JsonNode main = mainUnderWay();
        reply(call(OTHER, claimedOther(main)), ok());
        reply(main, ok());
        assertThat(node.flusher().isSettled()).isFalse();
        clock.advanceMillis(8 * ROUND_TRIP);
        JsonNode last = call(MAIN, node.turn());
        assertThat(last.get("to")).hasToString("{\"owner\":" + main.get("to").get("owner") + ",\"total\":6}");
        reply(last, ok());
        assertThat(node.flusher().isSettled()).isTrue();
        assertThat(call(add(7, 1)).get("key").stringValue()).isEqualTo(MAIN);
    }

    @Test
    void asksForTheTurnInWhichItSettles() {
        long hour = TimeUnit.HOURS.toNanos(1);
        node = new NodeRig(clock, 1, NodeRig.DURABLE.withSpreadingNanos(hour, hour).withSlots(SLOTS));
        JsonNode main = mainUnderWay();
        reply(call(OTHER, claimedOther(main)), ok());
        reply(main, ok());
        assertThat(node.untilNextTurn()).isLessThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(8 * ROUND_TRIP));
        clock.set(node.flusher().nextTurn());
        assertThat(total(call(MAIN, node.turn()))).isEqualTo(6);
    }

    @Test
    void commitsTheNewestTotalToTheMainSlotAtOnceWhenTheNodeEnds() {
        JsonNode main = mainUnderWay();
        reply(call(OTHER, claimedOther(main)), ok());
        node.intake().gate().close();
        reply(call(MAIN, reply(main, ok())), ok());
        assertThat(node.flusher().isSettled()).isTrue();
    }

    /** The commit in flight may have happened. Then no reader and no successor would look at an extra slot. */
    @Test
    void usesNoExtraSlotOnceItHasSentTheEndOfTheAnnouncement() {
        JsonNode main = mainUnderWay();
        reply(call(OTHER, claimedOther(main)), ok());
        reply(main, ok());
        clock.advanceMillis(8 * ROUND_TRIP);
        JsonNode withdrawal = call(MAIN, node.turn());
        add(7, 1);
        add(8, 1);
        clock.advanceMillis(APART);
        assertThat(allTo("seq-kv", add(9, 1))).isEmpty();
        JsonNode next = call(MAIN, reply(withdrawal, ok()));
        assertThat(acknowledged(reply(next, ok()))).containsExactly(7L, 8L, 9L);
        assertThat(value()).isEqualTo(9);
    }

    @Test
    void announcesNoOtherSlotsOnceItMayUseOnlyOne() {
        node = new NodeRig(clock, 1, NodeRig.DURABLE.withSlots(1));
        JsonNode found = call(late(call(init()), error(22)));
        JsonNode claim = call(late(found, found("{\"owner\":\"older\",\"atLeast\":7,\"slots\":2}")));
        JsonNode main = call(late(call(late(claim, ok())), ok()));
        late(call(late(main, found(claim.get("to")))), error(20));
        JsonNode commit = call(MAIN, add(1, 1));
        assertThat(commit.get("from").get("slots").intValue()).isEqualTo(2);
        assertThat(commit.get("to").get("total").longValue()).isEqualTo(8);
    }

    @Test
    void usesOneSlotWhileTheRoundTripIsShort() {
        claim();
        JsonNode first = call(add(1, 1));
        assertThat(allTo("seq-kv", add(2, 1))).isEmpty();
        assertThat(allTo("seq-kv", add(3, 1))).isEmpty();
        assertThat(call(reply(first, ok())).get("to").has("slots")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, 100, false", "3, 5, true", "8, 4, false", "9, 1, true", "9, 0, false"})
    void needsThreeAddsFromFiveMillisecondsOnAndNineFromOne(int adds, int roundTrip, boolean announces) {
        assertThat(announces(NodeRig.DURABLE, adds, roundTrip)).isEqualTo(announces);
    }

    @ParameterizedTest
    @CsvSource({"8, 100, false", "9, 1, true"})
    void needsNineAddsWithFreshReadsAndInTheDaemon(int adds, int roundTrip, boolean announces) {
        assertThat(announces(NodeRig.FRESH, adds, roundTrip)).as("with fresh reads").isEqualTo(announces);
        assertThat(announces(NodeRig.LISTING, adds, roundTrip)).as("in the daemon").isEqualTo(announces);
    }

    @Test
    void announcesNothingWithOneSlotHoweverSlowTheStoreIs() {
        assertThat(announces(NodeRig.DURABLE.withSlots(1), 3, 100)).isFalse();
    }

    @Test
    void claimsAllSlotsOfAnEarlierProcessBeforeItAnswers() {
        JsonNode cas = call(reply(call(reply(call(init()), error(22))),
                found("{\"owner\":\"older\",\"atLeast\":7,\"slots\":3}")));
        assertThat(cas.get("to").get("atLeast").longValue()).isEqualTo(7);
        List<JsonNode> claims = reply(cas, ok());
        assertThat(value(read(1))).isNull();
        reply(call(reply(call(OTHER, claims), ok())), found(cas.get("to")));
        JsonNode read = call(reply(call("g-counter/n0/2", claims), error(22)));
        JsonNode main = call(reply(call(reply(read, found("older", 9))), ok()));
        JsonNode peer = call(reply(main, found(cas.get("to"))));
        assertThat(peer.get("key").stringValue()).isEqualTo("g-counter/n1");
        assertThat(value(reply(peer, error(20)))).isEqualTo(9);
    }

    @Test
    void takesANewTokenForAnExtraSlotWhenItOffersATotalAgain() {
        JsonNode main = takeOver(call(init()), announcing(7, SLOTS));
        JsonNode first = takeOver(call(OTHER, reply(main, ok())), found("older", 9));
        JsonNode second = takeOver(first, found("other", 9));
        assertThat(second.get("to")).isNotEqualTo(first.get("to"));

        reply(call(PEER, reply(call(MAIN, reply(second, ok())), found(main.get("to")))), error(20));

        assertThat(value()).isEqualTo(9);
    }

    @Test
    void stopsWhenItTookAnExtraSlotFromItsSuccessor() {
        JsonNode main = takeOver(call(init()), announcing(7, SLOTS));
        JsonNode takeover = takeOver(call(OTHER, reply(main, ok())), found("successor", 9));
        assertThat(reply(call(MAIN, reply(takeover, ok())), found("successor", 9))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process has claimed the slot");
    }

    @Test
    void leavesAnExtraSlotToItsSuccessorOnceItHasStarted() {
        mainUnderWay();
        JsonNode check = takeOver(claimOther(), found("successor", 9));
        assertThat(type(check) + " " + check.get("key").stringValue()).isEqualTo("read " + MAIN);
        assertThat(reply(check, found("successor", 9))).isEmpty();
        assertThat(node.flusher().failure()).contains("another process has claimed the slot");
    }

    @Test
    void includesNewlyAnnouncedSlotsOfAPeerInAFreshRead() {
        claim();
        assertThat(freshValue(Map.of(PEER, announcing(5, 2), PEER + "/1", found("p", 9)))).isEqualTo(9);
        assertThat(freshValue(Map.of(PEER, announcing(5, 4), PEER + "/1", found("p", 9), PEER + "/3", found("p", 12))))
                .isEqualTo(12);
    }

    @Test
    void includesKnownSlotsOfAPeerInEveryFreshRead() {
        claim();
        freshValue(Map.of(PEER, announcing(5, 2), PEER + "/1", found("p", 9)));
        assertThat(freshValue(Map.of(PEER, announcing(5, 2), PEER + "/1", found("p", 12)))).isEqualTo(12);
    }

    @ParameterizedTest
    @CsvSource({"64, 63", "65, 0", "1000, 0"})
    void readsNoExtraSlotsOfAPeerThatAnnouncesTooMany(int announced, int reads) {
        claim();
        JsonNode main = call(PEER, reply(call(freshRead(1)), "\"type\":\"write_ok\""));
        assertThat(allTo("seq-kv", reply(main, announcing(5, announced)))).hasSize(reads);
    }

    /** The value of a fresh read when seq-kv has these answers for these keys, and no other keys. */
    private Long freshValue(Map<String, String> answers) {
        List<JsonNode> output = reply(call(freshRead(1)), "\"type\":\"write_ok\"");
        Deque<JsonNode> reads = new ArrayDeque<>(allTo("seq-kv", output));
        while (value(output) == null && !reads.isEmpty()) {
            JsonNode read = reads.remove();
            output = reply(read, answers.getOrDefault(read.get("key").stringValue(), error(20)));
            reads.addAll(allTo("seq-kv", output));
        }
        return value(output);
    }

    /** Answers a request for seq-kv after a round trip, and returns the messages that follow. */
    private List<JsonNode> late(JsonNode request, String fields) {
        clock.advanceMillis(ROUND_TRIP);
        return reply(request, fields);
    }

    /** Whether a new node announces extra slots when so many adds wait. The round trip is in milliseconds. */
    private boolean announces(FlusherSettings settings, int adds, int roundTrip) {
        claimSlowly(settings, roundTrip);
        return call(MAIN, addsAndTheNextCommit(adds, roundTrip)).get("to").has("atLeast");
    }

    /** The commit that is the first to say that there are several slots. */
    private JsonNode announcement() {
        JsonNode claim = call(init());
        clock.advanceMillis(ROUND_TRIP);
        reply(claim, ok());
        return call(addsAndTheNextCommit(3, ROUND_TRIP));
    }

    private List<JsonNode> addsAndTheNextCommit(int adds, int roundTrip) {
        JsonNode first = call(add(1, 1));
        for (int id = 2; id <= adds; id++) {
            add(id, 1);
        }
        clock.advanceMillis(roundTrip);
        return reply(first, ok());
    }

    /** A commit to the main slot with adds 4 and 5, while another could use an extra slot. */
    private JsonNode mainUnderWay() {
        JsonNode announcement = announcement();
        add(4, 1);
        add(5, 1);
        clock.advanceMillis(ROUND_TRIP);
        return call(reply(announcement, ok()));
    }

    /** Add 6 waits, and when its time has come the node claims an extra slot. */
    private JsonNode claimOther() {
        assertThat(allTo("seq-kv", add(6, 1))).as("too soon").isEmpty();
        clock.advanceMillis(APART);
        return call(OTHER, node.turn());
    }

    /** The node has claimed the extra slot, and reads that the main slot is still its own. */
    private List<JsonNode> claimedOther(JsonNode main) {
        return reply(call(MAIN, reply(claimOther(), ok())), found(main.get("from")));
    }

    /** What a read is answered; null when it is not. */
    private static Long value(List<JsonNode> output) {
        return allTo("c1", output).stream().map(body -> body.get("value").longValue()).findFirst().orElse(null);
    }
}
