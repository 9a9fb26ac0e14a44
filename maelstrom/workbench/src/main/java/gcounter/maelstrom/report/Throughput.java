package gcounter.maelstrom.report;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Outcome;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Counts operations per interval, for the charts of throughput and availability. */
final class Throughput {
    private final Intervals intervals;
    private final long[][] ended;
    private final long[] due;
    private final long[] succeeded;

    Throughput(Intervals intervals) {
        this.intervals = intervals;
        ended = new long[Outcome.values().length][intervals.count()];
        due = new long[intervals.count()];
        succeeded = new long[intervals.count()];
    }

    /** Counts an operation, which must not be a final read. */
    void add(History history, int row) {
        Outcome outcome = history.outcome(row);
        int interval = intervals.of(history.intended(row));
        due[interval]++;
        if (outcome == Outcome.OK) {
            succeeded[interval]++;
        }
        if (outcome != Outcome.OPEN) {
            ended[outcome.ordinal()][intervals.of(history.completed(row))]++;
        }
    }

    /** Operations per second that ended with this outcome. */
    double[] rates(Outcome outcome) {
        return Arrays.stream(ended[outcome.ordinal()]).mapToDouble(count -> count / intervals.seconds()).toArray();
    }

    boolean any(Outcome outcome) {
        return Arrays.stream(ended[outcome.ordinal()]).anyMatch(count -> count > 0);
    }

    /** The percentage of each interval's due operations that succeeded; NaN where none was due. */
    double[] availability() {
        return IntStream.range(0, due.length)
                .mapToDouble(i -> due[i] == 0 ? Double.NaN : 100.0 * succeeded[i] / due[i]).toArray();
    }
}
