package gcounter.lab.comparison;

import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.StoppingRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Says how to get the verdicts that are still open. Stateless. */
final class Advice {
    private static final int MAX_FURTHER_ROUNDS = 50;
    /** With fewer forks, a single extreme one widens both ends of an interval, and can hide a loss. */
    private static final int ROBUST_FORKS = 5;

    private Advice() {}

    /** Returns one sentence for all findings; empty if more forks would help none. */
    static Optional<String> on(List<Finding> findings) {
        List<Comparison> open = findings.stream().filter(Advice::isOpen).map(Finding::comparison).toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        boolean haveIntervals = open.stream().allMatch(one -> one.ratio().hasInterval());
        String hint = haveIntervals ? "" : " One gives no interval.";
        return Optional.of("Where there is no verdict, " + remedy(open) + "." + hint);
    }

    private static boolean isOpen(Finding finding) {
        Comparison comparison = finding.comparison();
        boolean isAskedFor = finding.counts() || (finding.pair().isOfVariants() && comparison.phase().isPart());
        return isAskedFor && comparison.shownVerdict() == RatioVerdict.UNDECIDED && comparison.gainsFromForks();
    }

    private static String remedy(List<Comparison> open) {
        if (!open.stream().allMatch(one -> one.samples().isPaired())) {
            boolean hasFew = open.stream().anyMatch(one -> one.ratio().rounds() < ROBUST_FORKS);
            return "measure both sides with " + (hasFew ? "at least five" : "more") + " forks (-f)";
        }
        if (open.stream().anyMatch(one -> one.ratio().rounds() < StoppingRule.RELIABLE_ROUNDS)) {
            return "run at least " + StoppingRule.RELIABLE_ROUNDS + " rounds";
        }
        if (open.stream().anyMatch(one -> isDecidedAfter(one, 0))) {
            return "run more rounds";
        }
        return IntStream.rangeClosed(2, MAX_FURTHER_ROUNDS)
                .filter(more -> open.stream().allMatch(one -> isDecidedAfter(one, more)))
                .mapToObj(more -> "run about " + more + " more rounds, or use a quieter machine")
                .findFirst().orElse("run many more rounds, or use a quieter machine");
    }

    private static boolean isDecidedAfter(Comparison comparison, int more) {
        return comparison.ratio().after(more).direction(comparison.standard().margin()) != Ratio.Direction.UNDECIDED;
    }
}
