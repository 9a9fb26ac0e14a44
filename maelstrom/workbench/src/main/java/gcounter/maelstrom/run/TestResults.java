package gcounter.maelstrom.run;

import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.maelstrom.check.CheckResult;
import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.check.OutcomeChecks;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.net.Journal;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs all checks on a finished test, and builds its results with Maelstrom's keys. The worst check decides the
 * verdict. A test is invalid if a node crashed, the {@link WorkloadCheck} failed, no add or no read succeeded, or fewer
 * operations succeeded than {@code --availability} demands.
 */
final class TestResults {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double MILLIS = 1000;

    private final Map<String, Object> map = new LinkedHashMap<>();
    private final TestRecord recorded;
    private final TestOptions options;
    private final CheckResult workload;
    private final RateReport rate;
    private final LatencySummary latencies;
    private CheckResult worst;

    TestResults(TestRecord recorded, TestOptions options) {
        this.recorded = recorded;
        this.options = options;
        rate = new RateReport(options, recorded.crash() == null ? asked() : -1, recorded.asked(), recorded.behind(),
                recorded.saturation(), recorded.cpu(), Runtime.getRuntime().availableProcessors(), waits());
        latencies = new LatencySummary(recorded.history(), (long) (options.load().warmUp() * NANOS));
        map.put("valid?", null);
        if (recorded.interrupted()) {
            map.put("partial", true);
        }
        workload = new WorkloadCheck(options.nodes().names(), options.demands().rules())
                .check(recorded.history(), recorded.unsolicited());
        worst = recorded.interrupted() ? interruption() : new CheckResult(Verdict.VALID, workload.reason(), Map.of());
        add("nodes", nodes());
        add("workload", workload);
        addUnlessInterrupted("stats", OutcomeChecks.stats(recorded.history()));
        map.put("errors", recorded.errors());
        addUnlessInterrupted("availability",
                OutcomeChecks.availability(recorded.history(), options.demands().availability()));
        add("net", net());
        map.put("latency", latencies.results());
        map.put("rate", rate.results());
        Map<String, Object> nodeCpu = NodeCpu.results(options.nodes().names(), recorded.nodeSeconds(),
                recorded.history());
        if (nodeCpu != null) {
            nodeCpu.putAll(recorded.cpuPhases().results());
            map.put("node-cpu", nodeCpu);
        }
        map.put("faults", recorded.faults().stream().map(this::fault).toList());
        map.put("test", options.results());
        map.put("valid?", worst.valid().label());
    }

    /** The number of operations, without the final reads. */
    private long asked() {
        History history = recorded.history();
        return IntStream.range(0, history.size()).filter(row -> history.operation(row) != Operation.FINAL_READ).count();
    }

    private CheckResult interruption() {
        return new CheckResult(Verdict.UNKNOWN, String.format(Locale.ROOT, "This is a partial report, because the test "
                + "was interrupted after %.1f of %d s.", recorded.asked(), options.load().timeLimit()), Map.of());
    }

    /** Each node's mean response time in milliseconds, timeouts included. */
    private List<Double> waits() {
        History history = recorded.history();
        double[] sums = new double[options.nodes().names().size()];
        int[] counts = new int[sums.length];
        for (int row = 0; row < history.size(); row++) {
            if (history.outcome(row) != Outcome.OPEN && history.operation(row) != Operation.FINAL_READ) {
                sums[history.node(row)] += history.completed(row) - history.invoked(row);
                counts[history.node(row)]++;
            }
        }
        return IntStream.range(0, sums.length)
                .mapToObj(node -> sums[node] / Math.max(1, counts[node]) / NANOS * MILLIS).toList();
    }

    private void add(String name, CheckResult result) {
        map.put(name, result.results());
        worst = worst.orWorse(result);
    }

    /** Adds a check that needs the whole history. It gives no verdict on an interrupted test. */
    private void addUnlessInterrupted(String name, CheckResult result) {
        add(name, recorded.interrupted() ? new CheckResult(Verdict.UNKNOWN, null, result.details()) : result);
    }

    private CheckResult nodes() {
        Map<String, Object> details = new LinkedHashMap<>(recorded.protocolErrors());
        recorded.output().ignoredSentence().ifPresent(sentence -> details.put("no-longer-heard", sentence));
        flood().ifPresent(sentence -> details.put("flood", sentence));
        NodeCrash crash = recorded.crash();
        if (crash == null) {
            return CheckResult.valid(details);
        }
        details.put("crash", crash);
        return new CheckResult(Verdict.INVALID, crash.what(), details);
    }

    private Optional<String> flood() {
        return recorded.output().floodSentence(recorded.history().size());
    }

    private CheckResult net() {
        Journal journal = recorded.journal();
        int operations = recorded.history().size();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("all", count(journal.all(), operations));
        details.put("clients", count(journal.clients(), 0));
        details.put("servers", count(journal.servers(), operations));
        if (options.network().nemesis().contains(FaultKind.LOSS)) {
            details.put("lost-count", journal.losses());
        }
        if (options.network().nemesis().contains(FaultKind.DUPLICATE)) {
            details.put("duplicated-count", journal.duplicates());
        }
        details.put("types", journal.types().stream()
                .map(count -> new Type(count.link().label(), count.type(), count.messages())).toList());
        return CheckResult.valid(details);
    }

    private record Type(String link, String type, @JsonProperty("msg-count") long messages) {
    }

    /** @param operations the number of operations, or 0 to leave out the messages per operation */
    private static Map<String, Object> count(Journal.Count count, int operations) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("send-count", count.sent());
        details.put("recv-count", count.received());
        details.put("msg-count", count.sent());
        if (operations > 0) {
            details.put("msgs-per-op", (double) count.sent() / operations);
        }
        return details;
    }

    private Map<String, Object> fault(Fault fault) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("fault", fault.kind().toString());
        details.put("begin", recorded.seconds(fault.begin()));
        if (fault.end() != Fault.NOT_YET) {
            details.put("end", recorded.seconds(fault.end()));
        }
        details.putAll(fault.details());
        return details;
    }

    Map<String, Object> map() {
        return map;
    }

    boolean hasMessages() {
        return options.output().keptMessages() > 0;
    }

    LatencySummary latencies() {
        return latencies;
    }

    Verdict valid() {
        return worst.valid();
    }

    /** The reason for the verdict. */
    String reason() {
        Optional<String> ignored = recorded.output().ignoredSentence();
        if (valid() == Verdict.VALID || ignored.isEmpty()) {
            return worst.reason();
        }
        return worst.reason() + " " + ignored.get();
    }

    /** The errors that clients received, the most frequent first. */
    List<FrequentError> errors() {
        return recorded.errors();
    }

    /** Warnings and hints to show beside the verdict. */
    List<String> remarks() {
        String partial = recorded.interrupted() && valid() == Verdict.INVALID ? interruption().reason() : "";
        return Stream.of(partial, flood().orElse(rate.remark()),
                WorkloadCheck.warning(workload.details(), options.load().largeDeltas()))
                .filter(remark -> !remark.isEmpty()).toList();
    }
}
