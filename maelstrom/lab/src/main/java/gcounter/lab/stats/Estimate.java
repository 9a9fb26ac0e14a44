package gcounter.lab.stats;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.math3.distribution.TDistribution;

/**
 * A ratio, with the degrees of freedom of the t-distribution that gave its interval. Immutable.
 *
 * @param degreesOfFreedom meaningless if the interval is missing or has no width
 */
public record Estimate(Ratio ratio, double degreesOfFreedom) {
    private static final Map<Integer, Double> WHOLE_DEGREES = new ConcurrentHashMap<>();

    /** Remembers each t, because it takes long to work out, and few numbers of forks occur. */
    static double studentsT(int degreesOfFreedom) {
        return WHOLE_DEGREES.computeIfAbsent(degreesOfFreedom, whole -> studentsT((double) whole));
    }

    /** Returns Student's t: half the width of an interval, in standard errors. */
    static double studentsT(double degreesOfFreedom) {
        return new TDistribution(null, degreesOfFreedom).inverseCumulativeProbability((1 + Ratio.CONFIDENCE) / 2);
    }

    /** Returns the same estimate with an interval that holds a further value. */
    Estimate covering(double other) {
        Ratio wider = new Ratio(ratio.value(), Math.min(ratio.low(), other), Math.max(ratio.high(), other),
                ratio.rounds());
        return new Estimate(wider, degreesOfFreedom);
    }

    /** Returns this estimate if it has an interval, and otherwise one whose interval is its value. */
    public Estimate orExact() {
        return ratio.hasInterval() ? this : exact(ratio.value(), ratio.rounds());
    }

    static Estimate exact(double value, int rounds) {
        return new Estimate(new Ratio(value, value, value, rounds), 1);
    }

    /**
     * Returns the probability of so large a difference between equal sides. It follows from the interval, so a widened
     * interval raises it. It is given as 1 if the interval holds 1, and as NaN if there is none.
     */
    public double p() {
        if (!ratio.hasInterval()) {
            return Double.NaN;
        }
        if (ratio.holds(1)) {
            return 1;
        }
        double nearerEnd = ratio.value() > 1 ? ratio.low() : ratio.high();
        if (nearerEnd == ratio.value()) {
            return 0;
        }
        double errors = Math.abs(Math.log(ratio.value()) / Math.log(ratio.value() / nearerEnd));
        return 2 * new TDistribution(null, degreesOfFreedom)
                .cumulativeProbability(-errors * studentsT(degreesOfFreedom));
    }
}
