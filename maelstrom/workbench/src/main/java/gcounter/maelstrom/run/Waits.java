package gcounter.maelstrom.run;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/**
 * How long clients waited for the nodes. The final reads are left out.
 *
 * @param meanMillis   each node's mean response time, timeouts included
 * @param timeouts     the number of requests that got no answer in time
 * @param timeoutShare the share of all waiting that clients spent on these
 * @param quickMillis  the mean time of an answer if each had been as quick as the first decile of its kind
 */
record Waits(List<Double> meanMillis, long timeouts, double timeoutShare, double quickMillis) {
    private static final double DECILE = 10;
    private static final int DIGITS = 2;
    private static final double NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    static Waits of(History history, int nodes) {
        double[] millis = new double[nodes];
        int[] counts = new int[nodes];
        Map<Operation, Histogram> answered = new EnumMap<>(Operation.class);
        long timeouts = 0;
        double timeoutMillis = 0;
        for (int row = 0; row < history.size(); row++) {
            if (history.outcome(row) == Outcome.OPEN || history.operation(row) == Operation.FINAL_READ) {
                continue;
            }
            long nanos = history.completed(row) - history.invoked(row);
            if (history.outcome(row) == Outcome.OK) {
                answered.computeIfAbsent(history.operation(row), kind -> new Histogram(DIGITS)).recordValue(nanos);
            }
            double waited = nanos / NANOS_PER_MILLI;
            millis[history.node(row)] += waited;
            counts[history.node(row)]++;
            if (history.code(row) == History.TIMED_OUT) {
                timeouts++;
                timeoutMillis += waited;
            }
        }
        List<Double> means = IntStream.range(0, nodes).mapToObj(node -> millis[node] / Math.max(1, counts[node]))
                .toList();
        double timeoutShare = timeouts == 0 ? 0 : timeoutMillis / DoubleStream.of(millis).sum();
        return new Waits(means, timeouts, timeoutShare, quickMillis(answered.values()));
    }

    double longestMean() {
        return Collections.max(meanMillis);
    }

    boolean areMostlyTimeouts() {
        return 2 * timeoutShare >= 1;
    }

    private static double quickMillis(Collection<Histogram> kinds) {
        long count = kinds.stream().mapToLong(Histogram::getTotalCount).sum();
        double nanos = kinds.stream()
                .mapToDouble(kind -> (double) kind.getValueAtPercentile(DECILE) * kind.getTotalCount()).sum();
        return nanos / Math.max(1, count) / NANOS_PER_MILLI;
    }
}
