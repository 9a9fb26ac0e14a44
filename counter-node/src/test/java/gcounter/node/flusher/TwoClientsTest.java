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

/** Tests when two waiting adds get a second slot. */
class TwoClientsTest extends ProtocolTest {
    private static final String MAIN = "g-counter/n0";
    private static final String SECOND = "g-counter/n0/1";
    private static final long NEVER = TimeUnit.HOURS.toNanos(1);
    /** No look-up gets between the commits. */
    private static final FlusherSettings VIEW = NodeRig.DURABLE.withSpreadingNanos(NEVER, NEVER);
    private static final FlusherSettings FRESH = VIEW.withReadFresh(true);
    /** After so many commits at which two adds have met, they justify a second slot. */
    private static final int ENOUGH = 8;
    /** The next commit announces the slots, and after so many it has ended. */
    private static final int ANNOUNCED = ENOUGH + 2;

    private int roundTripMillis = 20;
    private long adds;
    /** The main slot's commit in flight. */
    private JsonNode commit;

    @Test
    void commitsTheSecondAddBesideTheFirstOnceTwoKeepMeeting() {
        start(VIEW);
        meet(ANNOUNCED);

        JsonNode beside = commitToTheSecondSlot();

        assertThat(total(beside)).isEqualTo(adds);
        assertThat(acknowledged(reply(beside, ok()))).containsExactly(adds - 1, adds);
    }

    @Test
    void givesASingleAddNoExtraSlotBesideAnOvertakenCommit() {
        start(VIEW);
        meet(ANNOUNCED);
        reply(commitToTheSecondSlot(), ok());
        assertThat(allTo("seq-kv", addDuringTheCommit())).isEmpty();
    }

    @Test
    void claimsOneExtraSlotForTwoAddsAndTheOthersForThree() {
        start(VIEW);
        meet(ANNOUNCED);
        assertThat(allTo("seq-kv", addDuringTheCommit())).hasSize(1);
        assertThat(allTo("seq-kv", addDuringTheCommit())).hasSize(FlusherSettings.SLOTS - 2);
    }

    @ParameterizedTest
    @CsvSource({"8, 20, false", "9, 20, true", "9, 5, true", "30, 4, false"})
    void announcesSlotsAtTheNinthMeetingFromFiveMillisecondsOn(int meetings, int roundTrip, boolean announces) {
        roundTripMillis = roundTrip;
        start(VIEW);
        meet(meetings);
        assertThat(announces()).isEqualTo(announces);
    }

    @Test
    void announcesNothingIfTwoAddsMeetAtEveryOtherCommit() {
        start(VIEW);
        for (int i = 0; i < 4 * ENOUGH; i++) {
            meet(1);
            assertThat(announces()).isFalse();
            commitAlone(1);
        }
    }

    @Test
    void needsNoMoreMeetingsAfterALongTimeWithOneClient() {
        start(VIEW);
        commitAlone(10 * ENOUGH);
        meet(ENOUGH + 1);
        assertThat(announces()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void countsAgainAfterMoreThanTwoAdds(int waiting) {
        start(VIEW);
        meet(2 * ENOUGH);
        for (int i = 1; i < waiting; i++) {
            nextAdd();
        }
        commit = call(MAIN, endTheCommit());
        endTheCommit();
        settle();

        commit = call(nextAdd());
        meet(ENOUGH);

        assertThat(announces()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"8, true", "9, false"})
    void forgetsEvenALongPairingAfterNineCommitsWithoutAMeeting(int commits, boolean announces) {
        start(VIEW);
        meet(10 * ENOUGH);
        endTheCommit();
        settle(); // the second commit

        commit = call(nextAdd());
        commitAlone(commits - 2);
        meet(1);

        assertThat(announces()).isEqualTo(announces);
    }

    @Test
    void announcesNothingWithFreshReadsOrInTheDaemon() {
        for (FlusherSettings settings : List.of(FRESH, VIEW.listingSlots())) {
            start(settings);
            meet(4 * ENOUGH);
            assertThat(announces()).as("with %s", settings).isFalse();
        }
    }

    /** Starts a node, and the commit of its first add. */
    private void start(FlusherSettings settings) {
        claimSlowly(settings, roundTripMillis);
        commit = call(nextAdd());
    }

    /** So many times, an add arrives right after a commit has started, and gets the next one. */
    private void meet(int times) {
        for (int i = 0; i < times; i++) {
            assertThat(allTo("seq-kv", nextAdd())).as("calls just after the start of a commit").isEmpty();
            commit = call(MAIN, endTheCommit());
        }
    }

    /** So many times, the next add arrives only when the commit has ended. */
    private void commitAlone(int times) {
        for (int i = 0; i < times; i++) {
            endTheCommit();
            commit = call(MAIN, nextAdd());
        }
    }

    /** Lets the node withdraw its announcement. */
    private void settle() {
        clock.advanceMillis(8L * roundTripMillis);
        commit = call(MAIN, node.turn());
        assertThat(announces()).isFalse();
        endTheCommit();
    }

    /** An add arrives during the main slot's commit. Returns its commit, which follows the second slot's claim. */
    private JsonNode commitToTheSecondSlot() {
        JsonNode claim = call(SECOND, addDuringTheCommit());
        JsonNode check = call(MAIN, reply(claim, ok()));
        return call(SECOND, reply(check, found(commit.get("from"))));
    }

    private List<JsonNode> endTheCommit() {
        clock.advanceMillis(roundTripMillis);
        return reply(commit, ok());
    }

    private List<JsonNode> addDuringTheCommit() {
        clock.advanceMillis(roundTripMillis / 4);
        return nextAdd();
    }

    private List<JsonNode> nextAdd() {
        adds++;
        return add(adds, 1);
    }

    /** Whether the commit in flight announces extra slots. */
    private boolean announces() {
        return commit.get("to").has("atLeast");
    }
}
