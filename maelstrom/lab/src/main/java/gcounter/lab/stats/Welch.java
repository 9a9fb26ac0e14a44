package gcounter.lab.stats;

import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;

/**
 * Welch's test for the forks of two separate runs. It works on their logarithms, because the errors of rates and times
 * are proportional to their size. The interval always holds the ratio of the plain means. Stateless.
 */
public final class Welch {
    private Welch() {}

    /** Returns the ratio of {@code one} to {@code other}. It has no interval if a side has one fork, or some zeros. */
    public static Estimate of(ForkValues one, ForkValues other) {
        double plain = one.mean() / other.mean();
        int forks = Math.min(one.forks(), other.forks());
        boolean several = forks > 1;
        if (several && one.max() == 0 && other.max() == 0) {
            return new Estimate(new Ratio(1, 1, 1, forks), 1);
        }
        if (several && (one.max() == 0 && other.min() > 0 || other.max() == 0 && one.min() > 0)) {
            return new Estimate(new Ratio(plain, plain, plain, forks), 1);
        }
        if (!several || one.min() <= 0 || other.min() <= 0) {
            return new Estimate(Ratio.withoutInterval(plain, forks), Double.NaN);
        }
        DescriptiveStatistics a = one.logarithms();
        DescriptiveStatistics b = other.logarithms();
        double difference = a.getMean() - b.getMean();
        double va = a.getVariance() / a.getN();
        double vb = b.getVariance() / b.getN();
        double error = Math.sqrt(va + vb);
        if (error == 0) {
            return new Estimate(Ratio.around(difference, 0, forks), 1);
        }
        // Welch and Satterthwaite's degrees of freedom.
        double freedom = (va + vb) * (va + vb) / (va * va / (a.getN() - 1) + vb * vb / (b.getN() - 1));
        Ratio ratio = Ratio.around(difference, Estimate.studentsT(freedom) * error, forks);
        return new Estimate(ratio, freedom).covering(plain);
    }
}
