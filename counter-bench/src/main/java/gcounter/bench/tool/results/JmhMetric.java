package gcounter.bench.tool.results;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Doubles;
import gcounter.lab.measurement.Unit;
import gcounter.lab.stats.ForkValues;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * One figure in JMH's JSON, by fork and iteration. Immutable.
 *
 * @param scoreError       only shown; no verdict uses it, because JMH treats iterations as independent
 * @param rawDataHistogram takes the place of {@code rawData} if single operations were sampled
 */
record JmhMetric(Double score, Double scoreError, String scoreUnit, Map<String, Double> scorePercentiles,
        List<Fork> rawData, List<SampledFork> rawDataHistogram) {
    // A warm-up is called too short only with this many iterations in each fork, and in all forks together.
    private static final int LEAST_IN_A_FORK = 3;
    private static final int LEAST_IN_ALL = 5;
    private static final double WARMING = 1.1;
    /** The error of a number that a tool has rounded to three digits. */
    private static final double ROUNDING = 0.005;

    /** The value of each iteration of a fork. */
    record Fork(List<Double> iterations) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        Fork {
            iterations = iterations.stream().map(value -> Objects.requireNonNullElse(value, Double.NaN)).toList();
        }

        double mean() {
            return iterations.stream().mapToDouble(Double::doubleValue).average().orElse(Double.NaN);
        }

        double last() {
            return Iterables.getLast(iterations, Double.NaN);
        }
    }

    /** The samples of each iteration of a fork. */
    record SampledFork(List<Histogram> iterations) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        SampledFork {
            iterations = List.copyOf(iterations);
        }

        Statistics merged() {
            return Histogram.merge(iterations.stream()).statistics();
        }

        DoubleStream means() {
            return iterations.stream().mapToDouble(one -> one.statistics().getMean());
        }
    }

    JmhMetric {
        score = Objects.requireNonNullElse(score, Double.NaN);
        scoreError = Objects.requireNonNullElse(scoreError, Double.NaN);
        scoreUnit = Objects.requireNonNullElse(scoreUnit, "");
        scorePercentiles = Objects.requireNonNullElse(scorePercentiles, Map.of());
        rawData = rawData == null ? List.of() : List.copyOf(rawData);
        rawDataHistogram = rawDataHistogram == null ? List.of() : List.copyOf(rawDataHistogram);
    }

    /** Returns the largest number of iterations in a fork. */
    int iterations() {
        return IntStream.concat(rawData.stream().mapToInt(fork -> fork.iterations.size()),
                rawDataHistogram.stream().mapToInt(fork -> fork.iterations.size())).max().orElse(0);
    }

    /** Returns how many of the planned forks have left no data. Without any raw data, that is unknown: 0. */
    int failedForks(int planned) {
        int written = Math.max(rawData.size(), rawDataHistogram.size());
        return written == 0 ? 0 : Math.max(0, planned - written);
    }

    ForkValues means() {
        ForkValues means = ofSampledForks(fork -> fork.merged().getMean());
        if (means.forks() == 0) {
            means = new ForkValues(rawData.stream().mapToDouble(Fork::mean).toArray()).withIterations(allIterations());
        }
        // Some profilers report only a total, and so does JMH with -Djmh.json.rawData=false.
        return means.forks() == 0 ? new ForkValues(score) : means;
    }

    /** Returns whether the score is the mean of the forks or of all iterations, apart from rounding. */
    boolean isMeanOfItsData() {
        return isScoreAbout(means().mean()) || isScoreAbout(statistics().getMean());
    }

    /** Returns whether the score lies among the iterations, as any mean or median of them does. */
    boolean isWithinItsData() {
        Statistics all = statistics();
        return isScoreAbout(Math.min(Math.max(score, all.getMin()), all.getMax()));
    }

    /** A number that is missing or infinite contradicts no other. */
    private boolean isScoreAbout(double value) {
        if (!Double.isFinite(score) || !Double.isFinite(value)) {
            return true;
        }
        double lastDigit = Math.min(1, BigDecimal.valueOf(score).stripTrailingZeros().ulp().doubleValue());
        return Math.abs(score - value) <= Math.max(lastDigit / 2, ROUNDING * Math.abs(score));
    }

    ForkValues ofSampledForks(ToDoubleFunction<SampledFork> value) {
        return new ForkValues(rawDataHistogram.stream().mapToDouble(value).toArray());
    }

    /** Returns whether each fork's first iteration is its slowest, and takes a tenth longer than its last. */
    boolean isWarmingUp() {
        Stream<DoubleStream> scores = Stream.concat(
                rawData.stream().map(fork -> fork.iterations.stream().mapToDouble(Double::doubleValue)),
                rawDataHistogram.stream().map(SampledFork::means));
        boolean isRate = Unit.parse(scoreUnit).filter(Unit::isRate).isPresent();
        List<double[]> times = scores.map(fork -> fork.map(score -> isRate ? 1 / score : score).toArray()).toList();
        return times.size() * iterations() >= LEAST_IN_ALL && times.stream().allMatch(JmhMetric::falls);
    }

    private static boolean falls(double[] times) {
        return times.length >= LEAST_IN_A_FORK && times[0] == Doubles.max(times)
                && times[0] > WARMING * times[times.length - 1];
    }

    /** Returns the step of the timer that took the samples; 0 if their unit is unknown. */
    double tick() {
        return Unit.parse(scoreUnit).map(unit -> histogram().tick(unit.nanos())).orElse(0.0);
    }

    /** Returns the samples of all forks together. */
    private Histogram histogram() {
        return Histogram.merge(rawDataHistogram.stream().flatMap(fork -> fork.iterations.stream()));
    }

    /** Returns the samples or the iterations of all forks together, as JMH aggregates them. */
    Statistics statistics() {
        if (!rawDataHistogram.isEmpty()) {
            return histogram().statistics();
        }
        return new ListStatistics(allIterations().toArray());
    }

    private DoubleStream allIterations() {
        return rawData.stream().flatMap(fork -> fork.iterations.stream()).mapToDouble(Double::doubleValue);
    }

    /** Returns NaN if the iteration is missing. */
    double at(int fork, int iteration) {
        boolean exists = fork < rawData.size() && iteration < rawData.get(fork).iterations.size();
        return exists ? rawData.get(fork).iterations.get(iteration) : Double.NaN;
    }
}
