package gcounter.maelstrom.run;

import gcounter.lab.program.Conditions;
import gcounter.maelstrom.check.AvailabilityResult;
import gcounter.maelstrom.check.CheckResult;
import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.check.OutcomeChecks;
import gcounter.maelstrom.check.RewindExcuse;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.process.ProcessorUser;
import gcounter.maelstrom.results.CpuResult;
import gcounter.maelstrom.results.DelayRemark;
import gcounter.maelstrom.results.DelayResult;
import gcounter.maelstrom.results.ErrorCount;
import gcounter.maelstrom.results.FaultResult;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.maelstrom.results.NetResult;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.run.RateReport.Pace;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.node.ProgramVersion;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs all checks on a finished test, and builds its {@link TestResults}. The worst check decides the
 * verdict. A test is invalid if a node crashed, the {@link WorkloadCheck} failed, no add or no read succeeded, or fewer
 * operations succeeded than {@code --availability} demands.
 *
 * <p>If several checks fail, the verdict names the first in that order. Within the workload, it names a wrong final
 * read, or else the earliest violation.
 */
final class Evaluation {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TestRecord recorded;
    private final TestOptions options;
    private final RateReport rate;
    private final LatencySummary latencies;
    private final CheckResult worst;
    private final TestResults results;
    private final Optional<String> beyondMaelstrom;

    Evaluation(TestRecord recorded, TestOptions options, Conditions conditions) {
        this.recorded = recorded;
        this.options = options;
        History history = recorded.history();
        boolean interrupted = recorded.timing().interrupted();
        rate = rateReport();
        latencies = new LatencySummary(history, (long) (options.load().warmUp() * NANOS));

        NodesResult nodes = checkNodes();
        RewindExcuse excuse = new RewindExcuse(recorded.network().messages().rewinds(), recorded.timing().start());
        WorkloadResult workload = new WorkloadCheck(options.nodes().names(), options.demands().rules())
                .check(history, recorded.workload().unsolicited(), excuse);
        StatsResult stats = OutcomeChecks.stats(history);
        AvailabilityResult availability = OutcomeChecks.availability(history, options.demands().availability());
        if (interrupted) { // these two need the whole history
            stats = stats.withoutVerdict();
            availability = availability.withoutVerdict();
        }
        String doubt = WorkloadCheck.warning(workload, options.load().largeDeltas());
        String agreement = doubt.isEmpty() ? workload.agreement() : workload.agreement() + " " + doubt;
        CheckResult otherwise = interrupted ? interruption() : CheckResult.of(Verdict.VALID, agreement);
        worst = otherwise.orWorse(nodes).orWorse(workload).orWorse(stats).orWorse(availability);

        ProcessorUser takenBy = recorded.resources().cpu().takenBy();
        LatencyResult latency = LatencyResult.of(latencies, DelayResult.of(recorded.workload().ownDelays(), takenBy));
        List<ErrorCount> storedErrors = errors().stream().limit(ErrorCount.MOST_STORED).toList();
        results = new TestResults(worst.valid(), interrupted, nodes, workload, stats, storedErrors,
                availability, net(), latency, rate.results(), nodeCpu(), faults(),
                options.results(), ProgramVersion.number(), conditions.all(), null);
        beyondMaelstrom = MaelstromVerdict.remark(recorded, results)
                .or(() -> MaelstromVerdict.warning(recorded, results));
    }

    /** Judges the nodes as processes: a crash makes a test invalid. */
    private NodesResult checkNodes() {
        TestRecord.Nodes nodes = recorded.nodes();
        String ignored = nodes.output().ignoredSentence().orElse(null);
        String flood = nodes.output().floodSentence(recorded.history().size()).orElse(null);
        if (nodes.crash() == null) {
            return new NodesResult(Verdict.VALID, null, nodes.protocolErrors(), ignored, flood, null);
        }
        String reason = nodes.crash().what();
        return new NodesResult(Verdict.INVALID, reason, nodes.protocolErrors(), ignored, flood, nodes.crash());
    }

