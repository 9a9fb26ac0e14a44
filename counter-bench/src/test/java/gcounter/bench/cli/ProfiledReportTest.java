package gcounter.bench.cli;

import static gcounter.bench.tool.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.JmhJson;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.lab.experiment.Stacks;
import gcounter.lab.profile.Profile;
import gcounter.lab.run.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the explanations that {@code bench report} gives for a run with flame graphs. */
class ProfiledReportTest extends AbstractReportTest {
    private static final Pattern VERDICT = Pattern.compile("(\\S+ against \\S+): .*×");
    private static final Pattern TITLE = Pattern.compile("(?m)(\\S+ against \\S+)\\n(?:µs per operation|% of CPU)");
    private static final String DIFFERENTIAL = "Differential flame graph: ";

    /** Our node takes 0.5 µs for a request, and any other takes 0.4 µs. */
    private static JmhJson node(String name) {
        return JmhJson.node(forks(name.equals("counter") ? 0.5 : 0.4)).param("node", name)
                .param("mix", "mixed").param("window", "4096");
    }

    private static List<JmhJson> nodes(String names) {
        return Stream.of(names.split(" ")).map(ProfiledReportTest::node).toList();
    }

    /** Stores results with a graph for each. Only the product spends a fifth of its time in {@code Lane.store}. */
    private static Path store(Path run, List<JmhJson> results, Function<ResultKey, String> fileName)
            throws IOException {
        Path file = Files.writeString(Files.createDirectories(run).resolve(Results.FILE), results.toString());
        for (Score score : Results.read(file).scores()) {
            Map<String, Double> weights = score.key().isProduct()
                    ? Map.of("p/Scanner.scan_[j]", 80.0, "p/Lane.store_[j]", 20.0) : Map.of("p/Scanner.scan_[j]", 80.0);
            String name = Profile.cpu.file(fileName.apply(score.key()));
            new Stacks(weights).draw(name, run.resolve(RunDirectory.FLAME_GRAPHS).resolve(name));
        }
        return run;
    }

    private void explain(String flags, List<JmhJson> results) throws IOException {
        store(directory, results, ResultKey::fileName);
        assertThat(report(flags, results)).as(this::output).isZero();
    }

    private List<String> sides(Pattern line) {
        return line.matcher(output()).results().map(found -> found.group(1)).distinct().toList();
    }

    @ParameterizedTest
    @CsvSource({
        "counter mutex,        '',                counter against mutex",
        "mutex counter,        '',                counter against mutex",
        "counter mutex,        --by node,         mutex against counter",
        "counter mutex,        --by node=mutex,   counter against mutex",
        "locked mutex counter, '',                counter against mutex;counter against locked",
        "locked mutex,         '',                mutex against locked",
        "floor queue,          '',                queue against floor"})
    void anExplanationHasTheSidesOfItsVerdict(String nodes, String flags, String expected) throws IOException {
        explain(flags, nodes(nodes));

        assertThat(sides(VERDICT)).containsExactly(expected.split(";"));
        assertThat(sides(TITLE)).containsExactly(expected.split(";"));
        assertThat(TITLE.matcher(output()).results()).hasSameSizeAs(expected.split(";"));
    }

    @Test
    void variantsBesideBaselinesAreExplainedLast() throws IOException {
        explain("--by mix", List.of(node("counter"), node("mutex"), node("counter").param("mix", "adds")));

        assertThat(sides(TITLE)).containsExactly("counter against mutex", "adds against mixed");
    }

    @Test
    void ourExtraCostIsPositive() throws IOException {
        explain("", nodes("counter mutex"));

        assertThat(output()).contains("once warm mutex counter change\nLane.store – 0.100 +0.100\n");
    }

