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
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One figure of a variant and of its reference: round by round, or as two runs if they share no round. Immutable.
 *
 * <p>The {@link #ratio} is always the variant divided by the reference. The {@link #gain} is above 1 if the variant is
 * better, and the cost is its inverse. For example, twice the time and half the rate have the ratios 2 and 0.5, but
 * both have a gain of 0.5 and a cost of 2.
 *
 * <p>{@link #verdict} says whether the sides differ, and {@link #againstThreshold} whether the variant is too slow for
 * the gate. So a clear loss of 10 % is worse, but passes a threshold of 20 %.
 */
public final class Comparison {
    private final Quantity quantity;
    private final String unit;
    private final Phase phase;
    private final Side variant;
    private final Side reference;
    private final Standard standard;
    private final Estimate estimate;

    /** A variant's name, and its figure in each round. */
    public record Side(String name, ForkValues values, Flaw flaw) {}

    /** What keeps a side from some verdicts. */
    public enum Flaw {
        NONE,
        /** Some forks have failed, or have no finite value. The others can show a loss, but can't rule one out. */
        LACKS_FORKS,
        /** Its figure leaves out its worst results. So a verdict may go against this side, but not for it. */
        FLATTERED,
        /** The program gave wrong answers, so it gets no verdict. */
        NOT_VALID
    }

    public Comparison(Quantity quantity, String unit, Phase phase, Side variant, Side reference) {
        Samples samples = Samples.of(variant.values, reference.values);
        this.quantity = quantity;
        this.phase = phase;
        this.unit = unit;
        this.variant = variant;
        this.reference = reference;
        this.standard = Standard.USUAL;
        this.estimate = quantity.isExact() ? samples.estimateOfBytes() : samples.estimate();
    }

    private Comparison(Comparison other, Quantity quantity, Phase phase, Standard standard) {
        this.quantity = quantity;
        this.phase = phase;
        this.unit = other.unit;
        this.variant = other.variant;
        this.reference = other.reference;
        this.standard = standard;
        this.estimate = other.estimate;
    }

    public Comparison judgedBy(Standard other) {
        return new Comparison(this, quantity, phase, other);
    }

    /** @param level the largest p that is significant */
    public Comparison atLevel(double level) {
        return judgedBy(new Standard(standard.threshold(), level));
    }

    public Comparison in(Phase other) {
        return new Comparison(this, quantity, other, standard);
    }

    /** Returns the same comparison with the direction that the user has chosen. */
    Comparison inDirection(boolean moreIsBetter) {
        return new Comparison(this, new Quantity(quantity.name(), moreIsBetter), phase, standard);
    }

    public Quantity quantity() {
        return quantity;
    }

    /** Returns the quantity's name, with the part of a node's life that it covers. */
    public String noun() {
        return quantity.name() + phase.suffix();
    }

    /** Returns the unit of both sides, as JMH spells it. */
    public String unit() {
        return unit;
    }

    /** Names both sides, the variant first. */
    public String sides() {
        return variant.name + " against " + reference.name;
    }

    public Phase phase() {
        return phase;
    }

    public Side variant() {
        return variant;
    }

    public Side reference() {
        return reference;
    }

    public Standard standard() {
        return standard;
    }

    /** Returns the forks that are compared. */
    public Samples samples() {
        return Samples.of(variant.values, reference.values);
    }

    /**
     * Returns the variant's figure divided by that of its reference. One fork has no interval. The range of its
     * iterations can decide on allocation, but it says nothing about other forks.
     */
    public Ratio ratio() {
        Ratio ratio = estimate.ratio();
        return ratio.rounds() == 1 ? Ratio.withoutInterval(ratio.value(), 1) : ratio;
    }

    /** Returns the factor by which the variant is better. Above 1 wins, for rates and times alike. */
    public Ratio gain() {
        return gain(ratio());
    }

    private Ratio gain(Ratio ratio) {
        return quantity.moreIsBetter() ? ratio : ratio.inverse();
    }

    /** Returns the factor between the sides, from 1 on; 0 if they have no ratio. */
    public double size() {
        if (isBelowResolution()) {
            return 1;
        }
        double factor = gain().factor();
        return Double.isNaN(factor) ? 0 : factor;
    }

    /** Returns whether the sides differ by more than the threshold, be it by chance or not. */
    public boolean isLarge() {
        return size() > standard.limit();
    }

    /** Returns whether the whole interval is a loss beyond the threshold. Holm's correction may still leave it open. */
    public boolean isClearLoss() {
        Ratio gain = gain();
        boolean isLoss = gain.hasInterval() && gain.high() * standard.limit() < 1;
        return isLoss && !isBelowResolution() && invalidSide().isEmpty();
    }

    /**
     * Returns the variant's cost divided by that of its reference. The cost of a rate is the time per operation. Unlike
     * {@link #ratio}, it has an interval for the allocation of one fork: the range of its iterations.
     */
    public Ratio cost() {
        return cost(estimate.ratio());
    }

    private Ratio cost(Ratio ratio) {
        return quantity.moreIsBetter() ? ratio.inverse() : ratio;
    }

    /** Returns the probability of so large a difference between equal sides; NaN without an interval. */
    public double p() {
        return isBelowResolution() ? 1 : estimate.p();
    }

    /** Returns whether the variant is better, equal or worse. */
    public RatioVerdict verdict() {
        if (isBelowResolution()) {
            return unlessFlawed(RatioVerdict.EQUAL);
        }
        return unlessFlawed(RatioVerdict.of(direction(gain(estimate.ratio()))));
    }

    /** Returns the verdict that reports show: that against the threshold, if there is one. */
    public RatioVerdict shownVerdict() {
        return standard.threshold().isPresent() ? againstThreshold() : verdict();
    }

    /** Returns whether a rounded ratio lies on the same side as the exact one of each bound that decides. */
    public boolean isEvidentFrom(Ratio rounded) {
        Ratio exact = cost(ratio());
        Ratio shown = cost(rounded);
        double limit = standard.limit();
        boolean hasThreshold = standard.threshold().isPresent();
        if (!differs()) {
            return !hasThreshold || (shown.high() <= limit) == (exact.high() <= limit);
        }
        return shown.holds(1) == exact.holds(1) && (!hasThreshold || shown.factor() > limit);
    }

    /** Returns whether more forks can bring a verdict. They can't make up for a missing side or a flaw. */
    boolean gainsFromForks() {
        return ratio().rounds() > 0 && !hasFlaw();
    }

    private boolean hasFlaw() {
        return variant.flaw != Flaw.NONE || reference.flaw != Flaw.NONE;
    }

    /** Returns the name of a side that is not valid. */
    public Optional<String> invalidSide() {
        return Stream.of(variant, reference).filter(side -> side.flaw == Flaw.NOT_VALID).map(Side::name).findFirst();
    }

    /** Returns the name of a side whose figure leaves out its worst results. Of two, that is the one which leads. */
    public Optional<String> flatteredSide() {
        Stream<Side> leaderFirst = gain().value() < 1 ? Stream.of(reference, variant) : Stream.of(variant, reference);
        return leaderFirst.filter(side -> side.flaw == Flaw.FLATTERED).map(Side::name).findFirst();
    }

    private RatioVerdict unlessFlawed(RatioVerdict verdict) {
        boolean standsForVariant = variant.flaw == Flaw.NONE || verdict.isLoss();
        boolean standsForReference = switch (reference.flaw) {
            case NONE -> true;
            case FLATTERED -> verdict.isWin() || verdict == RatioVerdict.NOT_SLOWER;
            case LACKS_FORKS, NOT_VALID -> verdict.isLoss();
        };
        return standsForVariant && standsForReference && invalidSide().isEmpty() ? verdict : RatioVerdict.UNDECIDED;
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
     *
     * <p>Allocation can jump between a few levels with the compiler's choices. So its interval, which
     * {@link Samples#estimateOfBytes} defines, may never get narrow. Allocation therefore also passes if its ratio is
     * within the threshold, and if its mean, its lowest fork and its highest fork each exceed the reference's by no
     * more than the threshold.
     */
    public RatioVerdict againstThreshold() {
        if (differs()) {
            return unlessFlawed(cost().value() > 1 ? RatioVerdict.SLOWER : RatioVerdict.FASTER);
        }
        boolean rulesOutALoss = cost().high() <= standard.limit() || isAnyLossBelowResolution() || allocatesNoMore();
        return unlessFlawed(rulesOutALoss ? RatioVerdict.NOT_SLOWER : RatioVerdict.UNDECIDED);
    }

    private boolean differs() {
        if (standard.threshold().isEmpty()) {
            return verdict().isWin() || verdict().isLoss();
        }
        return p() <= standard.level() && agreedFactor() > standard.limit();
    }

    /** Returns the factor between the sides. For one fork, it is the largest on which all iterations agree. */
    private double agreedFactor() {
        Ratio cost = cost();
        return cost.rounds() == 1 ? Math.max(cost.low(), 1 / cost.high()) : cost.factor();
    }

    private boolean allocatesNoMore() {
        ForkValues own = variant.values;
        ForkValues theirs = reference.values;
        boolean isRatioTolerated = cost().value() <= standard.limit() || isBelowResolution();
        return quantity.isExact() && isRatioTolerated && isTolerated(own.min(), theirs.min())
                && isTolerated(own.mean(), theirs.mean()) && isTolerated(own.max(), theirs.max());
    }

    private boolean isTolerated(double own, double theirs) {
        return own <= Math.max(theirs * standard.limit(), theirs + resolution());
    }

    private boolean isAnyLossBelowResolution() {
        return hasResolution() && variant.values.max() - reference.values.min() <= resolution();
    }

    /** Returns whether the sides differ by no more than can be resolved, so that their ratio means nothing. */
    public boolean isBelowResolution() {
        return hasResolution() && Math.abs(growth()) <= resolution();
    }

    /** Without an interval, the resolution decides nothing either. */
    private boolean hasResolution() {
        return resolution() > 0 && estimate.ratio().hasInterval();
    }

    /** Returns the largest difference that does not count: a fraction of a byte, or one tick of the timer. */
    private double resolution() {
        return Math.max(quantity.resolution(), reference.values.tick());
    }

    /** Returns the variant's mean less that of its reference. */
    private double growth() {
        Samples samples = samples();
        return samples.variant().mean() - samples.reference().mean();
    }

    /** Returns a sentence for rounds or forks that are far off, all in the same direction. */
    public List<String> outliers() {
        Samples samples = samples();
        if (samples.isPaired()) {
            String subject = "the ratio of " + variant.name + " to " + reference.name;
            return Outliers.of(samples.ratios()).sentence("round", subject).stream().toList();
        }
        return Stream.of(reference, variant).flatMap(side -> Outliers.of(side.values.byRound())
                .sentence("fork", "the " + quantity.name() + " of " + side.name).stream()).toList();
    }

    /** Returns whether both sides have values, though they may be 0. */
    public boolean hasBothSides() {
        return variant.values.forks() > 0 && reference.values.forks() > 0;
    }

    /** Returns whether the sides have a ratio. An idle node may take no CPU time at all, and 0 has none. */
    public boolean isMeasured() {
        return ratio().rounds() > 0 && variant.values.max() > 0 && reference.values.max() > 0;
    }

    public double referenceMedian() {
        return Quantiles.median().compute(reference.values.points().stream().filter(value -> value > 0).toList());
    }
}
