package gcounter.lab.comparison;

import gcounter.lab.stats.Holm;
import gcounter.lab.stats.Ratio;
import java.util.OptionalDouble;

/**
 * The standard by which a comparison is judged. Immutable.
 *
 * @param threshold the largest acceptable loss, in percent of the reference's figure, as sentences state it. Without
 *                  one, any difference for the worse is too much
 * @param level     the largest p that is significant. It falls with the number of comparisons
 */
public record Standard(OptionalDouble threshold, double level) {
    /** For a single comparison without a threshold. */
    public static final Standard USUAL = new Standard(OptionalDouble.empty(), Holm.SIGNIFICANCE);

    private static final double PERCENT = 100;

    /** Returns the loss that an interval has to rule out: 0.05 is 5 %. */
    public double tolerance() {
        return threshold.isPresent() ? threshold.getAsDouble() / PERCENT : Ratio.MARGIN;
    }

    /** Returns the largest ratio that is within the threshold. */
    double highest() {
        return 1 + tolerance();
    }

    /** Returns the smallest one. No figure can fall by 100 %, so from there on the threshold is a factor. */
    double lowest() {
        return threshold.isPresent() && tolerance() < 1 ? 1 - tolerance() : 1 / highest();
    }

    /** Returns the distance within which two figures are equal. Equal figures never exceed the threshold. */
    double margin() {
        return Math.min(Ratio.MARGIN, tolerance());
    }
}
