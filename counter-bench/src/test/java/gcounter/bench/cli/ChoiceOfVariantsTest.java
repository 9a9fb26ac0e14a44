package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import gcounter.bench.tool.results.JmhJson;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --by} decides which results are compared, and which of them is the reference. */
class ChoiceOfVariantsTest extends AbstractReportTest {
    @ParameterizedTest
    @CsvSource({"jdkVersion, jdkVersion", "jdkVersion, jdkVersion=17", "vmVersion, vmVersion", "jvmArgs, jvmArgs"})
    void aConditionOfJoinedRunsLeadsToCompare(String condition, String by) throws IOException {
        List<JmhJson> joined =
                List.of(result("B.c: 10 ns").field(condition, "17"), result("B.c: 8 ns").field(condition, "21"));

        assertThat(report("--by " + by, joined)).isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains("--by " + condition + " is not possible", "bench compare OLD NEW");
    }

    @Test
    void aParameterMayHaveTheNameOfACondition() throws IOException {
        assertThat(report("--by jvm", List.of(result("B.c jvm=a: 10 ns").field("jvm", "java"))))
                .isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains("measure a benchmark with two values of a parameter");
    }

    @Test
    void theWholeFileHasOneReference() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=old size=1: 10 ns", "B.c impl=new size=1: 10 ns",
                "B.c impl=new size=2: 20 ns", "B.c impl=old size=2: 10 ns");

        assertThat(report("--by impl --threshold 5%", results)).isEqualTo(FAILS);
        assertThat(output()).contains("new against old: time per operation 2.00×", "1 slower, 0 faster");
        assertThat(report("--by impl=new --threshold 5", results)).isEqualTo(PASSES);
        assertThat(output()).contains("old against new: time per operation 0.50×", "0 slower, 1 faster");
        assertThat(report("--by impl=typo", results)).isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains("no value 'typo'; choose from old, new");
    }

    @Test
    void aBenchmarkWithOtherValuesHasItsOwnFirstAsTheReference() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=list: 10 ns", "B.c impl=new: 10 ns",
                "Other.c impl=old: 10 ns", "Other.c impl=new: 20 ns");

        assertThat(report("--by impl --threshold 5", results)).isEqualTo(FAILS);
        assertThat(output()).contains("new against old: time per operation 2.00×").doesNotContain("Missing");
    }

    @Test
    void aGateAsksForTheReferenceIfTheBenchmarksBeginWithDifferentValues() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=new: 10 ns", "B.c impl=old: 10 ns",
                "Other.c impl=old: 10 ns", "Other.c impl=new: 20 ns");

        assertThat(report("--by impl --threshold 5", results)).isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains("name it with --by impl=new or --by impl=old");
        assertThat(report("--by impl=old --threshold 5", results)).isEqualTo(FAILS);
        assertThat(report("--by impl", results)).isEqualTo(PASSES);
        assertThat(output()).contains("Other.c, new against old: time per operation 2.00×");
    }

    @Test
    void theByFlagOverridesTheVariantParameter() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=old: 10 ns", "B.c impl=new: 9 ns",
                "Other.c variant=small: 1 ns", "Other.c variant=large: 9 ns");

        assertThat(report("--by impl --threshold 5", results)).isEqualTo(PASSES);
    }

    /** The file holds two runs with different lengths of iterations. Each has both variants. */
    @Test
    void joinedRunsKeepTheirVariantsTogether() throws IOException {
        List<JmhJson> results = new ArrayList<>();
        for (String length : List.of("1 s", "2 s")) {
            results.add(result("B.c variant=now: 1 ns").field("measurementTime", length).field("jvmArgs", "none"));
            results.add(result("B.c variant=x: 2 ns").field("measurementTime", length).field("jvmArgs", "-Xint"));
        }

        assertThat(report("--threshold 5", results)).isEqualTo(FAILS);
        assertThat(output()).contains("2 slower, 0 faster").doesNotContain("Missing");
    }

    @Test
    void methodsAreComparedWithinTheirClass() throws IOException {
        List<JmhJson> results = results(
                "Counters.plain: 10 ns", "Counters.locked: 30 ns",
                "Queues.linked: 8 ns", "Queues.plain: 2 ns");

        assertThat(report("", results)).isEqualTo(PASSES);
        assertThat(output()).contains("Counters.locked 30 ns/op", "To compare them, add --by method");
        assertThat(report("--by method", results)).isEqualTo(PASSES);
        assertThat(output()).contains("Counters, locked against plain: time per operation 3.00×",
                "Queues, plain against linked: time per operation 0.25×").doesNotContain("Missing");
        assertThat(json("verdicts.json").at("/comparisons/0/benchmark").asString()).isEqualTo("a.Queues.plain");
    }

    @Test
    void threadsMeansJmhsThreadsUnlessAParameterHasThatName() throws IOException {
        List<JmhJson> withJmhsThreads = List.of(result("B.c: 1 ns"), result("B.c: 3 ns").field("threads", 4));

        assertThat(report("--by threads", withJmhsThreads)).isEqualTo(PASSES);
        assertThat(output()).contains("threads=4 against threads=1: time per operation 3.00×");
        assertThat(report("--by threads", results("B.c threads=8: 1 ns", "B.c threads=9: 3 ns"))).isEqualTo(PASSES);
        assertThat(output()).contains("threads=9 against threads=8: time per operation 3.00×");
    }

    @Test
    void aNumericParameterGetsOnePlotAndItsLinesInOrder() throws IOException {
        List<JmhJson> results = results(
                "B.c impl=quick size=1000: 10 ns", "B.c impl=merge size=1000: 14 ns", "B.c impl=heap size=1000: 30 ns",
                "B.c impl=quick size=10: 1 ns", "B.c impl=merge size=10: 1.3 ns", "B.c impl=heap size=10: 1 ns",
                "B.c impl=quick size=100: 2 ns", "B.c impl=merge size=100: 2.6 ns", "B.c impl=heap size=100: 6 ns",
                "B.c impl=quick size=9000: 20 ns", "B.c impl=merge size=9000: 28 ns", "B.c impl=heap size=9000: 60 ns");

        assertThat(report("--by impl", results)).isEqualTo(PASSES);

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
    void numbersShareASectionButVersionsGetOneEach(String values, int sections) throws IOException {
        List<JmhJson> results = new ArrayList<>();
        for (String value : Splitter.on(' ').split(values)) {
            results.add(result("B.c impl=old: 1 ns").param("v", value));
            results.add(result("B.c impl=new: 3 ns").param("v", value));
        }

        assertThat(report("--by impl", results)).isEqualTo(PASSES);
        assertThat(Files.readAllLines(directory.resolve("report.txt"))).filteredOn(line -> line.startsWith("## B.c"))
                .hasSize(sections);
    }
}
