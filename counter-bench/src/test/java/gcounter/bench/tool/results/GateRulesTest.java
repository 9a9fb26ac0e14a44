package gcounter.bench.tool.results;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.report.BenchReport;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.comparison.QualityGate;
import gcounter.lab.report.SummaryRows;
import gcounter.lab.stats.RatioVerdict;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The rules of the gate in {@code doc/reports.md} and in the javadoc of {@code QualityGate}, on random suites whose
 * changes lie near their thresholds.
 */
@ParameterizedClass(name = "seed {0}")
@MethodSource("seeds")
class GateRulesTest {
    private static final List<Double> THRESHOLDS = List.of(0.0, 2.0, 5.0, 10.0, 50.0, 99.0, 100.0, 101.0, 500.0);
    private static final List<Double> SLOWDOWNS = List.of(0.3, 0.8, 0.95, 0.99, 1.0, 1.02, 1.05, 1.1, 1.5, 2.0, 9.0);
    private static final List<OverallVerdict> BEST_TO_WORST =
            List.of(OverallVerdict.NOT_SLOWER, OverallVerdict.UNDECIDED, OverallVerdict.SLOWER);
    private static final Map<String, Double> NANOS = ImmutableMap.of("ns", 1.0, "us", 1e3, "s", 1e9);

    private final Random random;
    private final List<Benchmark> suite;

    /**
     * A benchmark with the time of each fork of each side, in nanoseconds.
     *
     * @param rounds null if the sides shared none
     * @param tail   how much longer the slowest samples of the new side take than they should
     */
    private record Benchmark(String name, String mode, String unit, String rounds, List<Double> old, List<Double> now,
            double tail) {
        Benchmark slower(double factor) {
            return new Benchmark(name, mode, unit, rounds, old, now.stream().map(time -> time * factor).toList(), tail);
        }

        Benchmark withTail(double factor) {
            return new Benchmark(name, mode, unit, rounds, old, now, factor);
        }

        Benchmark writtenAs(String otherMode, String otherUnit) {
            return new Benchmark(name, mode.equals("sample") ? mode : otherMode, otherUnit, rounds, old, now, tail);
        }

        Stream<JmhJson> entries() {
            return Stream.of(entry(old, 1).param("impl", "old"), entry(now, tail).param("impl", "new"));
        }

        private JmhJson entry(List<Double> nanos, double tailFactor) {
            List<Double> times = nanos.stream().map(time -> time / NANOS.get(unit)).toList();
            boolean isRate = mode.equals("thrpt");
            double[][] forks = times.stream().map(time -> new double[] {isRate ? 1 / time : time})
                    .toArray(double[][]::new);
            JmhJson entry = new JmhJson(name, forks).field("mode", mode).field("rounds", rounds)
                    .unit(isRate ? "ops/" + unit : unit + "/op");
            List<double[][][]> samples = times.stream()
                    .map(time -> new double[][][] {{{time, 980}, {5 * time * tailFactor, 20}}}).toList();
            return !mode.equals("sample") ? entry
                    : entry.field("primaryMetric", Map.of("scoreUnit", unit + "/op", "rawDataHistogram", samples));
        }
    }

    GateRulesTest(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        suite = IntStream.range(0, 1 + random.nextInt(6)).mapToObj(this::benchmark).toList();
    }

