package gcounter.maelstrom.check;

import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that every final read equals the sum of all acknowledged adds plus some of the adds in doubt. This is
 * Maelstrom's own check.
 *
 * <p>A lost or doubled add goes unnoticed if adds in doubt happen to make up for it. That is likely with Maelstrom's
 * small deltas, and unlikely with large ones.
 *
 * @param isStrict whether an add that failed must not count, and a test needs a successful add and a successful final
 *                 read to be valid; Maelstrom demands neither
 */
record CounterCheck(List<String> nodes, boolean isStrict) {
    private static final int MOST_SHOWN = 100;

    WorkloadResult check(History history) {
        Map<Long, Integer> uncertain = new HashMap<>();
        List<Integer> reads = new ArrayList<>();
        long added = 0;
        long adds = 0;
        AcceptableSums sums;
        try {
            for (int row = 0; row < history.size(); row++) {
                Operation operation = history.operation(row);
                Outcome outcome = history.outcome(row);
                if (operation == Operation.FINAL_READ && outcome == Outcome.OK) {
                    reads.add(row);
                } else if (operation == Operation.ADD && outcome == Outcome.OK) {
                    added = Math.addExact(added, history.value(row));
                    adds++;
                } else if (operation == Operation.ADD && (outcome != Outcome.FAIL || !isStrict)) {
                    uncertain.merge(history.value(row), 1, Integer::sum);
                }
            }
            sums = new AcceptableSums(added, uncertain);
        } catch (ArithmeticException _) {
            return WorkloadResult.unknown("The sum of the adds leaves the range of 64 bits.");
        }
        return checkReads(history, reads, adds, sums);
    }

    private WorkloadResult checkReads(History history, List<Integer> reads, long adds, AcceptableSums sums) {
        List<Integer> wrong = reads.stream()
                .filter(row -> sums.contains(history.value(row)) == SubsetSums.Answer.NO).toList();
        CheckResult verdict = judge(history, reads, wrong, adds, sums);
        String agreement = wrong.isEmpty() ? agreement(reads.size(), failedFinalReads(history), adds) : null;
        List<Long> values = reads.stream().map(history::value).toList();
        WorkloadResult.Sums span = new WorkloadResult.Sums(sums.lowest(), sums.highest());
        List<WorkloadResult.WrongFinalRead> errors = wrong.stream().map(row -> wrongRead(history, row)).toList();
        return new WorkloadResult(verdict.valid(), verdict.reason(), agreement, values, sums.first(MOST_SHOWN), span,
                (long) sums.count(), sums.isExact(), errors, sums.inDoubt(), sums.chanceToHide(), Map.of());
    }

    private WorkloadResult.WrongFinalRead wrongRead(History history, int row) {
        return new WorkloadResult.WrongFinalRead(nodes.get(history.node(row)), "c" + history.client(row),
                history.value(row), row);
    }

    private CheckResult judge(History history, List<Integer> reads, List<Integer> wrong, long adds,
                              AcceptableSums sums) {
        if (!wrong.isEmpty()) {
            String reason = WrongSums.describe(history, nodes, reads, wrong, sums);
            int failed = failedFinalReads(history);
            if (failed > 0) {
                reason += " " + Text.count(failed, "more final read") + " failed or timed out.";
            }
            return CheckResult.of(Verdict.INVALID, reason);
        }
        if (reads.isEmpty() && isStrict) {
            return CheckResult.of(Verdict.UNKNOWN, "No final read succeeded: the counter is unknown.");
        }
        if (adds == 0 && isStrict) {
            return CheckResult.of(Verdict.UNKNOWN, "No add succeeded, so there was nothing to count.");
        }
        if (reads.stream().anyMatch(row -> sums.contains(history.value(row)) == SubsetSums.Answer.UNKNOWN)) {
            return CheckResult.of(Verdict.UNKNOWN, "Too many adds are in doubt to say which sums are possible.");
        }
        return CheckResult.of(Verdict.VALID, null);
    }

    /** The final reads are the last rows. */
    private static int failedFinalReads(History history) {
        int failed = 0;
        for (int row = history.size() - 1; row >= 0 && history.operation(row) == Operation.FINAL_READ; row--) {
            if (history.outcome(row) != Outcome.OK) {
                failed++;
            }
        }
        return failed;
    }

    private static String agreement(int answered, int failed, long adds) {
        String verb = answered == 1 ? " agrees with " : " agree with ";
        String predicate = verb + adds + (adds == 1 ? " acknowledged add." : " acknowledged adds.");
        if (failed == 0) {
            return Text.count(answered, "final read") + predicate;
        }
        if (answered == 0) {
            return "No final read succeeded, so Maelstrom's check had nothing to reject.";
        }
        return answered + " of " + (answered + failed) + " final reads" + predicate + " The other " + failed
                + " failed or timed out.";
    }
}
