package gcounter.maelstrom.results;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.process.ProcessorUser;
import java.util.Optional;

/**
 * Builds the remark that reports the workbench's own delay. The remark appears only if a reader would otherwise blame
 * the nodes for that delay. There are two such cases:
 * <ul>
 * <li>One delay reached both 100 ms and half of the p99 latency.
 * <li>The test measured at least 10,000 operations, the delay's p99 reached 10 ms, and the slowest 1 % of the
 * operations spent at least half of their time waiting for the workbench.
 * </ul>
 *
 * <p>Stateless.
 */
public final class DelayRemark {
    /** A single delay this long looks like a node that hangs, unless the p99 latency is much longer anyway. */
    private static final double MISLEADING_MAX_MILLIS = 100;
    /** A p99 delay this long looks like a slow node, if the p99 is based on enough operations. */
    private static final double MISLEADING_P99_MILLIS = 10;
    private static final long ENOUGH_FOR_P99 = 10_000;

    private DelayRemark() {
    }

    /**
     * Returns the remark if the delay is misleading. Returns empty if the test is not valid or has operations in doubt,
     * because those problems matter more than the latency.
     */
    public static Optional<String> of(Verdict verdict, StatsResult stats, LatencyResult latency) {
        if (verdict != Verdict.VALID || stats.infoCount() > 0 || !isMisleading(latency)) {
            return Optional.empty();
        }
        DelayResult delay = latency.workbench();
        String remark = "Operations waited up to " + Numbers.format(delay.all().max()) + " ms for the workbench"
                + reason(delay) + ".";
        if (delay.dominatesTail()) {
            remark += " The slowest 1 % spent at least " + delay.tailPercent() + " % of their time there.";
        }
        return Optional.of(remark);
    }

    private static boolean isMisleading(LatencyResult latency) {
        DelayResult delay = latency.workbench();
        LatencyResult.Percentiles own = delay.all();
        boolean misleadsInMax = own.max() >= Math.max(MISLEADING_MAX_MILLIS, latency.all().p99() / 2);
        boolean misleadsInP99 = own.count() >= ENOUGH_FOR_P99 && own.p99() >= MISLEADING_P99_MILLIS
                && delay.dominatesTail();
        return misleadsInMax || misleadsInP99;
    }

    private static String reason(DelayResult delay) {
        if (delay.lackedProcessor()) {
            ProcessorUser takenBy = delay.processorsTakenBy();
            return takenBy == null ? ", which had no processor"
                    : ", because " + takenBy.noun() + " had taken the processors";
        }
        // Only the conductor's wait for a processor is known. A reply may have waited in the thread that read it.
        boolean isConductors = delay.issue().max() >= delay.all().max() / 2;
        return isConductors && delay.processorShare() != null ? ", which was busy or stopped" : "";
    }
}
