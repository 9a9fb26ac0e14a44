package gcounter.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.services.message.Reply;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs clients on a fake clock against a node that takes half a millisecond, and stops either side for 200 ms. */
class OwnDelayTest {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long CYCLE = MILLI / 10;
    private static final long SERVICE = MILLI / 2;
    private static final long STOP_BEGIN = 1000 * MILLI;
    private static final long STOP_END = 1200 * MILLI;
    private static final long END = 3000 * MILLI;

    private enum Stopped { NOBODY, WORKBENCH, NODE, NODE_KILLED }

    private record Answer(long ready, Reply reply) {
    }

    private final FakeNodes nodes = new FakeNodes(1);
    private final History history = new History();
    private final Queue<Answer> answers = new ArrayDeque<>();
    private long warmUp;

    private OwnDelays run(int workers, Stopped stopped) {
        Clients clients = new Clients(workers, 1, history, nodes.requests, new ClientRegistry(),
                new OperationMix(new Random(1), null), new Random(2), ErrorCodes::isDefinite,
                new UnsolicitedReplies(history, (node, time) -> false), null);
        Schedule schedule = new Schedule(1000, 0, new Random(3));
        OwnDelayMeter meter = clients.ownDelay();
        meter.delays().setWarmUp(warmUp);
        clients.begin(0);
        for (long now = 0; now < END; now += CYCLE) {
            boolean inStop = now >= STOP_BEGIN && now < STOP_END;
            if (inStop && stopped == Stopped.WORKBENCH) {
                continue;
            }
            meter.stalls().awake(now);
            if (stopped == Stopped.NODE_KILLED && now == STOP_BEGIN) {
                answers.clear();
                clients.suspend(0, now);
            } else if (stopped == Stopped.NODE_KILLED && now == STOP_END) {
                clients.admit(0);
            }
            if (!(inStop && stopped == Stopped.NODE)) {
                deliver(clients, now);
            }
            clients.issue(schedule, now);
            for (JsonNode request : nodes.take(0)) {
                answers.add(new Answer(now + SERVICE, reply(request)));
            }
        }
        return meter.delays();
    }

    private void deliver(Clients clients, long now) {
        while (!answers.isEmpty() && answers.peek().ready() <= now) {
            clients.receive(0, answers.remove().reply(), now);
        }
    }

    private static Reply reply(JsonNode request) {
        int client = Integer.parseInt(request.path("src").asText().substring(1));
        JsonNode body = request.path("body");
        boolean isRead = body.path("type").asText().equals("read");
        return new Reply(client, body.path("msg_id").asLong(), isRead ? "read_ok" : "add_ok", Reply.NONE, isRead, 0,
                isRead ? 1 : 0);
    }

    private long slowest() {
        long slowest = 0;
        for (int row = 0; row < history.size(); row++) {
            slowest = Math.max(slowest, history.completed(row) - history.intended(row));
        }
        return slowest;
    }

    private Optional<String> remark(OwnDelays delays) {
        return LatencyResult.of(new LatencySummary(history, warmUp)).withOwnDelays(delays).workbench().remark();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 1000})
    void aStopOfTheWorkbenchIsItsOwnAndSoIsTheBacklog(int workers) {
        OwnDelays delays = run(workers, Stopped.WORKBENCH);
        assertThat(delays.both().getMaxValue()).isCloseTo(200 * MILLI, within(3 * MILLI));
        assertThat(delays.tailShare()).isBetween(0.98, 1.0);
        assertThat(remark(delays)).get().asString().contains("waiting for the workbench");
        assertThat(delays.periods()).filteredOn(period -> period.longestDelay() > 150 * MILLI).isNotEmpty()
                .allSatisfy(period -> assertThat(period.start()).isBetween(STOP_BEGIN - 5 * MILLI, STOP_END));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 1000})
    void aStopOfTheNodeIsNot(int workers) {
        OwnDelays delays = run(workers, Stopped.NODE);
        assertThat(slowest()).isGreaterThan(195 * MILLI);
        assertThat(delays.both().getMaxValue()).isLessThan(MILLI);
        assertThat(delays.tailShare()).isLessThan(0.01);
        assertThat(remark(delays)).isEmpty();
    }

    @Test
    void theWaitForAKilledNodeIsNotEither() {
        OwnDelays delays = run(4, Stopped.NODE_KILLED);
        assertThat(slowest()).isGreaterThan(195 * MILLI);
        assertThat(delays.both().getMaxValue()).isLessThan(MILLI);
    }

    @Test
    void countsTheOperationsThatTheLatenciesCount() {
        assertThat(run(4, Stopped.NOBODY).both().getTotalCount()).isEqualTo(history.count(Outcome.OK));
    }

    @Test
    void theWarmUpIsLeftOutButStillDrawn() {
        warmUp = 2000 * MILLI;
        OwnDelays delays = run(4, Stopped.WORKBENCH);
        assertThat(delays.both().getMaxValue()).isLessThan(MILLI);
        assertThat(delays.periods()).anyMatch(period -> period.longestDelay() > 150 * MILLI);
    }

    @Test
    void aReplyThatWaitedAfterItWasReadCountsAndAPlannedSleepDoesNot() {
        OwnDelayMeter meter = new OwnDelayMeter(1);
        meter.stalls().awake(0);
        meter.onIssued(0, 0, 0);
        meter.stalls().sleepUntil(50 * MILLI);
        meter.stalls().awake(50 * MILLI);
        meter.repliesWaited(5 * MILLI);
        meter.onSuccess(0, 0, 50 * MILLI);
        assertThat(meter.delays().issue().getMaxValue()).isZero();
        assertThat(meter.delays().reply().getMaxValue()).isCloseTo(5 * MILLI, within(MILLI / 100));
        assertThat(meter.delays().tailShare()).isCloseTo(0.1, within(1e-9));
    }

    @Test
    void aLongTestKeepsItsEarlyDelaysInLongerPeriods() {
        OwnDelays delays = new OwnDelays();
        long day = TimeUnit.DAYS.toNanos(1);
        delays.record(STOP_BEGIN, 9 * MILLI, 7 * MILLI, 0);
        delays.record(day, 9 * MILLI, 0, 3 * MILLI);
        assertThat(delays.periods()).extracting(OwnDelays.Period::longestDelay).containsExactly(7 * MILLI, 3 * MILLI);
        assertThat(delays.periods().get(1).start()).isCloseTo(day, within(day / 2000));
    }
}
