package gcounter.maelstrom.report;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds the largest lag of a read, for each node and interval. The lag is the sum that all nodes had acknowledged when
 * the read began, minus the value that it returned. One replay of the history computes it.
 */
final class Lags implements History.Visitor {
    private final History history;
    private final Intervals intervals;
    private final double[][] largest;
    private long[] acknowledgedThen = new long[64];
    private long acknowledged;

    Lags(History history, Intervals intervals, int nodes) {
        this.history = history;
        this.intervals = intervals;
        largest = new double[nodes][intervals.count()];
        for (double[] row : largest) {
            Arrays.fill(row, Double.NaN);
        }
    }

    @Override
    public void begun(int row) {
        if (history.operation(row) == Operation.READ) {
            int client = history.client(row);
            if (client >= acknowledgedThen.length) {
                acknowledgedThen = Arrays.copyOf(acknowledgedThen, client * 2);
            }
            acknowledgedThen[client] = acknowledged;
        }
    }

    @Override
    public void ended(int row) {
        if (history.outcome(row) != Outcome.OK) {
            return;
        }
        if (history.operation(row) == Operation.ADD) {
            acknowledged += history.value(row);
        } else if (history.operation(row) == Operation.READ) {
            double lag = Math.max(0, acknowledgedThen[history.client(row)] - history.value(row));
            double[] node = largest[history.node(row)];
            int interval = intervals.of(history.invoked(row));
            node[interval] = Double.isNaN(node[interval]) ? lag : Math.max(node[interval], lag);
        }
    }

    /** The largest lag of a read at a node in each interval; NaN where there was no read. */
    double[] at(int node) {
        return largest[node];
    }

    /** A quantile over the nodes' lags in each interval: 0 is the best node, and 1 the worst. */
    double[] over(double part) {
        return IntStream.range(0, intervals.count()).mapToDouble(interval -> {
            double[] lags = Arrays.stream(largest).mapToDouble(node -> node[interval])
                    .filter(lag -> !Double.isNaN(lag)).sorted().toArray();
            return lags.length == 0 ? Double.NaN : lags[(int) Math.round(part * (lags.length - 1))];
        }).toArray();
    }

    /** The sum of all acknowledged adds. */
    long acknowledged() {
        return acknowledged;
    }
}