    private RateReport rateReport() {
        TestRecord.Timing timing = recorded.timing();
        TestRecord.Resources resources = recorded.resources();
        boolean hasCrashed = recorded.nodes().crash() != null;
        Pace pace = hasCrashed ? Pace.UNKNOWN
                : new Pace(beganFrom(0), beganFrom(options.load().warmUp()), timing.asked(), timing.behind());
        Waits waits = Waits.of(recorded.history(), options.nodes().names().size());
        return new RateReport(options, pace, resources.saturation(), resources.cpu(),
                Runtime.getRuntime().availableProcessors(), waits);
    }

    private CpuResult nodeCpu() {
        TestRecord.Resources resources = recorded.resources();
        return NodeCpu.results(options.nodes().names(), resources.nodeSeconds(), resources.cpuPhases(),
                resources.steadyState().coresPerNode(), recorded.history());
    }

    /** The number of operations from this second of the test on, without the final reads. */
    private long beganFrom(double seconds) {
        History history = recorded.history();
        return IntStream.range(0, history.size()).filter(row -> history.operation(row) != Operation.FINAL_READ)
                .filter(row -> history.invoked(row) >= seconds * NANOS).count();
    }

    private CheckResult interruption() {
        return CheckResult.of(Verdict.UNKNOWN, String.format(Locale.ROOT, "This is a partial report, because the test "
                + "was interrupted after %.1f of %d s.", recorded.timing().asked(), options.load().timeLimit()));
    }

    private NetResult net() {
        MessageCounts counts = recorded.network().counts();
        int operations = recorded.history().size();
        Set<FaultKind> nemesis = options.network().nemesis();
        Long lost = nemesis.contains(FaultKind.LOSS) ? counts.losses() : null;
        Long duplicated = nemesis.contains(FaultKind.DUPLICATE) ? counts.duplicates() : null;
        List<NetResult.TypeCount> types = counts.types().stream()
                .map(count -> new NetResult.TypeCount(count.link().label(), count.type(), count.messages())).toList();
        Double perSecond = recorded.resources().steadyState().messagesPerSecond();
        return new NetResult(Verdict.VALID, count(counts.all(), operations, null), count(counts.clients(), 0, null),
                count(counts.servers(), operations, perSecond), lost, duplicated, types);
    }

    /** @param operations the number of operations, or 0 to leave out the messages per operation */
    private static NetResult.Count count(MessageCounts.Count count, int operations, Double perSecond) {
        Double perOperation = operations == 0 ? null : (double) count.sent() / operations;
        return new NetResult.Count(count.sent(), count.received(), count.sent(), perOperation, perSecond);
    }

    private List<FaultResult> faults() {
        return recorded.network().faults().stream().map(this::fault).toList();
    }

    private FaultResult fault(Fault fault) {
        TestRecord.Timing timing = recorded.timing();
        Double end = fault.end() == Fault.NOT_YET ? null : timing.seconds(fault.end());
        return new FaultResult(fault.kind(), timing.seconds(fault.begin()), end, fault.target());
    }

    /** The results without a cause, which {@link CauseSearch} adds. */
    TestResults results() {
        return results;
    }

    /** All kinds of error, the most frequent first. The results have only the first few. */
    List<ErrorCount> errors() {
        return recorded.workload().errors();
    }

    LatencySummary latencies() {
        return latencies;
    }

    /** The reason for the verdict. */
    String reason() {
        String ignored = results.nodes().noLongerHeard();
        if (results.valid() == Verdict.VALID || ignored == null) {
            return worst.reason();
        }
        return worst.reason() + " " + ignored;
    }

    /** Says so if the verdict depends on rules that Maelstrom does not have. */
    Optional<String> beyondMaelstrom() {
        return beyondMaelstrom;
    }

    /** Warnings and hints to show beside the verdict. */
    List<String> remarks() {
        String partial = results.partial() && results.valid() == Verdict.INVALID ? interruption().reason() : "";
        String shortfall = Objects.requireNonNullElse(results.nodes().flood(), rate.remark());
        String ownDelay = DelayRemark.of(results.valid(), results.stats(), results.latency()).orElse("");
        boolean isUncut = results.faults().stream().anyMatch(FaultResult::cutsNoLink);
        String uncut = isUncut ? "No partition cut a link, because there is only one node." : "";
        return Stream.of(partial, uncut, shortfall, ownDelay, rate.busyMachine())
                .filter(remark -> !remark.isEmpty()).toList();
    }
}
