package gcounter.bench.jmh.results;

import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.comparison.Standard;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.Samples;
import java.util.Comparator;

/**
 * The comparison of one figure of a benchmark: between two variants, or between two runs. Immutable.
 *
 * @param key    the part of the key that both sides share
 * @param label  the benchmark and the figure, for people
 * @param figure as in {@link Score#figures()}
 * @param unit   that of both sides, as JMH spells it
 * @param counts whether its verdict enters the {@link OverallVerdict}
 */
public record Change(ResultKey key, String label, String figure, String unit, Comparison comparison, boolean counts) {
    /** Puts the largest change first, for better or for worse, and those without a ratio last. */
    public static final Comparator<Change> LARGEST_FIRST = Comparator.comparingDouble(change -> -change.size());

    public RatioVerdict verdict() {
        return comparison.againstThreshold();
    }

    /** Above 1 is better. */
    public Ratio gain() {
        return comparison.gain();
    }

    /** Returns the factor between the sides, from 1 on; 0 if they have no ratio. */
    public double size() {
        double factor = gain().factor();
        return Double.isNaN(factor) ? 0 : factor;
    }

    /** Returns whether the sides differ by more than the threshold, be it by chance or not. */
    public boolean isLarge() {
        boolean isTrifle = isAllocation() && Math.abs(growth()) < 1;
        return size() > 1 + comparison.standard().tolerance() && !isTrifle;
    }

    /** Returns the variant's mean less that of its reference. */
    public double growth() {
        Samples samples = comparison.samples();
        return samples.variant().mean() - samples.reference().mean();
    }

    public boolean isAllocation() {
        return figure.equals(Score.ALLOCATION);
    }

    Change judgedBy(Standard standard) {
        return new Change(key, label, figure, unit, comparison.judgedBy(standard), counts);
    }
}
