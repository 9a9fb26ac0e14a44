package gcounter.lab.comparison;

import gcounter.lab.stats.Holm;
import java.util.List;
import java.util.function.Predicate;

/**
 * Holm's correction for a family of findings: the largest p that is significant. Immutable.
 *
 * <p>That level rises with each significant difference, so losses and wins each have their own. For example, among two
 * figures, a loss with p = 0.04 misses the level of 0.025. If the level were shared, speeding up the other figure would
 * raise it to 0.05, and the unchanged loss would fail the gate.
 */
record Correction(double forLosses, double forWins) {
    static Correction among(List<Finding> family) {
        List<Finding> tested = family.stream().filter(one -> !Double.isNaN(one.comparison().p())).toList();
        return new Correction(level(tested, Finding::leansToALoss), level(tested, one -> !one.leansToALoss()));
    }

    private static double level(List<Finding> tested, Predicate<Finding> isInDirection) {
        return Holm.level(tested.stream().mapToDouble(one -> isInDirection.test(one) ? one.comparison().p() : 1));
    }

    Finding apply(Finding finding) {
        return finding.atLevel(finding.leansToALoss() ? forLosses : forWins);
    }
}
