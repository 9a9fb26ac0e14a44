package gcounter.bench.stats;

import gcounter.maelstrom.plot.Numbers;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * The values of one figure, one for each fork. A fork without the figure counts as NaN, so that the n-th value always
 * belongs to the n-th round. Immutable.
 */
public final class ForkValues {
    /** Explains the mark of {@link #isWide()}. */
    public static final String FOOTNOTE = "† The forks differ by more than 1.5×. Rely on the ratio, not on the mean.";

    private static final double WIDE = 1.5;

    private final double[] values;

    public ForkValues(double... values) {
        this.values = values.clone();
    }

    /** Returns the values of exactly so many rounds: later ones are cut off, and missing ones are NaN. */
    public ForkValues resized(int rounds) {
        return new ForkValues(IntStream.range(0, rounds).mapToDouble(this::inRound).toArray());
    }

    public ForkValues followedBy(ForkValues later) {
        return new ForkValues(DoubleStream.concat(observations(), later.observations()).toArray());
    }

    public ForkValues map(DoubleUnaryOperator conversion) {
        return new ForkValues(observations().map(conversion).toArray());
    }

    /** Returns the value of a round, counted from 0, or NaN. */
    public double inRound(int round) {
        return round < values.length ? values[round] : Double.NaN;
    }

    public int rounds() {
        return values.length;
    }

    /** One value for each round; NaN where the fork has none. */
    public List<Double> byRound() {
        return observations().boxed().toList();
    }

    private DoubleStream observations() {
        return Arrays.stream(values);
    }

    private DoubleStream known() {
        return observations().filter(Double::isFinite);
    }

    /** The values without the gaps. */
    public List<Double> points() {
        return known().boxed().toList();
    }

    public double mean() {
        return known().average().orElse(Double.NaN);
    }

    /** Half of the mean's 95 % confidence interval, by Student's t; NaN with fewer than three forks. */
    public double error() {
        return new ListStatistics(known().toArray()).getMeanErrorAt(Ratio.CONFIDENCE);
    }

    /** The number of forks that have a value. */
    public int forks() {
        return (int) known().count();
    }

    double min() {
        return known().min().orElse(Double.NaN);
    }

    public double max() {
        return known().max().orElse(Double.NaN);
    }

    /** Whether the forks differ so much that their mean says little. */
    public boolean isWide() {
        return max() > WIDE * min();
    }

    Statistics logarithms() {
        return new ListStatistics(known().map(Math::log).toArray());
    }

    /** The range of the forks, such as {@code 55.7 to 106 †}. */
    @Override
    public String toString() {
        String min = Numbers.brief(min());
        String max = Numbers.brief(max());
        return min.equals(max) ? min : min + " to " + max + (isWide() ? " †" : "");
    }
}
