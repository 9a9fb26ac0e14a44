package gcounter.bench.cli;

import static gcounter.bench.jmh.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.bench.jmh.results.JmhJson;
import gcounter.testkit.TestSize;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Files, parameters, methods and threads all take the same way to a verdict. */
class OneComparisonTest {
    private static final String ALLOCATION = "gc.alloc.rate.norm";

    @TempDir
    private Path directory;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int bench(List<String> args, String flags) {
        output.reset();
        List<String> all = new ArrayList<>(args);
        all.addAll(List.of("--out", directory.toString()));
        Stream.of(flags.split(" ")).filter(word -> !word.isEmpty()).forEach(all::add);
        PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);
        return Bench.execute(directory, out, out, all.toArray(String[]::new));
    }

    private String output() {
        return output.toString(StandardCharsets.UTF_8).replaceAll(" +", " ");
    }

    private String file(String name, List<JmhJson> entries) throws IOException {
        return Files.writeString(directory.resolve(name), entries.toString()).toString();
    }

    private int report(String flags, JmhJson... entries) throws IOException {
        return bench(List.of("report", file("results.json", List.of(entries))), flags);
    }

    private int compare(String flags, JmhJson old, JmhJson now) throws IOException {
        return bench(List.of("compare", file("old.json", List.of(old)), file("new.json", List.of(now))), flags);
    }

    private JsonNode json(String name) throws IOException {
        return new ObjectMapper().readTree(directory.resolve(name).toFile());
    }

    /** An entry as plain JMH writes it, without rounds. */
    private static JmhJson time(String benchmark, double nanos) {
        return new JmhJson(benchmark, forks(nanos)).field("rounds", null);
    }

    private static JmhJson impl(String impl, int size, double nanos) {
        return time("a.B.c", nanos).param("impl", impl).param("size", Integer.toString(size));
    }

    @Test
    void theWholeFileHasOneReference() throws IOException {
        JmhJson[] entries = {impl("old", 1, 10), impl("new", 1, 10), impl("new", 2, 20), impl("old", 2, 10)};

        assertThat(report("--by impl --threshold 5%", entries)).isOne();
        assertThat(output()).contains("new against old: time per operation 2.00×", "1 slower, 0 faster");
        assertThat(report("--by impl=new --threshold 5", entries)).isZero();
        assertThat(output()).contains("old against new: time per operation 0.50×", "0 slower, 1 faster");
        assertThat(report("--by impl=typo", entries)).isEqualTo(254);
        assertThat(output()).contains("no value 'typo'; choose from old, new");
    }

    @Test
    void aGapIsNamedAndLeavesTheVerdictOpen() throws IOException {
        String gate = "--by impl --threshold 5";

        assertThat(report(gate, impl("a", 1, 10), impl("b", 1, 10), impl("a", 2, 10))).isEqualTo(2);
        assertThat(output()).contains("Missing for b: B.c size=2.");
        assertThat(report(gate, impl("a", 1, 10), impl("b", 1, 10), impl("b", 2, 10))).isEqualTo(2);
        assertThat(output()).contains("Missing for a, the reference: B.c size=2.");
        assertThat(report(gate, impl("a", 1, 10), impl("b", 1, 10), time("a.Other.c", 1).param("impl", "a")))
                .isEqualTo(2);
        assertThat(output()).contains("Missing for b: Other.c.");
    }

    @Test
    void unrelatedBenchmarksLeaveNoGaps() throws IOException {
        assertThat(report("--by impl --threshold 5", impl("a", 1, 10), impl("b", 1, 10), time("a.Plain.c", 1),
                time("a.Other.c", 9).param("impl", "x"), time("a.Other.c", 3).param("impl", "y"))).isZero();
        assertThat(output()).contains("y against x: time per operation 0.33×").doesNotContain("Missing");
    }

    @Test
    void aBenchmarkWithOtherValuesHasItsOwnFirstAsTheReference() throws IOException {
        assertThat(report("--by impl --threshold 5", impl("list", 1, 10), impl("new", 1, 10),
                time("a.Other.c", 10).param("impl", "old"), time("a.Other.c", 20).param("impl", "new"))).isOne();
        assertThat(output()).contains("new against old: time per operation 2.00×").doesNotContain("Missing");
    }

    @Test
    void aGateAsksForTheReferenceIfTheBenchmarksDisagree() throws IOException {
        JmhJson[] entries = {impl("new", 1, 10), impl("old", 1, 10), time("a.Other.c", 10).param("impl", "old"),
            time("a.Other.c", 20).param("impl", "new")};

        assertThat(report("--by impl --threshold 5", entries)).isEqualTo(254);
        assertThat(output()).contains("name it with --by impl=new or --by impl=old");
        assertThat(report("--by impl=old --threshold 5", entries)).isOne();
        assertThat(report("--by impl", entries)).isZero();
        assertThat(output()).contains("Other.c, new against old: time per operation 2.00×");
    }

    /** With Holm's correction over both directions, the win would lend its share of the level to the loss. */
    @Test
    void aWinElsewhereFailsNoLoss() throws IOException {
        JmhJson old = new JmhJson("a.B.c", new double[][] {{100}, {110}, {120}}).field("rounds", null);
        JmhJson now = new JmhJson("a.B.c", new double[][] {{125}, {137.5}, {150}}).field("rounds", null);

        assertThat(compare("", old, now)).isOne();
        for (double nanos : new double[] {1, 10}) {
            assertThat(bench(List.of("compare", file("old.json", List.of(old, time("a.B.d", 10))),
                    file("new.json", List.of(now, time("a.B.d", nanos)))), "")).isEqualTo(2);
        }
    }

    @Test
    void byNamesTheOnlyCoordinate() throws IOException {
        assertThat(report("--by impl --threshold 5", impl("old", 1, 10), impl("new", 1, 9),
                time("a.Other.c", 1).param("variant", "small"), time("a.Other.c", 9).param("variant", "large")))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"Other|0|2", "Other.c$|0|2", "impl=c|0|2", "Other.*impl=c|0|3", "Nothing|2|4",
        "Nothing,Other|0|2"})
    void whatIsExcludedIsNotMissed(String pattern, int status, int comparisons) throws IOException {
        assertThat(report("--by impl --threshold 5 --exclude " + pattern, impl("a", 1, 10), impl("b", 1, 10),
                impl("c", 1, 10), time("a.Other.c", 10).param("impl", "a"), time("a.Other.c", 10).param("impl", "b")))
                .as(this::output).isEqualTo(status);
        assertThat(json("verdicts.json").get("comparisons")).hasSize(comparisons);
    }

    @Test
    void excludingAMissingReferenceHidesNoSlowdown() throws IOException {
        JmhJson[] entries = {impl("a", 1, 10), impl("x", 1, 10), impl("b", 1, 10), impl("c", 1, 10),
            time("a.Other.c", 10).param("impl", "b"), time("a.Other.c", 20).param("impl", "c")};
        String exclude = " --threshold 5 --exclude Other.*impl=[ax]";

        assertThat(report("--by impl" + exclude, entries)).as("b is first in one, and later in one").isEqualTo(254);
        assertThat(report("--by impl=b" + exclude, entries)).isOne();
        assertThat(report("--by impl=a" + exclude, entries)).isEqualTo(2);
        assertThat(output()).contains("Missing for a, the reference: Other.c.");
    }

    @Test
    void anExcludedValueMatchesWholeAndIsNamed() throws IOException {
        assertThat(report("--by impl --threshold 5 --exclude size=10", impl("a", 10, 1), impl("b", 10, 1),
                impl("a", 100, 1), impl("b", 100, 3))).isOne();
        assertThat(output()).contains("Left out by --exclude: B.c impl=a size=10, B.c impl=b size=10.");
        assertThat(report("--by threads --threshold 5 --exclude d.threads=4", time("a.B.c", 1),
                time("a.B.c", 1).field("threads", 4), time("a.B.d", 1))).isZero();
    }

    @Test
    void gapsGrowNoFasterThanTheFile() throws IOException {
        JmhJson[] sparse = IntStream.range(0, 100).mapToObj(i -> impl("v" + i, i / 2, 1)).toArray(JmhJson[]::new);

        assertThat(report("--by impl --threshold 5", sparse)).isEqualTo(2);
        assertThat(json("verdicts.json").get("comparisons")).hasSizeBetween(99, 50 * 7);
    }

    @Test
    void aBenchmarkThatWasRemovedCanBeExcluded() throws IOException {
        List<String> compare = List.of("compare", file("old.json", List.of(time("a.B.c", 1), time("a.B.gone", 1))),
                file("new.json", List.of(time("a.B.c", 1))));

        assertThat(bench(compare, "")).isEqualTo(2);
        assertThat(output()).contains("leave it out with --exclude");
        assertThat(bench(compare, "--exclude gone")).isZero();
        assertThat(bench(compare, "--exclude B")).isEqualTo(254);
        assertThat(output()).contains("--exclude B leaves nothing of");
        assertThat(bench(compare, "--exclude *gone")).isEqualTo(254);
        assertThat(output()).contains("'*gone' is not a regular expression");
        assertThat(bench(List.of("run", "AddPath"), "--exclude handlers")).isEqualTo(254);
        assertThat(output()).contains("--exclude handlers leaves nothing to run");
    }

    @Test
    void aValueThatAWholeBenchmarkLacksIsMissed() throws IOException {
        assertThat(reportBesideThreeVariants("a", "b")).isEqualTo(2);
        assertThat(output()).contains("Missing for c: Other.c.");
        assertThat(reportBesideThreeVariants("b", "c")).isEqualTo(2);
        assertThat(output()).contains("Missing for a, the reference: Other.c.");
    }

    private int reportBesideThreeVariants(String one, String other) throws IOException {
        return report("--by impl --threshold 5", impl("a", 1, 10), impl("b", 1, 10), impl("c", 1, 10),
                time("a.Other.c", 10).param("impl", one), time("a.Other.c", 10).param("impl", other));
    }

    @Test
    void aNamedReferenceIsMissedEverywhere() throws IOException {
        assertThat(report("--by method=locked --threshold 5", time("a.A.locked", 10), time("a.A.atomic", 5),
                time("a.B.other", 5))).isEqualTo(2);
        assertThat(output()).contains("Missing for locked, the reference: B.");
    }

    @Test
    void aFigureThatEitherSideLacksLeavesTheVerdictOpen() throws IOException {
        JmhJson measured = time("a.B.c", 1).secondary(ALLOCATION, "B/op", forks(8));
        String without = file("old.json", List.of(measured, time("a.B.d", 1)));
        String with = file("new.json", List.of(measured, time("a.B.d", 1).secondary(ALLOCATION, "B/op", forks(99))));

        assertThat(bench(List.of("compare", without, with), "--fail-on alloc")).isEqualTo(2);
        assertThat(output()).contains("B.d allocation can't be compared: old has no value for it.");
        assertThat(bench(List.of("compare", with, without), "--fail-on alloc")).isEqualTo(2);
    }

    @Test
    void joinedRunsKeepTheirVariantsTogether() throws IOException {
        JmhJson[] entries = Stream.of("1 s", "2 s").flatMap(length -> Stream.of(
                time("a.B.c", 1).param("variant", "now").field("measurementTime", length).field("jvmArgs", "none"),
                time("a.B.c", 2).param("variant", "x").field("measurementTime", length).field("jvmArgs", "-Xint")))
                .toArray(JmhJson[]::new);

        assertThat(report("--threshold 5", entries)).isOne();
        assertThat(output()).contains("2 slower, 0 faster").doesNotContain("Missing");
    }

    @ParameterizedTest
    @CsvSource({"0.49, 0.51, 0", "0.0001, 0.0004, 0", "2, 2.4, 0", "0.0001, 0.8, 1", "0.3, 24, 1", "24, 32, 1"})
    void onlyWholeBytesOfAllocationCount(double old, double now, int status) throws IOException {
        assertThat(compare("--fail-on alloc", time("a.B.c", 1).secondary(ALLOCATION, "B/op", forks(old)),
                time("a.B.c", 1).secondary(ALLOCATION, "B/op", forks(now)))).as(this::output).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"ops/us, '', 0", "ops/us, --less-is-better it, 1", "#/op, '', 1", "#/op, --more-is-better it, 0",
        "ns/op, '', 1", "ops/us, --less-is-better typo, 2", "ops/us, --less-is-better it --more-is-better it, 254"})
    void anyFigureCanCountInEitherDirection(String unit, String direction, int status) throws IOException {
        assertThat(compare("--fail-on it " + direction, time("a.B.c", 1).secondary("it", unit, forks(1)),
                time("a.B.c", 1).secondary("it", unit, forks(4)))).as(this::output).isEqualTo(status);
    }

    @Test
    void aFailureIsNotHeadedByASentenceOnAnotherFigure() throws IOException {
        assertThat(compare("--fail-on it", time("a.B.c", 1).secondary("it", "#", forks(1)),
                time("a.B.c", 1).secondary("it", "#", forks(4)))).isOne();

        assertThat(output()).contains("B.c it 4.00× (3.91 to 4.09), worse").doesNotContain("old: time per operation");
        assertThat(directory.resolve("comparison.md")).content().doesNotContain("old: time per operation");
    }

    @Test
    void methodsAreComparedWithinTheirClass() throws IOException {
        JmhJson[] entries = {time("a.Counters.plain", 10), time("a.Counters.locked", 30), time("a.Queues.linked", 8),
            time("a.Queues.plain", 2)};

        assertThat(report("", entries)).isZero();
        assertThat(output()).contains("Counters.locked 30 ns/op", "To compare them, add --by method");
        assertThat(report("--by method", entries)).isZero();
        assertThat(output()).contains("Counters, locked against plain: time per operation 3.00×",
                "Queues, plain against linked: time per operation 0.25×").doesNotContain("Missing");
        assertThat(json("verdicts.json").at("/comparisons/0/benchmark").asText()).isEqualTo("a.Queues.plain");
    }

    @Test
    void threadsAreACoordinateUnlessAParameterHasTheirName() throws IOException {
        assertThat(report("--by threads", time("a.B.c", 1), time("a.B.c", 3).field("threads", 4))).isZero();
        assertThat(output()).contains("threads=4 against threads=1: time per operation 3.00×");
        assertThat(report("--by threads", time("a.B.c", 1).param("threads", "8"),
                time("a.B.c", 3).param("threads", "9"))).isZero();
        assertThat(output()).contains("threads=9 against threads=8: time per operation 3.00×");
    }

    @Test
    void aNumericCoordinateGetsOnePlotAndItsLinesInOrder() throws IOException {
        JmhJson[] entries = IntStream.of(1000, 10, 100, 10_000).boxed().flatMap(size -> Stream.of(
                impl("quick", size, size), impl("merge", size, size * (size < 1000 ? 1.3 : 1.4)),
                impl("heap", size, size == 10 ? size : 3 * size))).toArray(JmhJson[]::new);

        assertThat(report("--by impl", entries)).isZero();

        assertThat(output()).containsSubsequence("B.c size=10, merge against quick: time per operation 1.30×",
                "size=10, heap against quick: time per operation 1.00×",
                "size=100, heap against quick: time per operation 3.00×",
                "size=1000, merge against quick: time per operation 1.40×");
        assertThat(directory.resolve("report.html")).content().containsOnlyOnce("Each pale point is a fork")
                .contains("by size");
    }

    @ParameterizedTest
    @CsvSource({"1.8 1.9 1.10 1.11, 4", "1.10 1.11 1.8 1.9, 4", "1.1 1.10 1.100, 3", "0.8 0.9 0.10, 3",
        "0.25 0.5 0.75 0.9, 1", "0.5 1.5 2, 1"})
    void versionsAreNames(String values, int sections) throws IOException {
        JmhJson[] entries = Stream.of(values.split(" "))
                .flatMap(value -> Stream.of(impl("old", 1, 1).param("v", value), impl("new", 1, 3).param("v", value)))
                .toArray(JmhJson[]::new);

        assertThat(report("--by impl", entries)).isZero();
        assertThat(Files.readAllLines(directory.resolve("report.txt"))).filteredOn(line -> line.startsWith("## B.c"))
                .hasSize(sections);
    }

    static LongStream seeds() {
        return LongStream.range(0, TestSize.of(10, 100));
    }

    /** One case of a random suite. Each call of {@link #json} gives the same numbers for a side. */
    private record Drawn(String benchmark, String mode, int size, long seed, double change, boolean isMissing) {
        JmhJson json(boolean isNew) {
            Random random = new Random(seed + (isNew ? 1 : 0));
            double level = isNew ? 100 * change : 100;
            double[][] forks = Stream.generate(() -> random.doubles(2, level, 1.04 * level).toArray()).limit(5)
                    .toArray(double[][]::new);
            JmhJson entry = new JmhJson(benchmark, forks).field("rounds", null).field("mode", mode)
                    .unit(mode.equals("thrpt") ? "ops/us" : "ns/op").param("size", Integer.toString(size))
                    .secondary(ALLOCATION, "B/op", forks(isNew && seed % 5 == 0 ? 48 : 24));
            if (mode.equals("sample")) {
                double tail = isNew && seed % 3 == 0 ? 3 : 1.5;
                entry.field("primaryMetric", Map.of("scoreUnit", "ns/op", "rawDataHistogram", Stream.of(forks)
                        .map(fork -> new double[][][] {{{fork[0], 98}, {tail * fork[1], 2}}}).toList()));
            }
            return entry;
        }
    }

    private static <T> T any(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void twoFilesAndOneFileInAnyOrderGiveTheSameVerdicts(long seed) throws IOException {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Drawn> suite = IntStream.rangeClosed(0, random.nextInt(6))
                .mapToObj(size -> new Drawn(any(random, List.of("a.B.c", "a.B.d", "a.E.c")),
                        any(random, List.of("avgt", "thrpt", "sample")), size, random.nextInt(1000),
                        any(random, List.of(1.0, 1.0, 1.0, 0.95, 1.05, 0.8, 1.3)), size > 0 && random.nextInt(8) == 0))
                .toList();
        String gate = any(random, List.of("--threshold 5", "--threshold 10%", "--fail-on alloc"));
        List<JmhJson> old = suite.stream().map(one -> one.json(false)).collect(Collectors.toList());
        List<JmhJson> now = suite.stream().filter(one -> !one.isMissing).map(one -> one.json(true))
                .collect(Collectors.toList());
        Collections.shuffle(old, random);
        Collections.shuffle(now, random);
        int ofTwoFiles = bench(List.of("compare", file("old.json", old), file("new.json", now)), gate);

        List<JmhJson> both = new ArrayList<>();
        old.forEach(entry -> both.add(entry.param("impl", "old")));
        now.forEach(entry -> both.add(entry.param("impl", "new")));
        Collections.shuffle(both, random);
        int ofOneFile = report("--by impl=old " + gate, both.toArray(JmhJson[]::new));

        assertThat(ofOneFile).as(this::output).isEqualTo(ofTwoFiles).isBetween(0, 2);
        assertThat(json("verdicts.json").get("comparisons")).hasSizeGreaterThanOrEqualTo(suite.size())
                .containsExactlyInAnyOrderElementsOf(json("comparison.json").get("comparisons"));
    }
}
