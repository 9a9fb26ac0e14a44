package gcounter.maelstrom.results;

import gcounter.maelstrom.check.CheckResult;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadResult;
import java.util.List;

/**
 * The content of a load's {@code results.json}. The parts that a test has too are described in {@link TestResults}.
 *
 * @param reason  why the load is not valid; null if it is
 * @param base    the counter's initial value
 * @param retry   null without {@code --retry}
 * @param warning a sentence on how little the verdict says, or null
 */
public record LoadResults(
        Verdict valid,
        String reason,
        long base,
        WorkloadResult workload,
        StatsResult stats,
        LatencyResult latency,
        RateResult rate,
        Settings test,
        String version,
        Retry retry,
        String warning) implements CheckResult {

    /**
     * The options of a load, by the names of their flags.
     *
     * @param arguments    the nodes' addresses
     * @param connections  to each node
     * @param rate         operations per second
     * @param timeLimit    in seconds
     * @param recoveryTime in seconds
     */
    public record Settings(String workload, String bin, List<String> arguments, List<String> nodes, boolean tls,
                           int connections, double rate, int concurrency, double timeLimit, double recoveryTime,
                           boolean retry, long seed) {
    }

    /**
     * The adds that were sent again with their keys.
     *
     * @param repeats the attempts after the first, of all adds together
     */
    public record Retry(long addsRepeated, long repeats) {
    }

    /** The verdict and its reason in a sentence. */
    public String sentence() {
        return valid.sentence(valid == Verdict.VALID ? workload.agreement() : reason);
    }
}
