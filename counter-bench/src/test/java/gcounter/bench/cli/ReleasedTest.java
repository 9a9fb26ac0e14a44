package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The flags, results and exit statuses of the releases still work. */
class ReleasedTest {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream text = new ByteArrayOutputStream();

    private static String results(String release, String run) {
        return Path.of("../maelstrom/src/test/released", release, "store/bench", run, "results.json").toAbsolutePath()
                .toString();
    }

    private int bench(String... args) {
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        return Bench.execute(directory, out, out, args);
    }

    /** Nothing is measured, because one flag is unknown; it has to be the only one. */
    @ParameterizedTest
    @ValueSource(strings = {"quick --out dir", "full --out dir", "list", "report results.json",
        "report --out dir results.json", "compare old.json new.json", "compare --threshold 5 old.json new.json",
        "compare --all old.json new.json", "readme --table speed --table add-path",
        "readme --from a.json --from b.json", "full --budget 30m", "resume dir",
        "calibrate --same 20 --slower 10 --percent 5 --budget 90s --out dir", "calibrate --explained 1",
        "calibrate --bursts 2", "compare --out dir old.json new.json",
        "compare --fail-on alloc,parts old.json new.json", "report --by impl results.json",
        "report --threshold 5 results.json", "report --fail-on alloc,parts results.json",
        "compare --less-is-better failures old.json new.json", "compare --more-is-better hits old.json new.json",
        "report --less-is-better failures results.json", "report --more-is-better hits results.json",
        "report --all results.json", "report --by impl=old results.json", "resume --budget 90s dir",
        "compare --exclude Map.put old.json new.json", "report --exclude Map.put results.json",
        "calibrate --controls 1"})
    void takesEachFlag(String line) {
        assertThat(bench(line.replaceFirst(" |$", " --unknown ").split(" "))).isEqualTo(254);
        assertThat(text.toString(StandardCharsets.UTF_8)).contains("Unknown option: '--unknown'");
    }

    /** {@code run} leaves the flags that it does not know to JMH, which names the first. */
    @ParameterizedTest
    @ValueSource(strings = {"--by impl", "--threshold 5", "--fail-on alloc,parts", "--by impl=old", "--all",
        "--less-is-better failures", "--more-is-better hits", "--exclude Map.put", "--out dir", "--budget 90s",
        "--rev HEAD", "--jdk dir", "--jvm-opts=-Xint", "--java-opts=-Xint", "--profile cpu", "--bisect"})
    void runTakesEachFlag(String flag) {
        assertThat(bench(("run " + flag + " --unknown").split(" "))).isEqualTo(254);
        assertThat(text.toString(StandardCharsets.UTF_8)).contains("unknown is not a recognized option");
    }

    @ParameterizedTest
    @CsvSource({"b89b819,1", "ca01803,2", "20e1b48,2", "e353ec9,2", "e64fc9b,2", "fd948d07,2", "ace35cf0,2",
        "31078f5f,2", "3bc13f3f,2"})
    void comparesResults(String release, int slower) {
        assertThat(bench("compare", results(release, "after"), results(release, "before"), "--out",
                directory.toString())).isEqualTo(1);
        assertThat(directory.resolve("comparison.html")).content().contains("), worse");
        assertThat(text.toString(StandardCharsets.UTF_8)).contains(slower + " slower, 0 faster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"b89b819", "ca01803", "20e1b48", "e353ec9", "e64fc9b", "fd948d07", "ace35cf0", "31078f5f",
        "3bc13f3f"})
    void reportsOnResults(String release) {
        assertThat(bench("report", "--out", directory.toString(), results(release, "before"))).as(text.toString())
                .isZero();
        assertThat(directory.resolve("report.txt")).content().contains(release);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "20e1b48  | c1 against now: CPU time per request once warm 1.57×",
        "e353ec9  | c1 against now: CPU time per request once warm 1.69×",
        "e64fc9b  | c1 against now: CPU time per request once warm 1.65×",
        "fd948d07 | c1 against now: CPU time per request once warm 1.57×",
        "ace35cf0 | c1 against now: CPU time per request once warm 1.01× (0.97 to 1.05)",
        "31078f5f | c1 against now: CPU time per request once warm 1.00× (0.94 to 1.07)",
        "3bc13f3f | c1 against now: CPU time per request once warm 1.00× (0.97 to 1.02)"})
    void reportsOnAnExperiment(String release, String verdict) {
        int status = bench("report", "--out", directory.toString(), results(release, "experiment"));

        assertThat(status).as(text.toString()).isZero();
        assertThat(directory.resolve("report.txt")).content()
                .containsIgnoringCase("while cold")
                .contains(verdict, release);
    }

    @ParameterizedTest
    @CsvSource({"e64fc9b,before", "e64fc9b,experiment", "fd948d07,before", "fd948d07,experiment",
        "ace35cf0,before", "ace35cf0,experiment", "31078f5f,before", "31078f5f,experiment",
        "3bc13f3f,before", "3bc13f3f,experiment"})
    void verdictsHaveEachKey(String release, String run) throws IOException {
        String results = results(release, run);
        assertThat(bench("report", "--out", directory.toString(), results)).as(text.toString()).isZero();

        List<String> released = keys(Path.of(results).resolveSibling("verdicts.json"));
        assertThat(released).contains("/comparisons/variant/name");
        assertThat(keys(directory.resolve("verdicts.json"))).containsAll(released);
    }

    private static List<String> keys(Path file) throws IOException {
        return keys("", new ObjectMapper().readTree(file.toFile())).toList();
    }

    /** The paths of all keys, without the positions in lists. */
    private static Stream<String> keys(String at, JsonNode part) {
        if (part.isArray()) {
            return part.valueStream().flatMap(element -> keys(at, element));
        }
        return part.properties().stream().flatMap(field -> Stream.concat(Stream.of(at + "/" + field.getKey()),
                keys(at + "/" + field.getKey(), field.getValue())));
    }
}
