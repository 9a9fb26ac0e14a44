package gcounter.lab.comparison;

import gcounter.lab.measurement.Coordinates;
import gcounter.lab.stats.Holm;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import java.util.Comparator;
import java.util.function.Function;

/** The comparison of one figure of a pair, with the gate's verdict. Immutable. */
public final class Finding {
    /** Puts the largest change first, for better or for worse, and those without a ratio last. */
    public static final Comparator<Finding> LARGEST_FIRST =
            Comparator.comparingDouble(finding -> -finding.comparison.size());

    private final Pair pair;
    private final String figure;
    private final Comparison comparison;
    private final boolean counts;
    private final Ratio gain;
    private final RatioVerdict verdict;

    Finding(Pair pair, String figure, Comparison comparison, boolean counts) {
        this.pair = pair;
        this.figure = figure;
        this.comparison = comparison;
        this.counts = counts;
        this.gain = comparison.gain();
        this.verdict = comparison.againstThreshold();
    }

    /** @param level the largest p that is significant */
    Finding atLevel(double level) {
        return new Finding(pair, figure, comparison.atLevel(level), counts);
    }

    public Pair pair() {
        return pair;
    }

    public String figure() {
        return figure;
    }

    /** Names the case and the figure. */
    String label(Function<Coordinates, String> labels) {
        return (labels.apply(pair.inCase().coordinates()) + " " + pair.anySide().label(figure)).strip();
    }

    public String unit() {
        return comparison.unit();
    }

    public Comparison comparison() {
        return comparison;
    }

    /** Returns whether its verdict enters the {@link OverallVerdict}. */
    public boolean counts() {
        return counts;
    }

    /** Returns the factor by which the variant is better. */
    public Ratio gain() {
        return gain;
    }

    /** Returns whether the variant is slower, faster or not slower, or that the gate can't tell. */
    public RatioVerdict verdict() {
        return verdict;
    }

    /** Returns whether the verdict is a win or a loss. */
    public boolean differs() {
        return verdict.isWin() || verdict.isLoss();
    }

    /** Returns whether the variant came out worse, be it by chance or not. */
    boolean leansToALoss() {
        return gain.value() < 1;
    }

    public boolean isDecisive() {
        return pair.isDecisive(figure);
    }

    /** Returns whether the gate can't tell, but could with more forks. */
    public boolean needsForks() {
        return verdict == RatioVerdict.UNDECIDED && comparison.gainsFromForks();
    }

    /** Returns whether it only passes because of Holm's correction, though its whole interval is a large gain. */
    public boolean isHeldBackGain() {
        boolean isClearGain = gain.hasInterval() && gain.low() > comparison.standard().limit();
        return isClearGain && comparison.shownVerdict() == RatioVerdict.NOT_SLOWER
                && comparison.atLevel(Holm.SIGNIFICANCE).shownVerdict() == RatioVerdict.FASTER;
    }

    /** Returns whether it would have a verdict if it were the only comparison. */
    boolean isSignificantOnlyAlone() {
        return comparison.shownVerdict() == RatioVerdict.UNDECIDED
                && comparison.atLevel(Holm.SIGNIFICANCE).shownVerdict() != RatioVerdict.UNDECIDED;
    }
}
