package gcounter.maelstrom.workload;

import static gcounter.maelstrom.workload.TimedNode.MILLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.check.OutcomeChecks;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.process.ProcessorUser;
import gcounter.maelstrom.cluster.process.ProcessorWait;
import gcounter.maelstrom.results.DelayRemark;
import gcounter.maelstrom.results.DelayResult;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.services.message.Reply;
import gcounter.testkit.TestSize;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs clients at 1,000 operations a second on a fake clock against a {@link TimedNode}, and stalls either side. */
class OwnDelayTest {
    private static final long CYCLE = MILLI / 10;
    private static final long STOP_BEGIN = 1000 * MILLI;
    private static final long STOP_END = 1200 * MILLI;
    private static final long END = 3000 * MILLI;
    private static final LongPredicate NEVER = now -> false;
    private static final LongPredicate STOP = now -> now >= STOP_BEGIN && now < STOP_END;
    /** The meter finds the tail by classes of latency, so it may take slightly other operations. */
    private static final double TAIL_ERROR = 0.01;
    /** The share of a stop by which {@link TimedNode#PACED} may fall behind unseen, on this test's schedule. */
    private static final double UNSEEN_BACKLOG = 0.015;

    private record Answer(long ready, Reply reply) {
    }

    private final FakeNodes nodes = new FakeNodes(1);
    private final Queue<Answer> answers = new ArrayDeque<>();
    private History history;
    private long warmUp;
    private LongPredicate workbenchStalls = NEVER;
    private LongPredicate nodeStalls = NEVER;
    private boolean killsNode;
    /** The wait for a processor that the system reports, given the total of the stalls so far. */
    private LongUnaryOperator processorWait = stalled -> 0;
    private long stalled;

    private OwnDelays run(TimedNode kind, int workers) {
        history = new History();
        answers.clear();
        Clients clients = new Clients(workers, 1, history, nodes.requests, new ClientRegistry(),
                new OperationMix(new Random(1), null), new Random(2), ErrorCodes::isDefinite,
                new UnsolicitedReplies(history, (node, time) -> false), null);
        Schedule schedule = new Schedule(1000, 0, new Random(3));
        StallMeter stalls = new StallMeter(() -> processorWait.applyAsLong(stalled), clients.ownDelay()::onStall);
        LongUnaryOperator node = kind.start();
        clients.ownDelay().delays().setWarmUp(warmUp);
        clients.begin(0);
        for (long now = 0; now < END || clients.outstanding() > 0; now += CYCLE) {
            if (workbenchStalls.test(now)) {
                stalled += CYCLE;
                continue;
            }
            stalls.awake(now);
            if (killsNode && now == STOP_BEGIN) {
                answers.clear();
                clients.suspend(0, now);
            } else if (killsNode && now == STOP_END) {
                clients.admit(0);
            }
            if (!nodeStalls.test(now)) {
                deliver(clients, now);
            }
            if (now < END) {
                clients.issue(schedule, now);
            }
            for (JsonNode request : nodes.take(0)) {
                answers.add(new Answer(node.applyAsLong(now), reply(request)));
            }
        }
        return clients.ownDelay().delays();
    }

    private void deliver(Clients clients, long now) {
        while (!answers.isEmpty() && answers.peek().ready() <= now) {
            clients.receive(0, answers.remove().reply(), now);
        }
    }

    private static Reply reply(JsonNode request) {
        int client = Integer.parseInt(request.path("src").asString().substring(1));
        JsonNode body = request.path("body");
        boolean isRead = body.path("type").asString().equals("read");
        return new Reply(client, body.path("msg_id").asLong(), isRead ? "read_ok" : "add_ok", Reply.NONE, isRead, 0,
                isRead ? 1 : 0);
    }

    private long latency(int row) {
        return history.completed(row) - history.intended(row);
    }

    private long slowest() {
        return IntStream.range(0, history.size()).mapToLong(this::latency).max().orElseThrow();
    }

    private Optional<String> remark(OwnDelays delays) {
        DelayResult own = DelayResult.of(delays, ProcessorUser.NODES);
        LatencyResult latency = LatencyResult.of(new LatencySummary(history, warmUp), own);
        return DelayRemark.of(Verdict.VALID, OutcomeChecks.stats(history), latency);
    }

