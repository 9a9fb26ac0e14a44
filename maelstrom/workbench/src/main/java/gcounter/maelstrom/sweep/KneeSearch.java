package gcounter.maelstrom.sweep;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.DoubleStream;

/**
 * Searches for the highest rate that a cluster carries. It doubles or halves the rate until the knee lies between two
 * rates, and bisects that gap. Then it repeats the tests at both ends, so that no single test decides. If they
 * disagree, it repeats those further out, until it has confirmed both ends of the {@link KneeInterval}. The next rate
 * depends only on the results so far. Immutable.
 *
 * @param start       the first rate to try
 * @param most        the highest
 * @param mostP99     how long 99 % of the operations may take, in milliseconds
 * @param repetitions how often both ends of the gap are tried in the end
 */
record KneeSearch(double start, double most, double mostP99, int repetitions) {
    /** The bisection ends when the ends of the gap differ by this factor. */
    private static final double NEAR = 1.06;
    private static final double LEAST_RATE = 1;
    private static final MathContext DIGITS = new MathContext(3);

    /**
     * Returns the rate to try next, or NaN when the search is over.
     *
     * @param tried the finished tests, by rate
     */
    double next(SortedMap<Double, List<TestFigures>> tried) {
        List<RateStep> steps = tried.entrySet().stream().map(one -> new RateStep(one.getKey(), one.getValue()))
                .toList();
        int knee = Knee.of(steps, mostP99);
        if (steps.isEmpty()) {
            return start;
        } else if (knee == steps.size() - 1) {
            double low = steps.get(knee).rate();
            return low >= most ? again(tried, low) : Math.min(most, 2 * low);
        }
        double high = steps.get(knee + 1).rate();
        if (knee == Knee.NONE) {
            return high <= LEAST_RATE ? again(tried, high) : Math.max(LEAST_RATE, rounded(high / 2));
        }
        double low = steps.get(knee).rate();
        double middle = rounded((low + high) / 2);
        if (high > NEAR * low && middle > low && middle < high) {
            return middle;
        }
        KneeInterval interval = new KneeInterval(steps, mostP99);
        return DoubleStream.of(low, high, interval.proven(), interval.low(), interval.high())
                .filter(rate -> !Double.isNaN(rate) && tried.get(rate).size() < repetitions)
                .findFirst().orElse(Double.NaN);
    }

    private double again(SortedMap<Double, List<TestFigures>> tried, double rate) {
        return tried.get(rate).size() < repetitions ? rate : Double.NaN;
    }

    private static double rounded(double rate) {
        return new BigDecimal(rate).round(DIGITS).doubleValue();
    }
}
