package gcounter.lab.comparison;

import gcounter.lab.stats.Holm;
import java.util.List;
import java.util.function.Predicate;

/**
 * Holm's correction for a family of findings: the largest p that is significant. That level rises with each clear
 * difference. So losses and wins each have their own, or a win could make a loss fail. Immutable.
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
