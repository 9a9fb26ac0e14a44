package gcounter.lab.stats;

import com.google.common.primitives.Doubles;
import gcounter.lab.document.text.Numbers;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The values of one figure, one for each fork. A fork without the figure counts as NaN, so that the n-th value always
 * belongs to the n-th round. Each round has an id, and forks with the same id ran in turn. Immutable.
 */
public final class ForkValues {
    /** Explains the mark of {@link #isWide()}. */
    public static final String FOOTNOTE = "† The forks differ by more than 1.5×.";

    private static final double WIDE = 1.5;
    /** The id of a fork that took no turns with others. */
    private static final String NO_ROUND = "";

    private final double[] values;
    private final List<String> roundIds;
    private final double tick;
    /** The iterations of all forks; empty if they are unknown. */
    private final double[] iterations;

    /** Makes the values of the rounds of one experiment. */
    public ForkValues(double... values) {
        this(values.clone(), ids(values.length, Integer::toString), 0, new double[0]);
    }

    private ForkValues(double[] values, List<String> roundIds, double tick, double[] iterations) {
        this.values = values;
        this.roundIds = roundIds;
        this.tick = tick;
        this.iterations = iterations;
    }

    private static List<String> ids(int count, IntFunction<String> id) {
        return IntStream.range(0, count).mapToObj(id).toList();
    }

    /** Returns the same values as those of the rounds of a named experiment. */
    public ForkValues inRoundsOf(String experiment) {
        return new ForkValues(values, ids(values.length, round -> experiment + "#" + round), tick, iterations);
    }

    /** Returns the same values as those of forks that took no turns with others. */
    public ForkValues withoutRounds() {
        return new ForkValues(values, ids(values.length, fork -> NO_ROUND), tick, iterations);
    }

    /** Returns the same values as readings of a timer that advances in steps of this size. */
    public ForkValues withTick(double size) {
        return new ForkValues(values, roundIds, size, iterations);
    }

    /** Returns the same values, with the iterations of which they are the means. */
    public ForkValues withIterations(DoubleStream all) {
        return new ForkValues(values, roundIds, tick, all.filter(Double::isFinite).toArray());
    }

    /** Returns what shows how much the figure varies: its forks, or the iterations of the only one. */
    ForkValues spread() {
        return forks() == 1 && iterations.length > 0 ? new ForkValues(iterations) : this;
    }

    /** Returns the values of exactly so many rounds: later ones are cut off, and missing ones are NaN. */
    public ForkValues resized(int rounds) {
        double[] resized = IntStream.range(0, rounds).mapToDouble(this::inRound).toArray();
        List<String> ids = ids(rounds, i -> i < values.length ? roundIds.get(i) : NO_ROUND);
        return new ForkValues(resized, ids, tick, iterations);
    }

    public ForkValues followedBy(ForkValues later) {
        List<String> ids = Stream.concat(roundIds.stream(), later.roundIds.stream()).toList();
        return new ForkValues(Doubles.concat(values, later.values), ids, Math.max(tick, later.tick),
                Doubles.concat(iterations, later.iterations));
    }

    public ForkValues map(DoubleUnaryOperator conversion) {
        return new ForkValues(observations().map(conversion).toArray(), roundIds,
                tick == 0 ? 0 : conversion.applyAsDouble(tick), Arrays.stream(iterations).map(conversion).toArray());
    }

    /** Returns the ids of the rounds in which both sides ran. */
    List<String> roundsSharedWith(ForkValues other) {
        return roundIds.stream().filter(id -> !id.equals(NO_ROUND) && other.roundIds.contains(id)).distinct().toList();
    }

    /** Returns the values of these rounds, in their order. */
    ForkValues select(List<String> ids) {
        double[] selected = ids.stream().mapToDouble(id -> values[roundIds.indexOf(id)]).toArray();
        return new ForkValues(selected, ids, tick, iterations);
    }

    /** Returns the same values, with NaN in each round in which the other side has none. */
    ForkValues whereKnown(ForkValues other) {
        double[] known = IntStream.range(0, values.length)
                .mapToDouble(round -> Double.isFinite(other.inRound(round)) ? values[round] : Double.NaN).toArray();
        return new ForkValues(known, roundIds, tick, iterations);
    }

    /** Returns the step of the timer, if the values are percentiles of its readings; otherwise 0. */
    public double tick() {
        return tick;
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
        return forks() < 3 ? Double.NaN : plainMean().error();
    }

    Mean plainMean() {
        return Mean.of(known().toArray());
    }

    /** The number of forks that have a value. */
    public int forks() {
        return (int) known().count();
    }

    /** The number of forks whose value is infinite, as is JMH's time for an event that never happens. */
    public int infiniteForks() {
        return (int) observations().filter(Double::isInfinite).count();
    }

    public double min() {
        return known().min().orElse(Double.NaN);
    }

    public double max() {
        return known().max().orElse(Double.NaN);
    }

    /** Whether the forks differ so much that their mean says little. */
    public boolean isWide() {
        return max() > WIDE * min();
    }

    /** The range of the forks, such as {@code 55.7 to 106}. */
    public String range() {
        String min = Numbers.brief(min());
        String max = Numbers.brief(max());
        return min.equals(max) ? min : min + " to " + max;
    }

    /** The range, with the mark of the {@link #FOOTNOTE} if it is wide. */
    @Override
    public String toString() {
        return isWide() ? range() + " †" : range();
    }
}
