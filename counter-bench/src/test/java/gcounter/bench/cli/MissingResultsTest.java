package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.JmhJson;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A missing result may have crashed, so a gate can't pass, unless {@code --exclude} names that result. */
class MissingResultsTest extends AbstractReportTest {
    private static final String GATE = "--by impl --threshold 5";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            B.c impl=a size=2: 10 ns | Missing for b: B.c size=2.
            B.c impl=b size=2: 10 ns | Missing for a, the reference: B.c size=2.
            Other.c impl=a: 1 ns     | Missing for b: Other.c.
            """)
    void aResultWithoutAPartnerLeavesTheVerdictOpen(String single, String remark) throws IOException {
        List<JmhJson> results = results("B.c impl=a size=1: 10 ns", "B.c impl=b size=1: 10 ns", single);

        assertThat(report(GATE, results)).isEqualTo(CANT_TELL);
        assertThat(output()).contains(remark);
    }

    @Test
    void unrelatedBenchmarksLackNothing() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=a size=1: 10 ns", "B.c impl=b size=1: 10 ns",
                "Plain.c: 1 ns",
                "Other.c impl=x: 9 ns", "Other.c impl=y: 3 ns");

        assertThat(report(GATE, results)).isEqualTo(PASSES);
        assertThat(output()).contains("y against x: time per operation 0.33×").doesNotContain("Missing");
    }

    @Test
    void aValueThatAWholeBenchmarkLacksIsMissed() throws IOException {
        assertThat(report(GATE, whereOtherHasOnly("a", "b"))).isEqualTo(CANT_TELL);
        assertThat(output()).contains("Missing for c: Other.c.");
        assertThat(report(GATE, whereOtherHasOnly("b", "c"))).isEqualTo(CANT_TELL);
        assertThat(output()).contains("Missing for a, the reference: Other.c.");
    }

    private static List<JmhJson> whereOtherHasOnly(String first, String second) {
        return results(
                "B.c impl=a size=1: 10 ns", "B.c impl=b size=1: 10 ns", "B.c impl=c size=1: 10 ns",
                "Other.c impl=" + first + ": 10 ns", "Other.c impl=" + second + ": 10 ns");
    }

    @Test
    void aNamedReferenceIsMissedEverywhere() throws IOException {
        List<JmhJson> results = results("A.locked: 10 ns", "A.atomic: 5 ns", "B.other: 5 ns");

        assertThat(report("--by method=locked --threshold 5", results)).isEqualTo(CANT_TELL);
        assertThat(output()).contains("Missing for locked, the reference: B.");
    }

    /** Each of 50 sizes has two variants of its own, and lacks the other 98. Five of those are enough to report. */
    @Test
    void missingResultsGrowNoFasterThanTheFile() throws IOException {
        List<JmhJson> sparse =
                IntStream.range(0, 100).mapToObj(i -> result("B.c impl=v" + i + " size=" + i / 2 + ": 1 ns")).toList();

        assertThat(report(GATE, sparse)).isEqualTo(CANT_TELL);
        assertThat(json("verdicts.json").get("comparisons")).hasSizeBetween(99, 50 * (2 + 5));
    }

    /** Without exclusions there are four comparisons, because the missing one counts too. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Other         | true  | 2
            Other.c$      | true  | 2
            impl=c        | true  | 2
            Other.*impl=c | true  | 3
            Nothing       | false | 4
            Nothing,Other | true  | 2
            """)
    void anExcludedResultIsNotMissed(String pattern, boolean passes, int comparisons) throws IOException {
        assertThat(report(GATE + " --exclude " + pattern, whereOtherHasOnly("a", "b"))).as(this::output)
                .isEqualTo(passes ? PASSES : CANT_TELL);
        assertThat(json("verdicts.json").get("comparisons")).hasSize(comparisons);
    }

    @Test
    void excludingAMissingReferenceHidesNoSlowdown() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=a: 10 ns", "B.c impl=x: 10 ns", "B.c impl=b: 10 ns", "B.c impl=c: 10 ns",
                "Other.c impl=b: 10 ns", "Other.c impl=c: 20 ns");
        String exclude = " --threshold 5 --exclude Other.*impl=[ax]";

        assertThat(report("--by impl" + exclude, results)).as("b is the reference in Other, but not in B")
                .isEqualTo(BAD_ARGUMENTS);
        assertThat(report("--by impl=b" + exclude, results)).isEqualTo(FAILS);
        assertThat(report("--by impl=a" + exclude, results)).isEqualTo(CANT_TELL);
        assertThat(output()).contains("Missing for a, the reference: Other.c.");
    }

    @Test
    void anExcludedValueMatchesWholeAndIsNamed() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=a size=10: 1 ns", "B.c impl=b size=10: 1 ns",
                "B.c impl=a size=100: 1 ns", "B.c impl=b size=100: 3 ns");

        assertThat(report(GATE + " --exclude size=10", results)).isEqualTo(FAILS);
        assertThat(output()).contains("Left out by --exclude: B.c impl=a size=10, B.c impl=b size=10.");
    }

    @Test
    void aNumberOfThreadsCanBeExcluded() throws IOException {
        List<JmhJson> results =
                List.of(result("B.c: 1 ns"), result("B.c: 1 ns").field("threads", 4), result("B.d: 1 ns"));

        assertThat(report("--by threads --threshold 5 --exclude d.threads=4", results)).isEqualTo(PASSES);
    }

    @Test
    void aBenchmarkThatWasRemovedCanBeExcluded() throws IOException {
        List<JmhJson> old = results("B.c: 1 ns", "B.gone: 1 ns");
        List<JmhJson> now = results("B.c: 1 ns");

        assertThat(compare("", old, now)).isEqualTo(CANT_TELL);
        assertThat(output()).contains("leave it out with --exclude");
        assertThat(compare("--exclude gone", old, now)).isEqualTo(PASSES);
        assertThat(compare("--exclude B", old, now)).isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains("--exclude B leaves nothing of");
        assertThat(compare("--exclude *gone", old, now)).isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains("'*gone' is not a regular expression");
        assertThat(bench(List.of("run", "AddPath"), "--exclude handlers")).isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains("--exclude handlers leaves nothing to run");
    }
}