    /** The share of the slowest 1 % that is left over if each request had reached the node when it was due. */
    private double shareAboveFloor(TimedNode kind) {
        LongUnaryOperator node = kind.start();
        long[] floor = IntStream.range(0, history.size())
                .mapToLong(row -> node.applyAsLong(history.intended(row)) - history.intended(row)).toArray();
        int tailSize = Math.max(1, history.size() / 100);
        List<Integer> tail = IntStream.range(0, history.size()).boxed()
                .sorted(Comparator.comparingLong(this::latency).reversed()).limit(tailSize).toList();
        double floors = tail.stream().mapToLong(row -> floor[row]).sum();
        return 1 - floors / tail.stream().mapToLong(this::latency).sum();
    }

    /** A busy machine: about a fifth of the time is stalls of up to 20 ms. */
    private static LongPredicate shortStalls(Random random) {
        RangeSet<Long> stalls = TreeRangeSet.create();
        for (long time = 0; time < END; time += random.nextLong(100 * MILLI)) {
            stalls.add(Range.closedOpen(time, time + random.nextLong(20 * MILLI)));
        }
        return stalls::contains;
    }

    private static LongPredicate oneStop(Random random) {
        long begin = random.nextLong(END - 500 * MILLI);
        return now -> now >= begin && now < begin + 200 * MILLI;
    }

    @ParameterizedTest
    @EnumSource
    void theShareNeverExceedsWhatTheFloorOfTheNodeLeaves(TimedNode kind) {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        double tolerance = kind == TimedNode.PACED ? TAIL_ERROR + UNSEEN_BACKLOG : TAIL_ERROR;
        for (int round = 0; round < TestSize.of(6, 60); round++) {
            int workers = List.of(1, 10, 500).get(round % 3);
            workbenchStalls = round % 2 == 0 ? shortStalls(random) : oneStop(random);

            double share = run(kind, workers).tailShare();

            assertThat(share).as("-Dseed=%d, round %d", seed, round).isLessThan(shareAboveFloor(kind) + tolerance);
        }
    }

    /** The node answers the slowest operations at once. Without the stop, they would have waited up to 5 ms for it. */
    @Test
    void aBacklogThatComesAndGoesWithinAStopCountsAsTheWorkbenchs() {
        workbenchStalls = now -> now >= 34 * MILLI && now < 234 * MILLI;

        double excess = run(TimedNode.PACED, 500).tailShare() - shareAboveFloor(TimedNode.PACED);

        assertThat(excess).isBetween(TAIL_ERROR, UNSEEN_BACKLOG);
    }

    @Test
    void aStopCostsNothingWhileTheNodeNaps() {
        workbenchStalls = now -> now >= 800 * MILLI && now < 950 * MILLI;

        assertThat(run(TimedNode.NAPPING, 1000).both().getMaxValue()).isLessThan(MILLI);
    }

    /** The node is about 60 ms behind by then. */
    @Test
    void aStopCostsLessIfTheNodeCatchesUpInIt() {
        workbenchStalls = now -> now >= 2500 * MILLI && now < 2700 * MILLI;

        assertThat(run(TimedNode.PACED, 1000).both().getMaxValue()).isBetween(100 * MILLI, 170 * MILLI);
    }

    @ParameterizedTest
    @EnumSource(names = "QUICK", mode = EnumSource.Mode.EXCLUDE)
    void shortStallsBesideASlowNodeGetNoRemark(TimedNode kind) {
        workbenchStalls = shortStalls(new Random(1));

        assertThat(remark(run(kind, 10))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 1000})
    void aStopOfTheWorkbenchIsItsOwn(int workers) {
        workbenchStalls = STOP;

        OwnDelays delays = run(TimedNode.QUICK, workers);

        assertThat(delays.both().getMaxValue()).isCloseTo(200 * MILLI, within(3 * MILLI));
        assertThat(delays.tailShare()).isBetween(workers == 1 ? 0.85 : 0.9, 1.0);
        assertThat(remark(delays)).get().asString()
                .matches("Operations waited up to (19.|200) ms for the workbench, which was busy or stopped. "
                        + "The slowest 1 % spent at least [89]. % of their time there.");
        assertThat(delays.periods()).filteredOn(period -> period.longestDelay() > 150 * MILLI).isNotEmpty()
                .allSatisfy(period -> assertThat(period.start()).isBetween(STOP_BEGIN - 5 * MILLI, STOP_END));
    }

    /** Many of the slowest operations were in flight, so their share is unknown. */
    @Test
    void aStopOfTheWorkbenchIsNamedBesideASlowNodeToo() {
        workbenchStalls = STOP;

        assertThat(remark(run(TimedNode.DELAYED, 1000))).get().asString()
                .matches("Operations waited up to (19.|200) ms for the workbench, which was busy or stopped.");
    }

