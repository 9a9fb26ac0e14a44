package gcounter.lab.stats;

import java.util.stream.DoubleStream;

/** Holm's correction: of many comparisons between equals, at most 5 % of all sets show any difference. Stateless. */
public final class Holm {
    /** The significance level of a single comparison. */
    public static final double SIGNIFICANCE = 0.05;

    private Holm() {}

    /**
     * Returns the largest p that is significant among these. The smallest is held against 5 % divided by their number,
     * the next against 5 % divided by the number of the rest, and so on until one fails.
     */
    public static double level(DoubleStream probabilities) {
        double[] ascending = probabilities.sorted().toArray();
        for (int i = 0; i < ascending.length; i++) {
            double level = SIGNIFICANCE / (ascending.length - i);
            if (ascending[i] > level) {
                return level;
            }
        }
        return SIGNIFICANCE;
    }
}