    @Test
    void anAddPathAndItsBaselineAreOneProgram() throws IOException {
        explain("", Stream.of("lock", "node").map(path -> new JmhJson(
                "gcounter.bench.addpath.ContentionBenchmark.handlers2", forks(50)).param("path", path)).toList());

        assertThat(sides(TITLE)).isEqualTo(sides(VERDICT)).containsExactly("node against lock");
        assertThat(output()).contains("% of CPU time", "Lane.store – 20.000 +20.000", DIFFERENTIAL);
    }

    @ParameterizedTest
    @CsvSource({"avgt, false", "ss, true"})
    void onlyASingleShotIsExplainedWithItsCompiler(String mode, boolean hasCompiler) throws IOException {
        List<JmhJson> results = results("B.c n=1: 10 ns", "B.c n=2: 20 ns");
        results.forEach(result -> result.field("mode", mode));
        Path file = Files.writeString(directory.resolve(Results.FILE), results.toString());
        for (Score score : Results.read(file).scores()) {
            String name = Profile.cpu.file(score.key().fileName());
            new Stacks(Map.of("p/B.c_[j]", 80.0, "CompileBroker::compiler_thread_loop", 20.0))
                    .draw(name, directory.resolve(RunDirectory.FLAME_GRAPHS).resolve(name));
        }

        assertThat(report("--by n", results)).isZero();

        assertThat(output()).contains("% of CPU time");
        assertThat(output().contains("\ncompiling ")).isEqualTo(hasCompiler);
    }

    @Test
    void twoMethodsAreTwoPrograms() throws IOException {
        explain("--by method", results("B.get: 10 ns", "B.put: 20 ns"));

        assertThat(output()).contains("Flame graph of put: ", "Flame graph of get: ").doesNotContain(DIFFERENTIAL);
    }

    @Test
    void eachModeOfOurNodeHasADifferentialGraphOfItsOwn() throws IOException {
        explain("", nodes("counter mutex one_slot own_thread"));

        List<Path> graphs = output().lines().filter(line -> line.startsWith(DIFFERENTIAL))
                .map(line -> Path.of(line.substring(DIFFERENTIAL.length()))).toList();
        assertThat(graphs).satisfiesExactly(
                first -> assertThat(first).content().contains("counter against one_slot"),
                second -> assertThat(second).content().contains("counter against own_thread"));
        assertThat(output()).containsOnlyOnce("Flame graph of counter: ").containsOnlyOnce("Flame graph of mutex: ");
    }

    @Test
    void aRunOfAnOlderReleaseFollowsTheSameRulesAndKeepsItsFiles() throws IOException {
        store(directory, nodes("counter mutex"), ResultKey::fileNameWithoutHash);
        Path reversed = Files.createFile(directory.resolve("flame-graphs/difference-mutex-cpu.html"));

        assertThat(report("", nodes("counter mutex"))).isZero();

        assertThat(sides(TITLE)).containsExactly("counter against mutex");
        assertThat(directory.resolve("report.html")).content().contains("flame graph of mutex")
                .doesNotContain("difference-");
        assertThat(reversed).exists();
    }

    @Test
    void aReportInAnotherDirectorySaysWhereTheProfilesAre() throws IOException {
        Path run = store(directory.resolve("run"), nodes("counter mutex"), ResultKey::fileName);

        assertThat(bench(List.of("report", run.toString()), "")).isZero();

        assertThat(output()).containsOnlyOnce("the profiles stay in " + run.resolve("flame-graphs"));
        assertThat(directory.resolve("flame-graphs")).doesNotExist();
        assertThat(json("verdicts.json").toString()).doesNotContain("profiles");
    }

    @Test
    void noRemarkIsMadeBesideTheRunOrWithoutProfiles() throws IOException {
        explain("", nodes("counter mutex"));
        assertThat(output()).doesNotContain("the profiles");

        Path run = Files.createDirectories(directory.resolve("run/flame-graphs")).getParent();
        Files.copy(directory.resolve(Results.FILE), run.resolve(Results.FILE));
        assertThat(bench(List.of("report", run.toString()), "")).isZero();
        assertThat(output()).doesNotContain("the profiles");
    }
}
