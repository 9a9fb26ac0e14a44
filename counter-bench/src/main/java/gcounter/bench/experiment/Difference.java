package gcounter.bench.experiment;

import com.google.common.math.Quantiles;
import gcounter.bench.stats.Ratio;
import java.util.List;

/** One figure of a variant and of its reference, round by round. A round without the figure has NaN. Immutable. */
public record Difference(Quantity quantity, Phase phase, List<Double> reference, List<Double> variant) {
    public Ratio ratio() {
        return Ratio.of(reference, variant);
    }

    /** Returns whether some round has the figure for both sides. */
    public boolean isMeasured() {
        return ratio().rounds() > 0;
    }

    double referenceMedian() {
        return Quantiles.median().compute(reference.stream().filter(value -> value > 0).toList());
    }
}
