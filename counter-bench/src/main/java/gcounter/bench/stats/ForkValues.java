package gcounter.bench.stats;

import com.google.common.math.Quantiles;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Numbers;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

    private final List<Fork> forks;

    /**
     * The value of one fork.
     *
     * @param turns the value of each iteration, for nodes that take turns; else empty
     */
    public record Fork(double value, List<Double> turns) {
        static final Fork MISSING = new Fork(Double.NaN, List.of());

        private Fork map(DoubleUnaryOperator conversion) {
            return new Fork(conversion.applyAsDouble(value), turns.stream().map(conversion::applyAsDouble).toList());
        }

        private double pairedWith(Fork reference) {
            double[] logarithms = IntStream.range(0, Math.min(turns.size(), reference.turns.size()))
                    .mapToDouble(turn -> Math.log(turns.get(turn) / reference.turns.get(turn))).toArray();
            return logarithms.length == 0 || !Arrays.stream(logarithms).allMatch(Double::isFinite) ? value
                    : reference.value * Math.exp(Quantiles.median().compute(logarithms));
        }
    }

    public ForkValues(double... observations) {
        this(Arrays.stream(observations).mapToObj(value -> new Fork(value, List.of())));
    }

    public ForkValues(Stream<Fork> forks) {
        this.forks = forks.toList();
    }

    /** These values, padded to a number of rounds, and then those of later rounds. */
    public ForkValues and(int rounds, ForkValues later) {
        return new ForkValues(Stream.concat(IntStream.range(0, rounds).mapToObj(this::fork), later.forks.stream()));
    }

    public ForkValues map(DoubleUnaryOperator conversion) {
        return new ForkValues(forks.stream().map(fork -> fork.map(conversion)));
    }

    /**
     * Returns the values to compare with a reference's, round by round. For nodes that take turns, each is the
     * reference's value times the median ratio of neighbouring turns. A shared machine may switch between two speeds
     * every second: neighbouring turns mostly have the same one, but the medians of two nodes often don't.
     */
    public List<Double> pairedWith(ForkValues reference) {
        return IntStream.range(0, forks.size()).mapToObj(round -> fork(round).pairedWith(reference.fork(round)))
                .toList();
    }

    private Fork fork(int round) {
        return round < forks.size() ? forks.get(round) : Fork.MISSING;
    }

    /** One value for each round; NaN where the fork has none. */
    public DoubleStream observations() {
        return forks.stream().mapToDouble(Fork::value);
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
        return new ListStatistics(known().toArray()).getMeanErrorAt(CONFIDENCE);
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

    /** The forks as points around their mean. */
    public DotPlot.Row row(String label, String color) {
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
