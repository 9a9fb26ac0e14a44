package gcounter.bench.stats;

import org.apache.commons.math3.distribution.TDistribution;
import org.openjdk.jmh.util.Statistics;

/**
 * Welch's test for the forks of two separate runs. It works on their logarithms, because the errors of rates and times
 * are proportional to their size. Immutable.
 *
 * @param ratio has no interval if a run has only one fork, or if only some of its forks are 0
 * @param p     the probability of so large a difference between equal runs; NaN without an interval
 */
public record Welch(Ratio ratio, double p) {
    /** The ratio of {@code one} to {@code other}. */
    public static Welch of(ForkValues one, ForkValues other) {
        double plain = one.mean() / other.mean();
        int forks = Math.min(one.forks(), other.forks());
        boolean several = forks > 1;
        if (several && one.max() == 0 && other.max() == 0) {
            return new Welch(new Ratio(1, 1, 1, forks), 1);
        }
        if (several && (one.max() == 0 && other.min() > 0 || other.max() == 0 && one.min() > 0)) {
            return new Welch(new Ratio(plain, plain, plain, forks), 0);
        }
        if (!several || one.min() <= 0 || other.min() <= 0) {
            return new Welch(Ratio.withoutInterval(plain, forks), Double.NaN);
        }
        Statistics a = one.logarithms();
        Statistics b = other.logarithms();
        double difference = a.getMean() - b.getMean();
        double va = a.getVariance() / a.getN();
        double vb = b.getVariance() / b.getN();
        double error = Math.sqrt(va + vb);
        if (error == 0) {
            return new Welch(Ratio.around(difference, 0, forks), difference == 0 ? 1 : 0);
        }
        // Welch and Satterthwaite's degrees of freedom.
        double freedom = (va + vb) * (va + vb) / (va * va / (a.getN() - 1) + vb * vb / (b.getN() - 1));
        TDistribution t = new TDistribution(freedom);
        double half = t.inverseCumulativeProbability((1 + Ratio.CONFIDENCE) / 2) * error;
        double p = 2 * t.cumulativeProbability(-Math.abs(difference) / error);
        return new Welch(Ratio.around(difference, half, forks), p);
    }
}
