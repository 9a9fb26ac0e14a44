package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/**
 * Explains final reads that can't be a sum of the adds: something was counted twice, was lost, or had not reached every
 * node yet. Stateless.
 */
final class WrongSums {
    private static final double NANOS = 1e9;
    /** Seconds after which nodes can be expected to agree. */
    private static final double LONG = 5;

    private WrongSums() {
    }

    /**
     * Returns the explanation, with a hint at the likely cause.
     *
     * @param reads all final reads that were answered
     * @param wrong those that can't be a sum; at least one
     */
    static String explain(History history, List<Integer> reads, List<Integer> wrong, AcceptableSums sums) {
        String some = wrong.size() + " of " + reads.size() + " final reads ";
        long most = wrong.stream().mapToLong(history::value).max().orElseThrow();
        long least = wrong.stream().mapToLong(history::value).min().orElseThrow();
        if (least < 0) {
            long below = wrong.stream().filter(row -> history.value(row) < 0).count();
            return below + " of " + reads.size() + " final reads " + (below == 1 ? "is" : "are")
                    + " below 0: a node answered " + figure(least) + ", but the counter starts at 0 and only grows.";
        } else if (most > sums.highest()) {
            return some + (wrong.size() == 1 ? "is" : "are") + " too high: the adds come to "
                    + figure(sums.highest()) + ", and a node answered " + figure(most)
                    + ". It counted something twice.";
        } else if (least >= sums.lowest()) {
            return some + "can't be a sum of the adds: a node answered " + figure(least) + ".";
        }
        String low = some + (wrong.size() == 1 ? "lacks" : "lack") + " acknowledged adds. ";
        double recovery = recovery(history, reads);
        LongSummaryStatistics values = reads.stream().mapToLong(history::value).summaryStatistics();
        if (values.getMin() < values.getMax() || stillGrew(history, wrong)) {
            return low + String.format(Locale.ROOT, "The nodes did not converge within %.1f s: they answered %,d to "
                    + "%,d, and the adds come to %,d. Each add has to reach every node. Under faults, messages may be "
                    + "lost for good, so nodes have to repeat them.", recovery, values.getMin(), values.getMax(),
                    sums.lowest()) + (recovery >= LONG ? "" : " If they are only slow, raise --recovery-time.");
        }
        String unless = recovery >= LONG ? "" : String.format(Locale.ROOT, ", unless nodes take longer than %.1f s to "
                + "agree (--recovery-time)", recovery);
        return low + "They were lost" + unless + ": every final read answered " + figure(least)
                + ", and the adds come to " + figure(sums.lowest()) + ".";
    }

    /** Whether a wrong final read is higher than an earlier read of its node that began after the last add. */
    private static boolean stillGrew(History history, List<Integer> wrong) {
        long lastAdd = 0;
        for (int row = 0; row < history.size(); row++) {
            if (history.operation(row) == Operation.ADD && history.outcome(row) == Outcome.OK) {
                lastAdd = Math.max(lastAdd, history.completed(row));
            }
        }
        for (int row = 0; row < history.size(); row++) {
            if (history.operation(row) == Operation.READ && history.outcome(row) == Outcome.OK
                    && history.invoked(row) > lastAdd) {
                int earlier = row;
                if (wrong.stream().anyMatch(last -> history.node(last) == history.node(earlier)
                        && history.value(last) > history.value(earlier))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The seconds between the last operation and the final reads. */
    private static double recovery(History history, List<Integer> reads) {
        long last = 0;
        for (int row = 0; row < history.size(); row++) {
            if (history.operation(row) != Operation.FINAL_READ && history.outcome(row) != Outcome.OPEN) {
                last = Math.max(last, history.completed(row));
            }
        }
        return Math.max(0, history.invoked(reads.get(0)) - last) / NANOS;
    }

    private static String figure(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }
}
