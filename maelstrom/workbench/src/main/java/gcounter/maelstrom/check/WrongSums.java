package gcounter.maelstrom.check;

import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Describes final reads that can't be a sum of the adds. It states facts, and does not guess a cause. Stateless. */
final class WrongSums {
    private static final double NANOS = 1e9;
    /** Seconds after which nodes can be expected to agree. */
    private static final double LONG = 5;

    private WrongSums() {
    }

    /**
     * Counts the wrong reads, and describes the first.
     *
     * @param reads all final reads that were answered
     * @param wrong those that can't be a sum; at least one
     */
    static String describe(History history, List<String> nodes, List<Integer> reads, List<Integer> wrong,
                           AcceptableSums sums) {
        int first = wrong.getFirst();
        long value = history.value(first);
        String verb = wrong.size() == 1 ? " is" : " are";
        String read = wrong.size() + " of " + Text.count(reads.size(), "final read") + verb + " wrong. Read " + first
                + " at " + nodes.get(history.node(first)) + " answered " + Text.figure(value);
        if (value < 0) {
            return read + ", but the counter starts at 0 and only grows.";
        } else if (value > sums.highest()) {
            return read + ", but the adds come to only " + Text.figure(sums.highest())
                    + without(failedAdds(history)) + ".";
        } else if (value >= sums.lowest()) {
            return read + ", which can't be a sum of the acknowledged adds and some of those in doubt.";
        }
        String low = read + ", but the acknowledged adds come to " + Text.figure(sums.lowest()) + ".";
        double recovery = recovery(history, reads);
        if (recovery >= LONG || nodes.size() == 1) {
            return low;
        }
        return low + String.format(Locale.ROOT, " The nodes had %.1f s to agree (--recovery-time).", recovery);
    }

    /** The clause for an upper bound that leaves out some adds. Empty if there are none. */
    static String without(long failedAdds) {
        return failedAdds == 0 ? "" : ", without " + Text.count(failedAdds, "add") + " that got a definite error";
    }

    private static long failedAdds(History history) {
        return IntStream.range(0, history.size())
                .filter(row -> history.operation(row) == Operation.ADD && history.outcome(row) == Outcome.FAIL).count();
    }

    /** The seconds between the last operation and the final reads. */
    private static double recovery(History history, List<Integer> reads) {
        long last = 0;
        for (int row = 0; row < history.size(); row++) {
            if (history.operation(row) != Operation.FINAL_READ && history.outcome(row) != Outcome.OPEN) {
                last = Math.max(last, history.completed(row));
            }
        }
        return Math.max(0, history.invoked(reads.getFirst()) - last) / NANOS;
    }
}
