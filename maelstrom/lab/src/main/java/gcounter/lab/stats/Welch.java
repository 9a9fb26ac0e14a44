package gcounter.lab.stats;

import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Welch's test for the forks of two separate runs. It works on their logarithms, because the errors of rates and times
 * are proportional to their size. A count may be 0, which has no logarithm: then it works on the values themselves. The
 * interval always holds the ratio of the plain means. Stateless.
 */
public final class Welch {
    private Welch() {}

    /** The mean of one side's forks, with the square of its standard error. */
    private record Mean(double value, double variance, int forks) {
        static Mean of(ForkValues values, ToDoubleFunction<Double> scale) {
            double[] forks = values.points().stream().mapToDouble(scale).toArray();
            return new Mean(StatUtils.mean(forks), StatUtils.variance(forks) / forks.length, forks.length);
        }

        double weight() {
            return variance * variance / (forks - 1);
        }
    }

    /** Returns the ratio of {@code one} to {@code other}. It has no interval if a side has one fork, or is negative. */
    public static Estimate of(ForkValues one, ForkValues other) {
        double plain = one.mean() == other.mean() ? 1 : one.mean() / other.mean(); // 0 equals 0
        int forks = Math.min(one.forks(), other.forks());
        double least = Math.min(one.min(), other.min());
        if (forks < 2 || least < 0) {
            return new Estimate(Ratio.withoutInterval(plain, forks), Double.NaN);
        }
        boolean areBothZero = one.max() == 0 && other.max() == 0;
        if (areBothZero || isAlwaysZeroBeside(one, other) || isAlwaysZeroBeside(other, one)) {
            return Estimate.exact(plain, forks);
        }
        if (least == 0) {
            return ofValues(Mean.of(one, value -> value), Mean.of(other, value -> value), plain, forks);
        }
        Mean a = Mean.of(one, Math::log);
        Mean b = Mean.of(other, Math::log);
        double freedom = degreesOfFreedom(a, b);
        double error = Estimate.studentsT(freedom) * Math.sqrt(a.variance + b.variance);
        return new Estimate(Ratio.around(a.value - b.value, error, forks), freedom).covering(plain);
    }

    /** If one side is always 0 and the other never is, they differ, however much the other scatters. */
    private static boolean isAlwaysZeroBeside(ForkValues side, ForkValues other) {
        return side.max() == 0 && other.min() > 0;
    }

    /**
     * Gives Fieller's interval (1954): each ratio r for which Welch's test can't tell a from r times b. Its ends solve
     * (a - r b)² = t² (var a + r² var b). It starts at 0 if a may be 0, and has no upper end if b may be 0.
     */
    private static Estimate ofValues(Mean a, Mean b, double plain, int forks) {
        double freedom = degreesOfFreedom(a, b);
        double t = Estimate.studentsT(freedom);
        double clearOfA = a.value * a.value - t * t * a.variance;
        double clearOfB = b.value * b.value - t * t * b.variance;
        double product = a.value * b.value;
        double root = product + Math.sqrt(product * product - clearOfA * clearOfB);
        double low = clearOfA > 0 ? clearOfA / root : 0;
        double high = clearOfB > 0 ? root / clearOfB : Double.POSITIVE_INFINITY;
        return new Estimate(new Ratio(plain, low, high, forks), freedom);
    }

    /** By Welch and Satterthwaite. Any number will do if no fork differs from the others. */
    private static double degreesOfFreedom(Mean a, Mean b) {
        double variance = a.variance + b.variance;
        return variance == 0 ? 1 : variance * variance / (a.weight() + b.weight());
    }
}
