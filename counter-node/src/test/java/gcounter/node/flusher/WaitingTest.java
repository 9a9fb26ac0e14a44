package gcounter.node.flusher;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.NodeRig;
import gcounter.node.ProtocolTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;

/**
 * How long the flusher sleeps, when a node may end, and what becomes of requests that wait: all of them are given up
 * after four seconds, and hear of the end.
 */
class WaitingTest extends ProtocolTest {
    private static final long GIVE_UP = TimeUnit.SECONDS.toNanos(4);

    private final List<JsonNode> said = new ArrayList<>();
    private final List<Long> saidAfter = new ArrayList<>();
    private int idleTurns;

    static final List<Scene> SCENES = List.of(
            new Scene("early reads", false, WaitingTest::read, 11),
            new Scene("early adds", false, (test, id) -> test.add(id, 5), 11),
            new Scene("adds in doubt", true, (test, id) -> test.add(id, 5), 13),
            new Scene("fresh reads", true, WaitingTest::freshRead, 13));

    /**
     * Two requests wait, for the claim or after it.
     *
     * @param code of the error that they get when the node ends
     */
    private record Scene(String name, boolean claimed, BiConsumer<WaitingTest, Long> request, int code) {
        void play(WaitingTest test) {
            if (claimed) {
                test.claim();
            } else {
                test.init();
            }
            request.accept(test, 1L);
            request.accept(test, 2L);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    @ParameterizedTest
    @FieldSource("SCENES")
    void givesUpAfterExactlyFourSeconds(Scene scene) throws IOException {
        scene.play(this);
        assertThat(node.flusher().isSettled()).isFalse();
        sleepFor(5_000);
        assertThat(answeredAfter()).containsExactly(GIVE_UP, GIVE_UP);
        assertThat(idleTurns).as("turns for nothing").isLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @FieldSource("SCENES")
    void answersOnceWhenTheNodeEnds(Scene scene) throws IOException {
        scene.play(this);
        node.flusher().abandon("it ends");
        assertThat(allTo("c1", node.takeOutput())).hasSize(2).allSatisfy(answer -> {
            assertThat(code(answer)).isEqualTo(scene.code);
            assertThat(answer.get("text").stringValue()).isEqualTo("it ends");
        });
        node.flusher().abandon("again");
        assertThat(node.takeOutput()).isEmpty();
    }

    @Test
    void isSettledWithoutRequests() {
        assertThat(node.flusher().isSettled()).isTrue();
        node.read(request("read", 1, ""));
        assertThat(node.flusher().isSettled()).isFalse();
        node.turn();
        assertThat(node.flusher().isSettled()).isTrue();
        claim();
        assertThat(node.flusher().isSettled()).isTrue();
        read(1);
        assertThat(node.flusher().isSettled()).isTrue();
    }

    @Test
    void isNotSettledWhileACommitIsInFlight() {
        for (var settings : List.of(NodeRig.DURABLE, NodeRig.LOCAL)) {
            node = new NodeRig(clock, 1, settings);
            claim();
            JsonNode commit = call(add(1, 5));
            assertThat(node.flusher().isSettled()).isFalse();
            reply(commit, ok());
            assertThat(node.flusher().isSettled()).isTrue();
        }
    }

    @Test
    void isNotSettledWhileAnAddIsInDoubt() {
        claim();
        JsonNode commit = call(add(1, 5));
        clock.advanceMillis(4_000);
        assertThat(allTo("c1", node.turn())).hasSize(1);
        assertThat(node.flusher().isSettled()).isFalse();
        reply(commit, ok());
        assertThat(node.flusher().isSettled()).isTrue();
    }

    @Test
    void isSettledOnceAnEarlyAddIsCommitted() {
        JsonNode claim = call(init());
        add(1, 5);
        reply(call(reply(claim, ok())), ok());
        assertThat(node.flusher().isSettled()).isTrue();
        clock.advanceMillis(4_000);
        assertThat(allTo("c1", node.turn())).isEmpty();
    }

    @Test
    void waitsForeverBeforeInit() {
        node.turn();
        assertThat(node.flusher().untilNextTimer()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void wakesForGossip() throws IOException {
        claim();
        reply(call(add(1, 5)), ok());
        sleepFor(60_000);
        int atTheSlowestPace = 60_000 / (15 * FlusherSettings.GOSSIP_MILLIS); // a repetition every 15 intervals
        int roomForQuickerRounds = 10; // the news, the first repetitions and the random starts
        assertThat(said).filteredOn(message -> isTo("n1", message))
                .hasSizeBetween(atTheSlowestPace, atTheSlowestPace + roomForQuickerRounds);
        assertThat(idleTurns).isZero();
    }

    @Test
    void checksTimersOnlyWhenOneIsDue() {
        claim();
        add(1, 5);
        clock.set(clock.getAsLong() + GIVE_UP - 1);
        assertThat(allTo("c1", node.turn())).isEmpty();
        assertThat(node.flusher().untilNextTimer()).isEqualTo(1);
        clock.set(clock.getAsLong() + 1);
        assertThat(allTo("c1", node.turn())).hasSize(1);
    }

    @Test
    void checksTimersWhileThereIsWork() {
        claim();
        add(1, 5);
        int repeated = 0;
        for (int millis = 1; millis <= 35; millis++) {
            clock.advanceMillis(1);
            repeated += allTo("seq-kv", read(1 + millis)).size();
        }
        assertThat(repeated).as("the commit, whose answer is late").isEqualTo(1);
    }

    @Test
    void repeatsACommitInTimeWhileMessagesAreLostAndThereIsWork() {
        claim();
        long messageId = 1;
        int waited = 0;
        for (int commit = 0; commit < 8; commit++) {
            add(messageId++, 5);
            List<JsonNode> repeated = List.of();
            for (waited = 0; repeated.isEmpty(); waited++) {
                clock.advanceMillis(1);
                repeated = allTo("seq-kv", read(messageId++));
            }
            reply(repeated.get(0), ok());
        }
        assertThat(waited).as("milliseconds").isEqualTo(10);
    }

    @Test
    void plansTheTurnOfAnIdleNodeForItsNextTimer() {
        claim();
        node.turn();
        assertThat(node.untilNextTurn()).isEqualTo(node.flusher().untilNextTimer());
    }

    /** Each time that the next turn moves earlier, a handler has to wake the flusher's thread. */
    @Test
    void seldomWakesItsThreadWhileItCommits() {
        claim();
        long sleepsUntil = node.flusher().nextTurn();
        int wakeUps = 0;
        for (int i = 0; i < 900; i++) { // until just before the first look-up
            clock.advanceMillis(1);
            JsonNode commit = call(add(1 + i, 5));
            assertThat(node.untilNextTurn()).isBetween(1L, millis(250));
            if (node.flusher().nextTurn() < sleepsUntil || sleepsUntil <= clock.getAsLong()) {
                wakeUps++;
                sleepsUntil = node.flusher().nextTurn();
            }
            reply(commit, ok());
        }
        int coarseTicks = 1 + 900 / 250;
        int gossipRounds = 1 + 900 / FlusherSettings.GOSSIP_MILLIS;
        assertThat(wakeUps).isLessThanOrEqualTo(coarseTicks + gossipRounds);
    }

    @Test
    void plansNoTurnForAViewReadAlthoughAMessageWasLost() {
        claim();
        add(1, 5);
        clock.advanceMillis(20);
        reply(allTo("seq-kv", node.turn()).get(0), ok());
        node.turn();
        long whileIdle = node.flusher().nextTurn();
        node.exchange(request("read", 2, ""));
        assertThat(node.flusher().nextTurn()).isEqualTo(whileIdle);
    }

    @Test
    void plansATurnForALateCallWhileMessagesAreLost() {
        claim();
        add(1, 5);
        clock.advanceMillis(20);
        reply(allTo("seq-kv", node.turn()).get(0), ok());
        add(2, 5);
        assertThat(node.untilNextTurn()).isEqualTo(millis(10));
    }

    private static long millis(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Test
    void reportsHowMuchWorkATurnHad() throws IOException {
        node = new NodeRig(clock, 1, NodeRig.FRESH);
        claim();
        assertThat(node.flusher().turn()).isZero();
        node.read(request("add", 1, ",\"delta\":5"), request("add", 2, ",\"delta\":5"));
        assertThat(node.flusher().turn()).as("two adds, one commit").isEqualTo(3);
        node.read(request("read", 3, ""));
        assertThat(node.flusher().turn()).as("a read, its survey").isEqualTo(2);
        node.read(request("read", 4, ""), request("add", 5, ",\"delta\":5"));
        assertThat(node.flusher().turn()).as("both under way already").isEqualTo(2);
    }

    /** Does what the duty cycle does. */
    private void sleepFor(int millis) throws IOException {
        long start = clock.getAsLong();
        long end = start + TimeUnit.MILLISECONDS.toNanos(millis);
        for (int turns = 0; turns < 1_000; turns++) {
            long next = clock.getAsLong() + node.flusher().untilNextTimer();
            if (next > end) {
                return;
            }
            clock.set(next);
            int work = node.flusher().turn();
            List<JsonNode> output = node.takeOutput();
            assertThat(work).as("what timers do is said").isEqualTo(output.size());
            said.addAll(output);
            saidAfter.addAll(output.stream().map(message -> next - start).toList());
            idleTurns += work == 0 ? 1 : 0;
        }
        throw new AssertionError("hardly sleeps");
    }

    private List<Long> answeredAfter() {
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < said.size(); i++) {
            if (isTo("c1", said.get(i))) {
                times.add(saidAfter.get(i));
            }
        }
        return times;
    }
}
