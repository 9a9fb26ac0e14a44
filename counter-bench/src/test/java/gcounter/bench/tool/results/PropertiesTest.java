package gcounter.bench.tool.results;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Findings;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Laws that hold for any file of results, both between two runs and between the variants of one. */
@ParameterizedClass(name = "seed {0}")
@MethodSource("seeds")
class PropertiesTest {
    private static final int FORKS = 8;
    private static final Map<String, Double> NANOS = Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9);
    private static final List<String> UNITS = List.of("ns", "us", "ms", "s");

    private final long seed;
    private final Random random;
    /** Any two may differ in a single field. */
    private final List<Subject> subjects;
    private final List<Measured> before;
    private final List<Measured> now;

    @TempDir
    private Path directory;

    private record Subject(String owner, String mode, int threads, String size, String jdk) {}

    /** The iterations are in nanoseconds, or in operations per nanosecond. */
    private record Measured(Subject subject, List<double[]> forks, String unit) {
        JmhJson json() {
            boolean isRate = subject.mode.equals("thrpt");
            double factor = isRate ? NANOS.get(unit) : 1 / NANOS.get(unit);
            double[][] values = forks.stream().map(fork -> DoubleStream.of(fork).map(each -> each * factor).toArray())
                    .toArray(double[][]::new);
            return new JmhJson(subject.owner + ".StoreBenchmark.add", values).field("mode", subject.mode)
                    .unit(isRate ? "ops/" + unit : unit + "/op").field("threads", subject.threads)
                    .field("jdkVersion", subject.jdk).param("size", subject.size);
        }
    }

    PropertiesTest(long seed) {
        this.seed = seed;
        random = new Random(new SplittableRandom(seed).nextLong());
        subjects = Stream.generate(this::subject).distinct().limit(2 + random.nextInt(10)).toList();
        before = subjects.stream().skip(1).map(this::measure).toList();
        now = subjects.stream().skip(1).map(this::measure).toList();
    }

    static LongStream seeds() {
        return LongStream.range(0, TestSize.of(5, 30));
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Subject subject() {
        return new Subject(any(List.of("demo", "other", "gcounter.bench.wholenode")),
                any(List.of("avgt", "thrpt", "ss")), any(List.of(1, 4)), any(List.of("", "10")),
                any(List.of("17", "25")));
    }

    private Measured measure(Subject subject) {
        int iterations = 1 + random.nextInt(25);
        double level = random.nextDouble(1, 100);
        List<double[]> forks = Stream.generate(() -> random.doubles(iterations, level, 1.02 * level).toArray())
                .limit(FORKS).toList();
        return new Measured(subject, forks, "ns");
    }

    private Results read(Stream<JmhJson> entries) throws IOException {
        return Results.read(Files.writeString(directory.resolve(Results.FILE), entries.toList().toString()));
    }

    private Findings compare(List<Measured> old, List<Measured> fresh) throws IOException {
        return ComparedResults.of(read(old.stream().map(one -> one.json().field("rounds", "earlier"))),
                read(fresh.stream().map(Measured::json)), Sample.FIVE_PERCENT).findings();
    }

    /** Returns the gains that {@code compare} finds, and those that a report finds with the runs as variants. */
    private List<Ratio> gains(List<Measured> old, List<Measured> fresh) throws IOException {
        List<Ratio> gains = new ArrayList<>();
        compare(old, fresh).all().forEach(finding -> gains.add(finding.gain()));
        Results experiment = read(Stream.concat(old.stream().map(one -> one.json().param("variant", "old")),
                fresh.stream().map(one -> one.json().param("variant", "new"))));
        ComparedResults.of(experiment, Criteria.USUAL).findings().all().forEach(finding -> gains.add(finding.gain()));
        assertThat(gains).as("seed %d", seed).hasSize(2 * old.size());
        return gains;
    }

    private void assertContains(List<Ratio> actual, List<Ratio> expected) {
        for (Ratio ratio : expected) {
            assertThat(actual).as("%s, seed %d", ratio, seed).anyMatch(other -> isClose(other.value(), ratio.value())
                    && isClose(other.low(), ratio.low()) && isClose(other.high(), ratio.high()));
        }
    }

    private static boolean isClose(double one, double other) {
        return Math.abs(one / other - 1) < 1e-7;
    }

    private List<Measured> shuffledInOtherUnits(List<Measured> run) {
        List<Measured> changed = new ArrayList<>();
        run.forEach(one -> changed.add(new Measured(one.subject, one.forks, any(UNITS))));
        Collections.shuffle(changed, random);
        return changed;
    }

    @Test
    void neitherOrderNorUnitMatters() throws IOException {
        assertContains(gains(shuffledInOtherUnits(before), shuffledInOtherUnits(now)), gains(before, now));
    }

    @Test
    void aRunNeverDiffersFromItself() throws IOException {
        assertThat(gains(now, shuffledInOtherUnits(now))).as("seed %d", seed)
                .allMatch(gain -> isClose(gain.value(), 1) && RatioVerdict.of(gain.direction()) == RatioVerdict.EQUAL);
        assertThat(compare(now, now).all()).as("seed %d", seed)
                .allMatch(finding -> finding.verdict() == RatioVerdict.NOT_SLOWER);
    }

    @Test
    void swappingTheSidesInvertsTheRatio() throws IOException {
        assertContains(gains(now, before), gains(before, now).stream().map(Ratio::inverse).toList());
    }

    @Test
    void anUnrelatedEntryChangesNoOtherRatio() throws IOException {
        assertContains(gains(withUnrelated(before), withUnrelated(now)), gains(before, now));
    }

    private List<Measured> withUnrelated(List<Measured> run) {
        List<Measured> more = new ArrayList<>(run);
        more.add(random.nextInt(run.size() + 1), measure(subjects.get(0)));
        return more;
    }

    @Test
    void aKnownFactorIsFoundHoweverItIsSpread() throws IOException {
        double factor = random.nextDouble(1.1, 3);
        List<Measured> larger = new ArrayList<>();
        for (Measured one : before) {
            larger.add(new Measured(one.subject, one.forks.stream().map(fork -> spread(fork, factor)).toList(), "ns"));
        }

        assertThat(gains(before, larger)).as("seed %d", seed).allMatch(gain -> isClose(gain.factor(), factor));
        assertThat(compare(before, larger).all()).as("seed %d", seed)
                .allMatch(finding -> finding.unit().startsWith("ops/") ? finding.verdict().isWin()
                        : finding.verdict().isLoss());
    }

    /** Multiplies the sum of a fork's iterations, by adding to any number of them. */
    private double[] spread(double[] fork, double factor) {
        int parts = 1 + random.nextInt(fork.length);
        double part = (factor - 1) * DoubleStream.of(fork).sum() / parts;
        double[] larger = fork.clone();
        random.ints(parts, 0, fork.length).forEach(iteration -> larger[iteration] += part);
        return larger;
    }

    /** Up to a third of the forks have a second speed. */
    private JmhJson twoSpeeds(String variant, double level, String rounds) {
        double share = any(List.of(0.0, 0.1, 0.3));
        double factor = any(List.of(0.5, 1.3, 3.0));
        double[][] forks = new double[3 + random.nextInt(25)][1];
        for (double[] fork : forks) {
            fork[0] = level * random.nextDouble(1, 1.02) * (random.nextDouble() < share ? factor : 1);
        }
        return new JmhJson("a.B.c", forks).param("variant", variant).field("rounds", rounds);
    }

    @Test
    void aSentenceNeverContradictsTheMeansInItsTable() throws IOException {
        for (int i = 0; i < 20; i++) {
            Results results = read(Stream.of(twoSpeeds("old", 100, "one"),
                    twoSpeeds("new", any(List.of(96.0, 100.0, 104.0)), any(List.of("one", "another")))));
            Comparison comparison = ComparedResults.of(results, Criteria.USUAL).findings().all().get(0).comparison();
            double means = comparison.samples().variant().mean() / comparison.samples().reference().mean();
            String sentence = new RatioLabel(comparison).toString();

            assertThat(means).as("%s, seed %d", sentence, seed)
                    .isBetween(comparison.ratio().low() - 1e-9, comparison.ratio().high() + 1e-9)
                    .matches(ratio -> !sentence.endsWith("equal") || Math.abs(ratio - 1) <= Ratio.MARGIN)
                    .matches(ratio -> !sentence.endsWith("worse") || ratio > 1)
                    .matches(ratio -> !sentence.endsWith("better") || ratio < 1);
        }
    }

    @Test
    void noTwoScoresShareALabel() throws IOException {
        ComparedResults compared = ComparedResults.of(read(now.stream().map(Measured::json)), Criteria.USUAL);
        Stream<String> labels = compared.cases().stream()
                .flatMap(one -> one.measurements().stream().map(score -> compared.labels().of(one, score)));

        assertThat(labels).as("seed %d", seed).hasSameSizeAs(now).doesNotHaveDuplicates();
    }
}