    static LongStream seeds() {
        return LongStream.range(0, TestSize.of(25, 300));
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Benchmark benchmark(int number) {
        int forks = any(List.of(1, 2, 3, 3, 5, 5, 8, 12));
        double nanos = any(List.of(20.0, 300.0, 1e7));
        double noise = any(List.of(0.002, 0.02, 0.1));
        Supplier<List<Double>> side =
                () -> Stream.generate(() -> nanos * Math.exp(noise * random.nextGaussian())).limit(forks).toList();
        return new Benchmark("a.B" + number + ".run", any(List.of("avgt", "thrpt", "sample")), "ns",
                random.nextBoolean() ? "shared" : null, side.get(), side.get(), 1).slower(any(SLOWDOWNS));
    }

    private static ComparedResults compare(List<JmhJson> entries, QualityGate gate) throws IOException {
        List<Score> scores = new ArrayList<>();
        for (JmhJson entry : entries) {
            scores.add(entry.score());
        }
        return ComparedResults.of(new Results(scores, null), new Criteria("impl=old", gate));
    }

    private static List<JmhJson> entries(List<Benchmark> benchmarks) {
        return benchmarks.stream().flatMap(Benchmark::entries).collect(Collectors.toCollection(ArrayList::new));
    }

    private static QualityGate gate(double threshold) {
        return new QualityGate(OptionalDouble.of(threshold), List.of(), Map.of());
    }

    /** Returns 0 for a pass, 1 for no verdict, and 2 for a failure. */
    private static int severity(List<Benchmark> benchmarks, double threshold) throws IOException {
        return BEST_TO_WORST.indexOf(compare(entries(benchmarks), gate(threshold)).findings().outcome());
    }

    private List<Benchmark> with(int index, UnaryOperator<Benchmark> change) {
        List<Benchmark> changed = new ArrayList<>(suite);
        changed.set(index, change.apply(suite.get(index)));
        return changed;
    }

    @Test
    void aLargerThresholdNeverMakesTheStatusWorse() throws IOException {
        List<Integer> severities = new ArrayList<>();
        for (double threshold : THRESHOLDS) {
            severities.add(severity(suite, threshold));
        }

        assertThat(severities).as("%s", suite).isSortedAccordingTo(Comparator.reverseOrder());
    }

    @Test
    void aSlowerNewSideNeverMakesItBetter() throws IOException {
        double threshold = any(THRESHOLDS);
        int index = random.nextInt(suite.size());
        List<Integer> ofAllSamples = new ArrayList<>();
        List<Integer> ofTheTail = new ArrayList<>();
        for (double factor : SLOWDOWNS) {
            ofAllSamples.add(severity(with(index, one -> one.slower(factor)), threshold));
            ofTheTail.add(severity(with(index, one -> one.withTail(factor)), threshold));
        }

        assertThat(ofAllSamples).as("%d of %s at %s %%", index, suite, threshold).isSorted();
        assertThat(ofTheTail).as("the tail of %d of %s at %s %%", index, suite, threshold).isSorted();
    }

    private static Map<String, RatioVerdict> verdicts(List<JmhJson> entries, double threshold) throws IOException {
        return compare(entries, gate(threshold)).findings().all().stream().collect(Collectors.toMap(
                one -> one.pair().inCase().coordinates().get(ResultKey.BENCHMARK) + " " + one.figure(),
                Finding::verdict));
    }

    @Test
    void modeUnitOrderAndAnUnrelatedBenchmarkChangeNoVerdict() throws IOException {
        double threshold = any(THRESHOLDS);
        List<JmhJson> rewritten = entries(suite.stream()
                .map(one -> one.writtenAs(any(List.of("avgt", "thrpt")), any(List.copyOf(NANOS.keySet())))).toList());
        rewritten.add(new JmhJson("a.Unrelated.run", JmhJson.forks(1)).param("variant", "small"));
        rewritten.add(new JmhJson("a.Unrelated.run", JmhJson.forks(9)).param("variant", "large"));
        Collections.shuffle(rewritten, random);

        assertThat(verdicts(rewritten, threshold)).as("%s at %s %%", suite, threshold)
                .isEqualTo(verdicts(entries(suite), threshold));
    }

    @Test
    void aTenfoldChangeIsNeverLeftWithoutANumber() throws IOException {
        double factor = random.nextBoolean() ? 400 : 1 / 400.0;
        List<Benchmark> changed = suite.stream().map(one -> one.slower(factor)).toList();
        List<JmhJson> entries = new ArrayList<>();
        for (int size = any(List.of(1, 3)); size > 0; size--) {
            String value = Integer.toString(size);
            entries(changed).forEach(entry -> entries.add(entry.param("size", value)));
        }

        for (QualityGate gate : List.of(QualityGate.USUAL, gate(5))) {
            ComparedResults compared = compare(entries, gate);
            boolean needsAll = compared.findings().only(Finding::counts).all().size() > SummaryRows.ROOM;
            String answer = new BenchReport(compared, List.of(), needsAll).answer();
            for (int number = 0; number < suite.size(); number++) {
                String label = suite.size() == 1 ? "" : "B" + number + ".run";
                assertThat(answer).as("%s", changed).containsPattern(label + ".*\\d(× \\(| ns/op against)");
            }
        }
    }
}
