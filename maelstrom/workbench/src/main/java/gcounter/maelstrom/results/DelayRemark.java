package gcounter.maelstrom.results;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.process.ProcessorUser;
import java.util.Optional;

/** The remark on the workbench's own delay. It appears only if a reader would blame the nodes without it. Stateless. */
public final class DelayRemark {
    /** One delay of so many milliseconds looks like a node that hangs, unless the p99 is much longer anyway. */
    private static final double MISLEADING_MAX = 100;
    /** A p99 of so many milliseconds looks like a slow node, if it rests on enough operations. */
    private static final double MISLEADING_P99 = 10;
    private static final long ENOUGH_FOR_P99 = 10_000;

    private DelayRemark() {
    }

    /** A test that is not valid, or has operations in doubt, has a greater problem than its tail, and gets none. */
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
        boolean misleadsInMax = own.max() >= Math.max(MISLEADING_MAX, latency.all().p99() / 2);
        boolean misleadsInP99 = own.count() >= ENOUGH_FOR_P99 && own.p99() >= MISLEADING_P99 && delay.dominatesTail();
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
