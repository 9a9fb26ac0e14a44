package gcounter.maelstrom.results;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.results.LatencyResult.Percentiles;
import gcounter.maelstrom.workload.OwnDelayMeter;
import gcounter.maelstrom.workload.OwnDelays;
import java.util.Optional;

/**
 * The part of the latencies that is the workbench's own delay, as {@link OwnDelayMeter} defines it. The latencies
 * include it.
 *
 * @param issue     how late operations were sent although their client was free, in milliseconds
 * @param reply     how long their replies waited for the workbench, in milliseconds
 * @param all       the sum of both for each operation, in milliseconds
 * @param tailShare the delay's share of the latency of the slowest 1 % of the operations, from 0 to 1
 */
public record DelayResult(Percentiles issue, Percentiles reply, Percentiles all, double tailShare) {
    private static final double MUCH = 0.5;
    /** Shorter delays, in milliseconds, are those of any thread that sleeps and wakes. */
    private static final double NOTABLE = 2;
    private static final double THOUSAND = 1000;
    private static final double PERCENT = 100;

    static DelayResult of(OwnDelays delays) {
        double tailShare = Math.round(delays.tailShare() * THOUSAND) / THOUSAND;
        return new DelayResult(Percentiles.of(delays.issue()), Percentiles.of(delays.reply()),
                Percentiles.of(delays.both()), tailShare);
    }

    /** Whether the slowest operations say more about the workbench than about the nodes. */
    public boolean dominatesTail() {
        return tailShare >= MUCH && all.max() >= NOTABLE;
    }

    /** A sentence for the summary, if the delay {@linkplain #dominatesTail dominates the tail}. */
    public Optional<String> remark() {
        if (!dominatesTail()) {
            return Optional.empty();
        }
        return Optional.of("The slowest 1 % of the operations spent " + Math.round(tailShare * PERCENT)
                + " % of their time, up to " + Numbers.format(all.max()) + " ms, waiting for the workbench, which was "
                + "busy or had no processor.");
    }
}
