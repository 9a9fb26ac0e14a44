package gcounter.lab.comparison;

import gcounter.lab.stats.Holm;
import gcounter.lab.stats.Ratio;
import java.util.OptionalDouble;

/**
 * The standard by which a comparison is judged. Immutable.
 *
 * @param threshold the largest acceptable slowdown, in percent; without one, any difference for the worse is too much
 * @param level     the largest p that is significant. It falls with the number of comparisons
 */
public record Standard(OptionalDouble threshold, double level) {
    /** For a single comparison without a threshold. */
    public static final Standard USUAL = new Standard(OptionalDouble.empty(), Holm.SIGNIFICANCE);

    private static final double PERCENT = 100;

    /** Returns the slowdown that an interval has to rule out: 0.05 is 5 %. */
    public double tolerance() {
        return threshold.isPresent() ? threshold.getAsDouble() / PERCENT : Ratio.MARGIN;
    }

    /** Returns the distance within which two figures are equal. Equal figures never exceed the threshold. */
    double margin() {
        return Math.min(Ratio.MARGIN, tolerance());
    }
}
