package gcounter.maelstrom.check;

import com.google.common.collect.ImmutableMap;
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
 */
final class CounterCheck {
    private static final int MOST_SHOWN = 100;

    private final List<String> nodes;
    private final boolean requiresEvidence;

    /**
     * @param requiresEvidence whether a test needs a successful add and a successful final read to be valid, unlike in
     *                         Maelstrom
     */
    CounterCheck(List<String> nodes, boolean requiresEvidence) {
        this.nodes = nodes;
        this.requiresEvidence = requiresEvidence;
    }

    CheckResult check(History history) {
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
                } else if (operation == Operation.ADD && outcome != Outcome.FAIL) {
                    uncertain.merge(history.value(row), 1, Integer::sum);
                }
            }
            sums = new AcceptableSums(added, uncertain);
        } catch (ArithmeticException e) {
            return new CheckResult(Verdict.UNKNOWN, "The sum of the adds leaves the range of 64 bits.",
                    Map.of());
        }
        return checkReads(history, reads, adds, sums);
    }

    private CheckResult checkReads(History history, List<Integer> reads, long adds, AcceptableSums sums) {
        List<Integer> wrong = reads.stream()
                .filter(row -> sums.contains(history.value(row)) == SubsetSums.Answer.NO).toList();
        List<?> errors = wrong.stream()
                .map(row -> ImmutableMap.of("node", nodes.get(history.node(row)), "client", "c" + history.client(row),
                        "value", history.value(row), "operation", row)).toList();
        Map<String, Object> details = ImmutableMap.of(
                "final-reads", reads.stream().map(history::value).toList(),
                "acceptable", sums.first(MOST_SHOWN),
                "acceptable-span", List.of(sums.lowest(), sums.highest()),
                "acceptable-count", sums.count(),
                "acceptable-exact", sums.isExact(),
                "errors", errors,
                "adds-in-doubt", sums.inDoubt(),
                "chance-to-hide", sums.chanceToHide());
        if (!errors.isEmpty()) {
            String reason = WrongSums.describe(history, nodes, reads, wrong, sums);
            int failed = failedFinalReads(history);
            if (failed > 0) {
                reason += " " + Text.count(failed, "more final read") + " failed or timed out.";
            }
            return new CheckResult(Verdict.INVALID, reason, details);
        }
        if (reads.isEmpty() && requiresEvidence) {
            return new CheckResult(Verdict.UNKNOWN, "No final read succeeded: the counter is unknown.", details);
        }
        if (adds == 0 && requiresEvidence) {
            return new CheckResult(Verdict.UNKNOWN, "No add succeeded, so there was nothing to count.", details);
        }
        if (reads.stream().anyMatch(row -> sums.contains(history.value(row)) == SubsetSums.Answer.UNKNOWN)) {
            return new CheckResult(Verdict.UNKNOWN, "Too many adds are in doubt to say which sums are possible.",
                    details);
        }
        return new CheckResult(Verdict.VALID, agreement(reads.size(), failedFinalReads(history), adds), details);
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
