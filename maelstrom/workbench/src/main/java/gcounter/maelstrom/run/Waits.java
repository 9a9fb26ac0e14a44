package gcounter.maelstrom.run;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * How long clients waited for the nodes. The final reads are left out.
 *
 * @param meanMillis   each node's mean response time, timeouts included
 * @param timeouts     the number of requests that got no answer in time
 * @param timeoutShare the share of all waiting that clients spent on these
 */
record Waits(List<Double> meanMillis, long timeouts, double timeoutShare) {
    private static final double NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    static Waits of(History history, int nodes) {
        double[] millis = new double[nodes];
        int[] counts = new int[nodes];
        long timeouts = 0;
        double timeoutMillis = 0;
        for (int row = 0; row < history.size(); row++) {
            if (history.outcome(row) == Outcome.OPEN || history.operation(row) == Operation.FINAL_READ) {
                continue;
            }
            double waited = (history.completed(row) - history.invoked(row)) / NANOS_PER_MILLI;
            millis[history.node(row)] += waited;
            counts[history.node(row)]++;
            if (history.code(row) == History.TIMED_OUT) {
                timeouts++;
                timeoutMillis += waited;
            }
        }
        List<Double> means = IntStream.range(0, nodes).mapToObj(node -> millis[node] / Math.max(1, counts[node]))
                .toList();
        return new Waits(means, timeouts, timeouts == 0 ? 0 : timeoutMillis / DoubleStream.of(millis).sum());
    }
}
