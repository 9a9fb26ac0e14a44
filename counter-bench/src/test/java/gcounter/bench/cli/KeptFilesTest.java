package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.JmhJson;
import gcounter.testkit.Needs;
import gcounter.testkit.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A report replaces only the files that {@code bench} has written. */
class KeptFilesTest extends AbstractReportTest {
    private static final List<JmhJson> FIRST = results("B.c: 10 ns");
    private static final List<JmhJson> SECOND = results("B.c: 77 ns");

    @ParameterizedTest
    @ValueSource(strings = {"report.md", "report.txt", "report.html", "verdicts.json", "plots/scores-1.svg"})
    void aReportWritesNothingIfTheUserHasOneOfItsFiles(String name) throws IOException {
        Files.createDirectories(directory.resolve("plots"));
        Path own = Files.writeString(directory.resolve(name), "Benchmarks\n\nThree weeks of work");

        assertThat(report("", results("B.c n=1: 10 ns", "B.c n=2: 20 ns"))).isEqualTo(BAD_ARGUMENTS);

        assertThat(output()).contains(own.toString(), "--out");
        assertThat(own).hasContent("Benchmarks\n\nThree weeks of work");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .containsExactlyInAnyOrder(own, directory.resolve("results.json"));
        }
    }

    @Test
    void aReportReplacesItsOwnFilesUntilOneIsEdited() throws IOException {
        Path markdown = directory.resolve("report.md");
        assertThat(report("", FIRST)).isZero();
        assertThat(report("", SECOND)).isZero();
        assertThat(markdown).content().contains("77");
        Files.writeString(markdown, "My conclusion", StandardOpenOption.APPEND);

        assertThat(report("", FIRST)).isEqualTo(BAD_ARGUMENTS);

        assertThat(markdown).content().endsWith("My conclusion");
    }

    @Test
    void aComparisonReplacesOnlyItsOwnFiles() throws IOException {
        assertThat(compare("", FIRST, SECOND)).isEqualTo(FAILS);
        assertThat(compare("", SECOND, FIRST)).isEqualTo(PASSES);
        Path own = Files.writeString(directory.resolve("comparison.md"), "Mine");

        assertThat(compare("", FIRST, SECOND)).isEqualTo(BAD_ARGUMENTS);

        assertThat(own).hasContent("Mine");
    }

    @Test
    void theReportOfAnEarlierReleaseIsNeitherReplacedNorCopied() throws IOException {
        Release.C85BE85B.copyStore(directory.resolve("store"));
        Path run = directory.resolve("store/bench/experiment");
        Path masked = directory.resolve("masked");
        String[] files = run.toFile().list();

        assertThat(bench("report", run.toString())).isEqualTo(BAD_ARGUMENTS);
        assertThat(output()).contains(run.resolve("report.md").toString(), "--out");
        assertThat(bench("report", run.toString(), "--out", masked.toString())).isZero();

        assertThat(run.toFile().list()).containsExactlyInAnyOrder(files);
        assertThat(run.resolve("report.md")).content().contains(Release.PASSWORD);
        for (String name : List.of("report.md", "report.txt", "report.html", "verdicts.json")) {
            assertThat(masked.resolve(name)).content().contains("-Dhttps.proxyPassword=***")
                    .doesNotContain(Release.PASSWORD);
        }
    }

    @ParameterizedTest
    @CsvSource({"-o, results.json", "-o, report.md", "-rff, results.json", "-rff, jmh.log"})
    void aRunRefusesToWriteTwoThingsToOneFile(String flag, String name) throws IOException {
        String file = directory.resolve(name).toString();

        assertThat(bench(List.of("run", "ParserBenchmark", "-rf", "csv", flag, file), "")).isEqualTo(BAD_ARGUMENTS);

        assertThat(output()).contains(file + " is one of the run's own files", flag);
    }

    @ParameterizedTest
    @CsvSource({"calibrate --same 1, results.json", "full, workbench.json", "full, results.json",
        "quick, jmh.log", "quick, flame-graphs", "quick, report.md", "quick, plots/node.svg"})
    void aCommandThatMeasuresRefusesAtItsStart(String command, String name) throws IOException {
        Needs.linux();
        Files.writeString(directory.resolve("README.md"), "<!-- figures: workbench -->\n<!-- end -->\n");
        Files.createDirectories(directory.resolve("plots"));
        Path own = Files.writeString(directory.resolve(name), "Mine");

        assertThat(bench(List.of(command.split(" ")), "")).as(this::output).isEqualTo(BAD_ARGUMENTS);

        assertThat(output()).contains(own.toString(), "--out");
        assertThat(own).hasContent("Mine");
    }
}
