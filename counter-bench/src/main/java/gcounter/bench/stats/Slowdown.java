package gcounter.bench.stats;

import org.apache.commons.math3.distribution.TDistribution;
import org.openjdk.jmh.util.Statistics;

/**
 * The factor by which a benchmark got slower between two runs, with its 95 % confidence interval. It uses Welch's t on
 * the logarithms of the forks, because the errors of rates and times are proportional to their size. Immutable.
 *
 * @param low NaN, like {@code high} and {@code p}, if a run has only one fork, or if only some of its forks are 0
 * @param p   the probability of so large a difference between equal runs
 */
public record Slowdown(double value, double low, double high, double p) {
    /** The ratio of {@code one} to {@code other}. */
    public static Slowdown of(ForkValues one, ForkValues other) {
        double plain = one.mean() / other.mean();
        boolean several = one.forks() > 1 && other.forks() > 1;
        if (several && one.max() == 0 && other.max() == 0) {
            return new Slowdown(1, 1, 1, 1);
        }
        if (several && (one.max() == 0 && other.min() > 0 || other.max() == 0 && one.min() > 0)) {
            return new Slowdown(plain, plain, plain, 0);
        }
        if (!several || one.min() <= 0 || other.min() <= 0) {
            return new Slowdown(plain, Double.NaN, Double.NaN, Double.NaN);
        }
        Statistics a = one.logarithms();
        Statistics b = other.logarithms();
        double difference = a.getMean() - b.getMean();
        double value = Math.exp(difference);
        double va = a.getVariance() / a.getN();
        double vb = b.getVariance() / b.getN();
        double error = Math.sqrt(va + vb);
        if (error == 0) {
            return new Slowdown(value, value, value, difference == 0 ? 1 : 0);
        }
        // Welch and Satterthwaite's degrees of freedom.
        double freedom = (va + vb) * (va + vb) / (va * va / (a.getN() - 1) + vb * vb / (b.getN() - 1));
        TDistribution t = new TDistribution(freedom);
        double half = t.inverseCumulativeProbability((1 + ForkValues.CONFIDENCE) / 2) * error;
        return new Slowdown(value, Math.exp(difference - half), Math.exp(difference + half),
                2 * t.cumulativeProbability(-Math.abs(difference) / error));
    }
}
