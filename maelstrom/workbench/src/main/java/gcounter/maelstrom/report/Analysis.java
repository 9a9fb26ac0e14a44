package gcounter.maelstrom.report;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;

/** The time series behind a report's charts, without the final reads. Their size does not grow with the history. */
record Analysis(Intervals intervals, Throughput throughput, Latencies adds, Latencies reads, Lags lags) {
    /** @param length how long clients sent operations, in nanoseconds */
    static Analysis of(History history, int nodes, long length) {
        int operations = history.size();
        while (operations > 0 && history.operation(operations - 1) == Operation.FINAL_READ) {
            operations--;
        }
        Intervals intervals = Intervals.of(Math.max(length, end(history, operations)), operations);
        Throughput throughput = new Throughput(intervals);
        Latencies adds = new Latencies(intervals, operations);
        Latencies reads = new Latencies(intervals, operations);
        for (int row = 0; row < operations; row++) {
            throughput.add(history, row);
            (history.operation(row) == Operation.ADD ? adds : reads).add(history, row);
        }
        Lags lags = new Lags(history, intervals, nodes);
        history.replay(lags);
        return new Analysis(intervals, throughput, adds.finish(), reads.finish(), lags);
    }

    private static long end(History history, int operations) {
        long end = 0;
        for (int row = 0; row < operations; row++) {
            end = Math.max(end, history.outcome(row) == Outcome.OPEN ? history.invoked(row) : history.completed(row));
        }
        return end;
    }
}
