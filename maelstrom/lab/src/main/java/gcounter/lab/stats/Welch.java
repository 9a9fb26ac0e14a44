package gcounter.lab.stats;

/**
 * Welch's test for the forks of two separate runs. It works on their {@link Winsorized} logarithms. A count may be 0,
 * which has no logarithm: then it works on the values themselves. Stateless.
 */
public final class Welch {
    private Welch() {}

    /** Returns the ratio of {@code one} to {@code other}. It has no interval if a side has one fork, or is negative. */
    public static Estimate of(ForkValues one, ForkValues other) {
        double plain = Ratio.divide(one.mean(), other.mean());
        int forks = Math.min(one.forks(), other.forks());
        double least = Math.min(one.min(), other.min());
        if (forks < 2 || least < 0) {
            return Estimate.withoutInterval(plain, forks);
        }
        boolean areBothZero = one.max() == 0 && other.max() == 0;
        if (areBothZero || isAlwaysZeroBeside(one, other) || isAlwaysZeroBeside(other, one)) {
            return Estimate.certain(new Ratio(plain, plain, plain, forks));
        }
        if (least == 0) {
            return ofValues(one.plainMean(), other.plainMean(), plain, forks);
        }
        return Winsorized.of(one.points()).dividedBy(Winsorized.of(other.points())).estimate(Mean::error, forks, plain);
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
        Mean difference = a.minus(b);
        double t = difference.studentsT();
        double clearOfA = a.value() * a.value() - t * t * a.variance();
        double clearOfB = b.value() * b.value() - t * t * b.variance();
        double product = a.value() * b.value();
        double root = product + Math.sqrt(product * product - clearOfA * clearOfB);
        double low = clearOfA > 0 ? clearOfA / root : 0;
        double high = clearOfB > 0 ? root / clearOfB : Double.POSITIVE_INFINITY;
        return Estimate.of(new Ratio(plain, low, high, forks), difference);
    }
}
