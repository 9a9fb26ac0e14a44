package gcounter.bench.report;

import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Numbers;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * The values of one figure, one for each fork. A fork without the figure counts as NaN, so that the n-th value always
 * belongs to the n-th round. Immutable.
 */
public final class ForkValues {
    static final double CONFIDENCE = 0.95;
    /** Explains the mark of {@link #isWide()}. */
    public static final String FOOTNOTE = "† The forks differ by more than 1.5×. Rely on the ratio, not on the mean.";

    private static final double WIDE = 1.5;

    private final double[] observations;

    public ForkValues(double... observations) {
        this.observations = observations.clone();
    }

    /** These values, padded to a number of rounds, and then those of later rounds. */
    ForkValues and(int rounds, ForkValues later) {
        DoubleStream padded = DoubleStream.concat(observations(), DoubleStream.generate(() -> Double.NaN));
        return new ForkValues(DoubleStream.concat(padded.limit(rounds), later.observations()).toArray());
    }

    ForkValues map(DoubleUnaryOperator conversion) {
        return new ForkValues(observations().map(conversion).toArray());
    }

    /** One value for each round; NaN where the fork has none. */
    public DoubleStream observations() {
        return Arrays.stream(observations);
    }

    private DoubleStream known() {
        return observations().filter(Double::isFinite);
    }

    /** The values without the gaps. */
    List<Double> points() {
        return known().boxed().toList();
    }

    public double mean() {
        return known().average().orElse(Double.NaN);
    }

    /** Half of the mean's 95 % confidence interval, by Student's t; NaN with fewer than three forks. */
    public double error() {
        return new ListStatistics(known().toArray()).getMeanErrorAt(CONFIDENCE);
    }

    /** The number of forks that have a value. */
    public int forks() {
        return (int) known().count();
    }

    double min() {
        return known().min().orElse(Double.NaN);
    }

    double max() {
        return known().max().orElse(Double.NaN);
    }

    /** Whether the forks differ so much that their mean says little. */
    boolean isWide() {
        return max() > WIDE * min();
    }

    /** The forks as points around their mean. */
    DotPlot.Row row(String label, String color) {
        return new DotPlot.Row(label, color, Double.NaN, mean(), Double.NaN, points(), Numbers.brief(mean()), "");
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
