package gcounter.lab.comparison;

import gcounter.lab.stats.Holm;
import gcounter.lab.stats.Ratio;
import java.util.OptionalDouble;

/**
 * The standard by which a comparison is judged. Immutable.
 *
 * @param threshold by how many percent the cost may grow. Without one, any difference for the worse is too much
 * @param level     the largest p that is significant. It falls with the number of comparisons
 */
public record Standard(OptionalDouble threshold, double level) {
    /** For a single comparison without a threshold. */
    public static final Standard USUAL = new Standard(OptionalDouble.empty(), Holm.SIGNIFICANCE);

    private static final double PERCENT = 100;

    /** Returns the loss that an interval has to rule out: the threshold, or 5 if there is none. */
    public double toleranceInPercent() {
        return threshold.orElse(Ratio.MARGIN * PERCENT);
    }

    /** Returns the same loss as a fraction: 0.05 is 5 %. */
    private double tolerance() {
        return toleranceInPercent() / PERCENT;
    }

    /** Returns the largest ratio of the costs that is within the threshold. */
    double limit() {
        return 1 + tolerance();
    }

    /** Returns the distance within which two figures are equal. Equal figures never exceed the threshold. */
    double margin() {
        return Math.min(Ratio.MARGIN, tolerance());
    }
}
