package gcounter.bench.report;

import gcounter.bench.experiment.Conclusion;
import gcounter.bench.experiment.Quantity;
import gcounter.bench.stats.ForkValues;
import gcounter.bench.stats.Ratio;

/** A variant and its baseline in one figure. Their forks are compared round by round. Immutable. */
public record Pair(String variant, ForkValues variantForks, String baseline, ForkValues baselineForks,
        Quantity quantity) {
    private Ratio ratio() {
        return Ratio.of(baselineForks.observations().boxed().toList(), variantForks.pairedWith(baselineForks));
    }

    /** How much better the variant is than the baseline. */
    public Advantage advantage() {
        if (isZero(variantForks) == isZero(baselineForks)) {
            return Advantage.of(ratio(), quantity.moreIsBetter());
        }
        return isZero(variantForks) == quantity.moreIsBetter()
                ? new Advantage(Advantage.Kind.WORSE, 0, Double.NaN, Double.NaN)
                : new Advantage(Advantage.Kind.BETTER, Double.POSITIVE_INFINITY, Double.NaN, Double.NaN);
    }

    /** An idle node may take no CPU time at all, and 0 has no ratio to another figure. */
    private static boolean isZero(ForkValues forks) {
        return forks.max() == 0;
    }

    @SuppressWarnings("ArgumentSelectionDefectChecker") // the sides are swapped on purpose
    String sentence() {
        if (isZero(variantForks) || isZero(baselineForks)) {
            return "The " + quantity.name() + " of " + variant + " is " + variantForks + ", and that of " + baseline
                    + " is " + baselineForks + ".";
        }
        if (ratio().high() < 0.1) { // "3,700 times" is easier to read than "0.00027 times"
            return new Pair(baseline, baselineForks, variant, variantForks, quantity).sentence();
        }
        return Conclusion.of(ratio()).sentence(variant, baseline, quantity);
    }
}
