package gcounter.bench.experiment;

import com.google.common.math.Quantiles;
import gcounter.bench.stats.ForkValues;
import gcounter.bench.stats.PairedRounds;
import gcounter.bench.stats.Ratio;
import gcounter.bench.stats.StoppingRule;
import gcounter.bench.stats.Verdict;

/** One figure of a variant and of its reference, round by round. Immutable. */
public record Comparison(Quantity quantity, Phase phase, Side variant, Side reference) {
    /** Below this ratio, a sentence swaps the sides: "3,700 times" is easier to read than "0.00027 times". */
    private static final double TINY = 0.1;

    /** A variant's name, and its figure in each round. */
    public record Side(String name, ForkValues values) {
        /** An idle node may take no CPU time at all, and 0 has no ratio to another figure. */
        private boolean isZero() {
            return values.forks() > 1 && values.max() == 0;
        }

        private boolean isPositive() {
            return values.forks() > 1 && values.max() > 0;
        }
    }

    /** Returns the variant's figure divided by that of its reference. */
    public Ratio ratio() {
        return PairedRounds.ratio(reference.values.byRound(), variant.values.byRound());
    }

    /** Returns the factor by which the variant is better. Above 1 wins, for rates and times alike. */
    public Ratio gain() {
        Ratio ratio = ratio();
        if (hasOneZero()) {
            ratio = Ratio.withoutInterval(variant.values.mean() / reference.values.mean(), 0);
        }
        return quantity.moreIsBetter() ? ratio : ratio.inverse();
    }

    public Verdict verdict() {
        if (hasOneZero()) {
            return gain().value() > 1 ? Verdict.BETTER : Verdict.WORSE;
        }
        return Verdict.of(gain());
    }

    private boolean hasOneZero() {
        return (variant.isZero() && reference.isPositive()) || (reference.isZero() && variant.isPositive());
    }

    public String sentence() {
        if (variant.isZero() || reference.isZero()) {
            return "The " + quantity.name() + " of " + variant.name + " is " + variant.values + ", and that of "
                    + reference.name + " is " + reference.values + ".";
        }
        Ratio ratio = ratio();
        if (ratio.high() < TINY) {
            return new Sentence(ratio.inverse()).about(reference.name, variant.name, quantity, phase);
        }
        return new Sentence(ratio).about(variant.name, reference.name, quantity, phase);
    }

    /** Returns whether some round has the figure for both sides. */
    public boolean isMeasured() {
        return ratio().rounds() > 0;
    }

    /** Returns whether more rounds would not change the verdict. */
    public boolean isDecided(StoppingRule rule) {
        return rule.isDecided(reference.values.byRound(), variant.values.byRound());
    }

    double referenceMedian() {
        return Quantiles.median().compute(reference.values.points().stream().filter(value -> value > 0).toList());
    }
}