    @Test
    void aWaitForAProcessorNamesWhoHadThem() {
        workbenchStalls = STOP;
        processorWait = total -> total;

        OwnDelays delays = run(TimedNode.QUICK, 4);

        assertThat(delays.processorShare()).isCloseTo(delays.tailShare(), within(0.01));
        assertThat(remark(delays)).get().asString().contains("because the nodes had taken the processors.");
    }

    @Test
    void withoutTheWaitForAProcessorThereIsNoReason() {
        workbenchStalls = STOP;
        processorWait = total -> ProcessorWait.UNKNOWN;

        assertThat(remark(run(TimedNode.QUICK, 4))).get().asString().contains(" ms for the workbench. The slowest");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 1000})
    void aStopOfTheNodeIsNotTheWorkbenchs(int workers) {
        nodeStalls = STOP;

        OwnDelays delays = run(TimedNode.QUICK, workers);

        assertThat(slowest()).isGreaterThan(195 * MILLI);
        assertThat(delays.both().getMaxValue()).isLessThan(MILLI);
        assertThat(delays.tailShare()).isLessThan(0.01);
        assertThat(remark(delays)).isEmpty();
    }

    @Test
    void theWaitForAKilledNodeIsNotEither() {
        killsNode = true;

        OwnDelays delays = run(TimedNode.QUICK, 4);

        assertThat(slowest()).isGreaterThan(195 * MILLI);
        assertThat(delays.both().getMaxValue()).isLessThan(MILLI);
    }

    @Test
    void countsTheOperationsThatTheLatenciesCount() {
        assertThat(run(TimedNode.QUICK, 4).both().getTotalCount()).isEqualTo(history.count(Outcome.OK));
    }

    @Test
    void theWarmUpIsLeftOutButStillDrawn() {
        warmUp = 2000 * MILLI;
        workbenchStalls = STOP;

        OwnDelays delays = run(TimedNode.QUICK, 4);

        assertThat(delays.both().getMaxValue()).isLessThan(MILLI);
        assertThat(delays.periods()).anyMatch(period -> period.longestDelay() > 150 * MILLI);
    }

    @Test
    void aReplyThatWaitedAfterItWasReadCountsAndAPlannedSleepDoesNot() {
        OwnDelayMeter meter = new OwnDelayMeter(1);
        StallMeter stalls = new StallMeter(() -> 0, stall -> fail("There was no stall: " + stall));
        stalls.awake(0);
        meter.onIssued(0, 0, 0);
        stalls.sleepUntil(50 * MILLI);
        stalls.awake(50 * MILLI);
        meter.repliesWaited(5 * MILLI);

        meter.onSuccess(0, true, 0, 50 * MILLI);

        assertThat(meter.delays().issue().getMaxValue()).isZero();
        assertThat(meter.delays().reply().getMaxValue()).isCloseTo(5 * MILLI, within(MILLI / 100));
        assertThat(meter.delays().tailShare()).isCloseTo(0.1, within(1e-9));
    }

    @Test
    void anAddAfterAStallIsComparedWithTheLastAddAndNotTheLastRead() {
        OwnDelayMeter meter = new OwnDelayMeter(1);
        meter.onIssued(0, 0, 0);
        meter.onSuccess(0, true, 0, 5 * MILLI);
        meter.onIssued(0, 5 * MILLI, 5 * MILLI);
        meter.onSuccess(0, false, 5 * MILLI, 6 * MILLI);
        meter.onStall(new Stall(10 * MILLI, 30 * MILLI, 0));
        meter.onIssued(0, 10 * MILLI, 30 * MILLI);

        meter.onSuccess(0, true, 10 * MILLI, 35 * MILLI);

        assertThat(meter.delays().issue().getMaxValue()).isCloseTo(20 * MILLI, within(MILLI / 10));
    }

    @Test
    void aLongTestKeepsItsEarlyDelaysInLongerPeriods() {
        OwnDelays delays = new OwnDelays();
        long day = TimeUnit.DAYS.toNanos(1);

        delays.record(STOP_BEGIN, 9 * MILLI, 7 * MILLI, 0, 0);
        delays.record(day, 9 * MILLI, 0, 3 * MILLI, 0);

        assertThat(delays.periods()).extracting(OwnDelays.Period::longestDelay).containsExactly(7 * MILLI, 3 * MILLI);
        assertThat(delays.periods().get(1).start()).isCloseTo(day, within(day / 2000));
    }
}
