package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.lab.program.Secrets;
import gcounter.maelstrom.check.AvailabilityResult;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.cluster.fault.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The content of a test's {@code results.json} and {@code results.edn}, in the order of the keys.
 *
 * <p>A test that has just run has every part that is not described as optional. In stored results any part may be null:
 * a load has those of {@link LoadResults}, and Maelstrom's own tests have the checks and {@code net}. Lists and maps
 * are empty instead.
 *
 * <p>A component's key is its name in kebab case, so {@code nodeCpu} is {@code node-cpu}. A null component is usually
 * left out. The part of a check has the keys {@code valid?} and {@code reason}, which {@code CheckResult} describes.
 * The test begins when the last node has sent {@code init_ok}, and all times count from that moment.
 *
 * @param valid        the worst verdict of all checks
 * @param partial      whether a signal ended the test early
 * @param nodes        crashes and protocol errors
 * @param workload     the checks of the counter's values and of the replies
 * @param stats        the number of operations, by outcome
 * @param errors       the errors that clients received, the most frequent first
 * @param availability the fraction of operations that succeeded
 * @param net          the number of messages
 * @param latency      how long operations took
 * @param rate         the achieved rate, and what limited it
 * @param nodeCpu      the nodes' CPU time; optional, because it is unknown if a node ended by itself, or if the
 *                     system does not report it
 * @param faults       the faults, in the order in which they began
 * @param test         the options
 * @param version      the workbench's version
 * @param conditions   what the test was measured with: {@code program} (its path), {@code program-hash} (a hash of its
 *                     files), {@code commit}, {@code jdk}, {@code processors}, {@code cpu-quota}, {@code java-opts} as
 *                     typed, {@code java} (the first node's JVM, or "none"), a baseline's {@code ignored-arguments},
 *                     and each environment variable that changes how programs run, with its {@link Secrets} masked.
 *                     {@code compare} shows the conditions that differ
 * @param cause        why the test went wrong; null if no node and no operation did
 */
public record TestResults(
        @JsonProperty("valid?") Verdict valid,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean partial,
        NodesResult nodes,
        WorkloadResult workload,
        StatsResult stats,
        List<ErrorCount> errors,
        AvailabilityResult availability,
        NetResult net,
        LatencyResult latency,
        RateResult rate,
        CpuResult nodeCpu,
        List<FaultResult> faults,
        TestSettings test,
        String version,
        Map<String, String> conditions,
        CauseResult cause) {

    /** The results of a test about which nothing is known. */
    public static final TestResults NONE = new TestResults(null, false, null, null, null, null, null, null, null, null,
            null, null, null, null, null, null);

    public TestResults {
        valid = Objects.requireNonNullElse(valid, Verdict.UNKNOWN);
        errors = Objects.requireNonNullElse(errors, List.of());
        faults = Objects.requireNonNullElse(faults, List.of());
        conditions = Secrets.maskVariables(Objects.requireNonNullElse(conditions, Map.of()));
    }

    public TestResults withCause(CauseResult found) {
        return new TestResults(valid, partial, nodes, workload, stats, errors, availability, net, latency, rate,
                nodeCpu, faults, test, version, conditions, found);
    }

    /** When a fault was healed, or when a crash ended the test before that, in seconds since the test began. */
    public double endOf(FaultResult fault) {
        if (fault.end() != null) {
            return fault.end();
        }
        return nodes.crash() == null ? 0 : nodes.crash().seconds();
    }

    /** The number of faults of each kind, such as "2 kill, 3 partition (1 cut no link)". Empty if there were none. */
    public String faultCounts() {
        return faults.stream().map(FaultResult::fault).distinct().map(this::faultCount)
                .collect(Collectors.joining(", "));
    }

    private String faultCount(FaultKind kind) {
        List<FaultResult> ofKind = faultsOf(kind);
        long withoutCut = ofKind.stream().filter(FaultResult::cutsNoLink).count();
        return ofKind.size() + " " + kind + (withoutCut == 0 ? "" : " (" + withoutCut + " cut no link)");
    }

    private List<FaultResult> faultsOf(FaultKind kind) {
        return faults.stream().filter(fault -> fault.fault() == kind).toList();
    }
}
