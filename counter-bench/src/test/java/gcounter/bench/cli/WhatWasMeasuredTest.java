package gcounter.bench.cli;

import static gcounter.bench.tool.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.JmhJson;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests the remarks on a run that has measured something other than its command suggests. */
class WhatWasMeasuredTest extends AbstractReportTest {
    private static final List<JmhJson> NODE = List.of(JmhJson.node(forks(0.5)));

    /** Writes the record beside a file of results. The fields are JSON with single quotes. */
    private void storeEnvironment(String stem, String fields) throws IOException {
        Files.writeString(directory.resolve(stem + ".environment.json"), "{" + fields.replace('\'', '"') + "}");
    }

    private List<String> remarks(String file) throws IOException {
        return json(file).get("remarks").valueStream().map(JsonNode::asString).toList();
    }

    private void assertInAnswerAndReport(String remark) throws IOException {
        assertThat(output()).containsOnlyOnce(remark);
        assertThat(directory.resolve("report.txt")).content().containsOnlyOnce(remark);
        assertThat(remarks("verdicts.json")).contains(remark);
    }

    @Test
    void aReportNamesTheInheritedVariables() throws IOException {
        storeEnvironment("results", "'variables': {'COUNTER_JAVA_OPTS': '-Xint'}");

        assertThat(report("", NODE)).isZero();

        assertInAnswerAndReport("The measured processes inherited COUNTER_JAVA_OPTS=-Xint.");
    }

    private static JmhJson ofPlainJmh(String line, String password) {
        return result(line).field("jvm", "/usr/bin/java").field("jvmArgs", List.of("-Xint", "-Dpassword=" + password));
    }

    @Test
    void theOptionsOfPlainJmhAreMaskedAndStillKeepRunsApart() throws IOException {
        List<JmhJson> joined = List.of(
                ofPlainJmh("B.c impl=a: 10 ns", "first"), ofPlainJmh("B.c impl=b: 20 ns", "first"),
                ofPlainJmh("B.c impl=a: 10 ns", "other"), ofPlainJmh("B.c impl=b: 30 ns", "other"));

        assertThat(report("--by impl", joined)).isZero();

        assertThat(output()).contains("2.00×", "3.00×", "-Dpassword=***] #2");
        for (String name : List.of("report.md", "report.txt", "report.html", "verdicts.json")) {
            assertThat(directory.resolve(name)).content().doesNotContain("=first", "=other");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {}        | {}        |
            null      | {}        |
            null      | null      |
            {}        | {'A':'1'} | Different inherited variables: none for old, A=1 for new.
            {'A':'1'} | {'A':'2'} | Different inherited variables: A=1 for old, A=2 for new.
            {'A':'1'} | {'A':'1'} | The measured processes inherited A=1.
            null      | {'A':'1'} | The new run inherited A=1.
            {'A':'1'} | null      | The old run inherited A=1.
            """)
    void variablesThatWereNotRecordedAreUnknownAndNotDifferent(String old, String now, String remark)
            throws IOException {
        storeEnvironment("old", old.equals("null") ? "" : "'variables': " + old);
        storeEnvironment("new", now.equals("null") ? "" : "'variables': " + now);

        assertThat(compare("", NODE, NODE)).isEqualTo(PASSES);

        assertThat(remarks("comparison.json")).isEqualTo(remark == null ? List.of() : List.of(remark));
    }

    @Test
    void aComparisonNamesTheRunWhoseRoundsHadDifferentVariables() throws IOException {
        storeEnvironment("old", "'variables': {}");
        storeEnvironment("new", "'variables': {}, 'resumedWith': [{'A': '1'}]");

        assertThat(compare("", NODE, NODE)).isEqualTo(PASSES);

        assertThat(remarks("comparison.json")).containsExactly(
                "In the new run: Different inherited variables: none for the first rounds, A=1 for later ones.");
    }

    private static JmhJson addPath(String path) {
        return new JmhJson("gcounter.bench.addpath.AddPathBenchmark.handlers2", forks(50)).param("path", path);
    }

    private static List<JmhJson> twoValues(Supplier<JmhJson> result, String param, String first, String second) {
        return List.of(result.get().param(param, first), result.get().param(param, second));
    }

    @Test
    void aComparisonOfQueuesIsRefusedForAPathThatHasNone() throws IOException {
        assertThat(report("--by queue", twoValues(() -> addPath("node"), "queue", "array", "xadd")))
                .isEqualTo(BAD_ARGUMENTS);

        assertThat(output()).contains("queue has no effect on path=node");
    }

    @Test
    void aQueueThatIsReadIsCompared() throws IOException {
        assertThat(report("--by queue", twoValues(() -> addPath("adder+queue"), "queue", "array", "xadd"))).isZero();
        assertThat(output()).contains("xadd against array").doesNotContain("no effect");

        assertThat(report("--by queue", results("B.c path=a queue=x: 10 ns", "B.c path=a queue=y: 10 ns"))).isZero();
        assertThat(output()).contains("y against x").doesNotContain("no effect");
    }

    @Test
    void onlyTheNodeThatUsesAStoreGetsAVerdictOnIt() throws IOException {
        List<JmhJson> results = Stream.of("floor", "mutex").flatMap(node -> twoValues(
                () -> new JmhJson("gcounter.bench.wholenode.StoreBenchmark.add", forks(50)).param("node", node),
                "storeMicros", "0", "1000").stream()).toList();

        assertThat(report("--by storeMicros --threshold 5", results)).isEqualTo(PASSES);

        assertThat(json("verdicts.json").get("comparisons")).singleElement()
                .satisfies(row -> assertThat(row.at("/params/node").asString()).isEqualTo("mutex"));
    }
}
