package gcounter.lab.stats;

import com.google.common.math.Stats;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The mean of a sample, with what a t-test needs to know about it. Immutable.
 *
 * @param variance the square of its standard error
 */
record Mean(double value, double variance, double degreesOfFreedom) {
    private static final double CONFIDENCE = 0.95;
    /** Student's t takes long to work out, and few whole degrees of freedom occur. */
    private static final Map<Double, Double> T_BY_DEGREES = new ConcurrentHashMap<>();

    static Mean of(double[] values) {
        return of(values, values.length - 1);
    }

    static Mean of(double[] values, int degreesOfFreedom) {
        Stats sample = Stats.of(values);
        return new Mean(sample.mean(), sample.sampleVariance() / values.length, degreesOfFreedom);
    }

    /** Subtracts the mean of an independent sample. The degrees of freedom are Welch's and Satterthwaite's. */
    Mean minus(Mean other) {
        double sum = variance + other.variance;
        double weights = variance * variance / degreesOfFreedom
                + other.variance * other.variance / other.degreesOfFreedom;
        return new Mean(value - other.value, sum, sum == 0 ? 1 : sum * sum / weights);
    }

    /** Returns half the width of the 95 % confidence interval. */
    double error() {
        return studentsT() * Math.sqrt(variance);
    }

    /** Returns the same in standard errors. */
    double studentsT() {
        boolean isWhole = degreesOfFreedom == Math.rint(degreesOfFreedom);
        return isWhole ? T_BY_DEGREES.computeIfAbsent(degreesOfFreedom, _ -> quantile()) : quantile();
    }

    private double quantile() {
        return TDistribution.of(degreesOfFreedom).inverseCumulativeProbability((1 + CONFIDENCE) / 2);
    }

    /** Returns the probability that the mean is off by more than this multiple of its {@link #error}. */
    double probabilityBeyond(double errors) {
        return 2 * TDistribution.of(degreesOfFreedom).cumulativeProbability(-errors * studentsT());
    }
}
