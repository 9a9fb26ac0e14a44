package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Release;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The results and exit statuses of the releases still work. */
class ReleasedTest extends AbstractReportTest {
    private static String results(Release release, String run) {
        return release.path("store/bench/" + run + "/results.json").toString();
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void comparesResults(Release release) throws IOException {
        String slower = release.expected("bench.slower");
        assertThat(bench("compare", results(release, "after"), results(release, "before"), "--out",
                directory.toString())).isEqualTo(1);
        assertThat(directory.resolve("comparison.html")).content().contains("), worse");
        assertThat(output.toString(StandardCharsets.UTF_8)).contains(slower + " slower, 0 faster");
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void reportsOnResults(Release release) {
        assertThat(bench("report", "--out", directory.toString(), results(release, "before"))).as(this::output)
                .isZero();
        assertThat(directory.resolve("report.txt")).content().contains(release.commit);
    }

    @ParameterizedTest
    @EnumSource(value = Release.class, from = "R20E1B48")
    void reportsOnAnExperiment(Release release) throws IOException {
        String verdict = "c1 against now: CPU time per request once warm " + release.expected("bench.warm-ratio");
        int status = bench("report", "--out", directory.toString(), results(release, "experiment"));

        assertThat(status).as(this::output).isZero();
        assertThat(directory.resolve("report.txt")).content()
                .containsIgnoringCase("while cold")
                .contains(verdict, release.commit);
    }

    @ParameterizedTest
    @EnumSource(value = Release.class, from = "E64FC9B")
    void verdictsHaveEachKey(Release release) throws IOException {
        assertVerdictsHaveEachKey(results(release, "before"));
        assertVerdictsHaveEachKey(results(release, "experiment"));
    }

    private void assertVerdictsHaveEachKey(String results) throws IOException {
        assertThat(bench("report", "--out", directory.toString(), results)).as(this::output).isZero();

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
