package gcounter.bench.wholenode;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * Keeps each node's latencies over the measured iterations of a fork. A mean of the iterations' percentiles would be
 * no percentile: one stalled iteration could double a median. For the benchmark's thread.
 */
final class ForkLatencies {
    private static final double MICRO = TimeUnit.MICROSECONDS.toNanos(1);

    private final Map<Integer, ListStatistics> byNode = new HashMap<>();

    /** Adds the nanoseconds of one iteration, and returns all of that node so far, in microseconds. */
    Statistics add(int node, IterationParams iteration, long[] nanos) {
        ListStatistics all = iteration.getType() == IterationType.WARMUP ? new ListStatistics()
                : byNode.computeIfAbsent(node, _ -> new ListStatistics());
        for (long latency : nanos) {
            all.addValue(latency / MICRO);
        }
        return all;
    }
}
