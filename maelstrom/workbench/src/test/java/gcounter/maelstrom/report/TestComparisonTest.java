package gcounter.maelstrom.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestComparisonTest {
    @TempDir
    private Path directory;

    private Path run(String name, String valid, int rate, double achieved, boolean withLatencies) throws Exception {
        Path run = Files.createDirectories(directory.resolve(name));
        Files.writeString(run.resolve("results.json"), """
                {"valid?": %s, "rate": {"asked": %s, "achieved": %s, "limit": null}, "stats": {"fail-count": 0},
                 "latency": {"unit": "ms", "add": {"p50": 1.5}}, "node-cpu": {"us-per-op": %s},
                 "test": {"bin": "node", "rate": %s, "nodes": ["n0", "n1"]}}
                """.formatted(valid, rate, achieved, 2 * rate, rate));
        if (withLatencies) {
            History history = new History();
            history.complete(history.begin(Operation.ADD, 0, 0, 0, 0, 1), 2_000_000, 1);
            history.complete(history.begin(Operation.ADD, 0, 0, 0, 0, 1), 9_000_000, 1);
            new LatencySummary(history, 0).write(run.resolve("latency.hlog"));
        }
        return run.toRealPath();
    }

    @Test
    void saysWhatDifferedAndByWhatRatio() throws Exception {
        Path a = run("a", "true", 100, 100, true);
        Path b = run("b", "\"unknown\"", 200, 150, true);
        assertThat(TestComparison.of(a, b).text()).isEqualTo("A  " + a + "  valid\nB  " + b + "  no verdict\n" + """

                option  A    B
                rate    100  200

                figure                A    B  B / A
                rate asked          100  200  2.00×
                rate achieved       100  150  1.50×
                node-cpu us-per-op  200  400  2.00×
                latency add p50     1.5  1.5  1.00×
                """);
    }

    @Test
    void showsWhatTheyWereMeasuredWithWhereThatDiffers() throws Exception {
        Path a = run("a", "true", 100, 100, true);
        Path b = run("b", "true", 100, 100, true);
        Path results = b.resolve("results.json");
        Files.writeString(results, Files.readString(results).replaceFirst("\\{", """
                {"conditions": {"jdk": "25", "java-opts": "-Xint <b>", "COUNTER_JAVA_OPTS": "-Xint -Dkey=abc"},"""));
        TestComparison comparison = TestComparison.of(a, b);
        assertThat(comparison.text()).contains("Both had the same options.\n\n" + """
                measured with      A  B
                jdk                –  25
                java-opts          –  -Xint <b>
                COUNTER_JAVA_OPTS  –  -Xint -Dkey=***
                """);
        assertThat(comparison.page(test -> "/" + test.getFileName()).text())
                .contains("-Xint &lt;b&gt;", "<a href=\"/b\">" + b + "</a>")
                .containsSubsequence("<h2>Ratios", "<h2>Latency", "<h2>All figures");
    }

    private Path ofJepsen(String name, String flags) throws Exception {
        Path run = Files.createDirectories(directory.resolve(name));
        Files.writeString(run.resolve("results.edn"), "{:stats {:count 7}, :workload {}, :valid? true}");
        if (!flags.isEmpty()) {
            Files.writeString(run.resolve("jepsen.log"), "INFO\tjepsen.core: Command line:\nlein run test " + flags);
        }
        return run;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --rate 1       | --rate 1 | Both had the same options.
            --rate 1       | --rate 2 | command line  lein run test --rate 1  lein run test --rate 2
            --password abc | ''       | command line  lein run test --password ***  unknown
            ''             | ''       | command line  unknown  unknown
            """)
    void takesTheOptionsOfJepsensMaelstromFromItsLog(String a, String b, String line) throws Exception {
        assertThat(TestComparison.of(ofJepsen("a", a), ofJepsen("b", b)).text()).contains(line);
    }

    @Test
    void drawsBothLatenciesInOnePicture() throws Exception {
        String page = TestComparison.of(run("a", "true", 1, 1, true), run("b", "false", 1, 1, true))
                .page(Path::toString).text();
        assertThat(page).contains("Latency of adds", "both had the same options", "not valid",
                "Latency of reads: there is nothing to show.");
    }

    @Test
    void doesWithoutLatenciesThatWereNotKept() throws Exception {
        String page = TestComparison.of(run("a", "true", 1, 1, false), run("b", "true", 1, 1, true))
                .page(Path::toString).text();
        assertThat(page).contains("Latency of adds: a curve ");
    }

    @Test
    void refusesWhatIsNoTest() throws Exception {
        Path run = run("a", "true", 1, 1, false);
        refuses(directory.resolve("none"), run, "There is no directory '" + directory.resolve("none") + "'");
        refuses(run, directory, "'" + directory + "' is not the directory of a test: it has no results.json");
        Path foreign = Files.createDirectories(directory.resolve("foreign"));
        Files.writeString(foreign.resolve("results.json"), "[1, 2]");
        refuses(foreign, run, "does not hold a test's results");
        Files.writeString(foreign.resolve("results.json"), "{:valid? true}");
        refuses(run, foreign, "results.json' ends early or is not JSON, as its line 1 shows");
        Files.writeString(foreign.resolve("results.json"), "{\n\"valid?\": {");
        refuses(run, foreign, "results.json' ends early or is not JSON, as its line 2 shows");
    }

    @Test
    void refusesLatenciesThatWereCutOff() throws Exception {
        Path cut = run("a", "true", 1, 1, true);
        Path log = cut.resolve("latency.hlog");
        String whole = Files.readString(log);
        Files.writeString(log, whole.substring(0, whole.indexOf("Tag=add") + 9));
        refuses(cut, cut, "'" + log + "' is damaged: no latencies can be read from it");
    }

    private static void refuses(Path a, Path b, String sentence) {
        assertThatThrownBy(() -> TestComparison.of(a, b)).isInstanceOf(NotATestException.class)
                .hasMessageContaining(sentence);
    }
}
