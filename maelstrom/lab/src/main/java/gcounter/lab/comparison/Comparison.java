package gcounter.lab.comparison;

import com.google.common.math.Quantiles;
import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.Estimate;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Outliers;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.Samples;
import java.util.List;
import java.util.stream.Stream;

/** One figure of a variant and of its reference: round by round, or as two runs if they share no round. Immutable. */
public record Comparison(Quantity quantity, Phase phase, Side variant, Side reference, Standard standard) {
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

    public Comparison(Quantity quantity, Phase phase, Side variant, Side reference) {
        this(quantity, phase, variant, reference, Standard.USUAL);
    }

    public Comparison judgedBy(Standard other) {
        return new Comparison(quantity, phase, variant, reference, other);
    }

    public Comparison in(Phase other) {
        return new Comparison(quantity, other, variant, reference, standard);
    }

    /** Returns the same comparison with the direction that the user has chosen. */
    Comparison inDirection(boolean moreIsBetter) {
        boolean isTheSame = moreIsBetter == quantity.moreIsBetter();
        Quantity directed = isTheSame ? quantity : Quantity.of(quantity.name(), "has", moreIsBetter);
        return new Comparison(directed, phase, variant, reference, standard);
    }

    /** Returns the forks that are compared. */
    public Samples samples() {
        return Samples.of(variant.values, reference.values);
    }

    /** Returns the variant's figure divided by that of its reference. */
    public Ratio ratio() {
        return samples().estimate().ratio();
    }

    /** Returns the probability of so large a difference between equal sides; NaN without an interval. */
    public double p() {
        return isBelowResolution() ? 1 : estimateWithZeros().p();
    }

    /** Rounds in which a side is 0 have no ratio, but Welch's test handles a side that is always 0. */
    private Estimate estimateWithZeros() {
        Samples samples = samples();
        boolean hasZero = variant.isZero() || reference.isZero();
        return hasZero ? new Samples(samples.variant(), samples.reference(), false).estimate() : samples.estimate();
    }

    /** Returns the factor by which the variant is better. Above 1 wins, for rates and times alike. */
    public Ratio gain() {
        Ratio ratio = ratio();
        if (hasOneZero()) {
            ratio = Ratio.withoutInterval(variant.values.mean() / reference.values.mean(), 0);
        }
        return asGain(ratio);
    }

    private Ratio asGain(Ratio ratio) {
        return quantity.moreIsBetter() ? ratio : ratio.inverse();
    }

    /** Returns whether the variant is better, equal or worse. */
    public RatioVerdict verdict() {
        if (isBelowResolution()) {
            return RatioVerdict.EQUAL;
        }
        if (hasOneZero() && !samples().isOneTickApart()) {
            return gain().value() > 1 ? RatioVerdict.BETTER : RatioVerdict.WORSE;
        }
        return RatioVerdict.of(direction(gain()));
    }

    /** Among many comparisons, an interval can miss 1 and still not show a difference. */
    private Ratio.Direction direction(Ratio ratio) {
        if (p() <= standard.level()) {
            return ratio.direction(standard.margin());
        }
        return ratio.isWithin(standard.margin()) ? Ratio.Direction.EQUAL : Ratio.Direction.UNDECIDED;
    }

    /**
     * Returns whether the variant is too slow. It is not slower if its interval rules out a slowdown beyond the
     * threshold, however wide it is.
     */
    public RatioVerdict againstThreshold() {
        if (isBelowResolution()) {
            return RatioVerdict.NOT_SLOWER;
        }
        Ratio ratio = estimateWithZeros().ratio();
        boolean isLarge = ratio.value() < standard.lowest() || ratio.value() > standard.highest();
        boolean differs = standard.threshold().isPresent() ? p() <= standard.level() && isLarge
                : verdict().isWin() || verdict().isLoss();
        if (differs) {
            return asGain(ratio).value() < 1 ? RatioVerdict.SLOWER : RatioVerdict.FASTER;
        }
        boolean rulesOutALoss = quantity.moreIsBetter() ? ratio.low() >= standard.lowest()
                : ratio.high() <= standard.highest();
        return rulesOutALoss ? RatioVerdict.NOT_SLOWER : RatioVerdict.UNDECIDED;
    }

    /** Returns the variant's mean less that of its reference. */
    public double growth() {
        Samples samples = samples();
        return samples.variant().mean() - samples.reference().mean();
    }

    /** Returns whether the sides differ by less than the quantity can resolve, so that their ratio means nothing. */
    public boolean isBelowResolution() {
        boolean hasForks = variant.values.forks() > 1 && reference.values.forks() > 1;
        return quantity.resolution() > 0 && hasForks && Math.abs(growth()) < quantity.resolution();
    }

    /** Returns whether it has no verdict because the sides are one tick of the timer apart. */
    public boolean isBelowTheTimer() {
        return samples().isOneTickApart() && verdict() == RatioVerdict.UNDECIDED;
    }

    private boolean hasOneZero() {
        return (variant.isZero() && reference.isPositive()) || (reference.isZero() && variant.isPositive());
    }

    /** Returns the verdict in words, with the ratio and its interval. */
    public String sentence() {
        if (variant.isZero() || reference.isZero()) {
            return "The " + quantity.name() + " of " + variant.name + " is " + variant.values + ", and that of "
                    + reference.name + " is " + reference.values + ".";
        }
        if (isBelowTheTimer()) {
            return "Can't tell: the " + quantity.name() + " of " + variant.name + " and of " + reference.name
                    + " are one tick of the timer apart.";
        }
        Ratio ratio = ratio();
        return ratio.high() < TINY ? sentence(ratio.inverse(), reference, variant)
                : sentence(ratio, variant, reference);
    }

    private String sentence(Ratio ratio, Side subject, Side object) {
        return new Sentence(ratio, direction(ratio), standard.margin())
                .about(subject.name, object.name, quantity, phase);
    }

    /** Returns a sentence for rounds or forks that are far off, all in the same direction. */
    public List<String> outliers() {
        Samples samples = samples();
        if (samples.isPaired()) {
            String subject = "the ratio of " + variant.name + " to " + reference.name;
            return Sentence.about(Outliers.of(samples.ratios()), "round", subject).stream().toList();
        }
        return Stream.of(reference, variant).flatMap(side -> Sentence.about(Outliers.of(side.values.byRound()), "fork",
                "the " + quantity.name() + " of " + side.name).stream()).toList();
    }

    /** Returns whether both sides have values, though they may be 0. */
    public boolean hasBothSides() {
        return variant.values.forks() > 0 && reference.values.forks() > 0;
    }

    /** Returns whether the sides have a ratio. */
    public boolean isMeasured() {
        return ratio().rounds() > 0;
    }

    public double referenceMedian() {
        return Quantiles.median().compute(reference.values.points().stream().filter(value -> value > 0).toList());
    }
}
