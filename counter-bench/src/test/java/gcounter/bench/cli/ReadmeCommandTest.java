package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.catalog.Question;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.readme.Readmes;
import gcounter.bench.tool.readme.WorkbenchRuns;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Sample;
import gcounter.bench.tool.results.Score;
import gcounter.bench.tool.runner.Calibration;
import gcounter.lab.measurement.Figure;
import gcounter.lab.program.Conditions;
import gcounter.lab.run.Environment;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Ratio;
import gcounter.testkit.Repository;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** From canned results to the tables of the manual in a repository of its own. */
class ReadmeCommandTest {
    /** The figure of each variant in the picture; the others have 2. */
    private static final Map<String, Double> FIGURES = Map.of("counter", 1.0, "node", 1.0, "one_slot", 3.0,
            "own_thread", 6.0, "locked", 8.0, "no_groups", 0.4, "cas_per_add", 0.1, "striped", 7.0);

    @TempDir
    private Path home;

    private final List<Score> scores = new ArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int readme(String... args) {
        List<String> all = new ArrayList<>(List.of("readme"));
        all.addAll(List.of(args));
        err.reset();
        return Bench.execute(home, new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), all.toArray(String[]::new));
    }

    private static String place(String table) {
        return "<!-- figures: " + table + " -->\nSTALE\n<!-- end -->\n";
    }

    private Path write(String file, String text) throws IOException {
        Path path = home.resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text);
    }

    private String results() throws IOException {
        Path file = home.resolve("canned.json");
        new Results(scores, new Environment("bench readme", "abc1234", "2026-01-02T03:04:05Z", 60,
                "2 processors, Linux 6, Java 17", List.of("-XX:+UseSerialGC"), "1.37", 0, 0, 0.2, 0, 0, List.of(),
                Map.of(), null, null, null, null, null)).write(file);
        return file.toString();
    }

    /** Adds the figures of the picture, for these nodes and all add paths. */
    private void speed(String... nodes) {
        Map<ResultKey, Map<String, Figure>> sides = new LinkedHashMap<>(); // rows share sides
        for (PictureRow row : PictureRow.ALL) {
            Question question = row.question();
            String param = question.baselines().param();
            for (String variant : param.equals("node") ? List.of(nodes) : List.of("node", "striped", "adder+queue")) {
                Map<String, String> params = new HashMap<>(row.params());
                params.putAll(question.cases().only());
                params.put(param, variant);
                int threads = Integer.parseInt(params.getOrDefault("threads", "1"));
                params.remove("threads");
                String benchmark = question.benchmark().packageName() + "." + question.benchmark().name() + ".run";
                ResultKey key = new ResultKey(benchmark, "thrpt", threads, params);
                double value = FIGURES.getOrDefault(variant, 2.0);
                Figure figure = new Figure("ops/s", new ForkValues(value, value, value));
                sides.computeIfAbsent(key, unseen -> new HashMap<>()).put(row.figure(), figure);
            }
        }
        sides.forEach((key, figures) -> scores.add(new Score(key, Conditions.NONE, figures)));
    }

    private void add(String benchmark, double score, Map<String, String> params, Map<String, Double> others) {
        scores.add(Score.single("gcounter.bench.wholenode." + benchmark, params, "ops/s", score, others));
    }

    @Test
    void drawsTablesBetweenTheirMarkers() throws Exception {
        Path first = write("README.md", "Before `<!-- figures: none -->`\n\n" + place("speed") + "\nAfter\n");
        Path second = write("a module/README.md", place("speed"));
        Path other = write("another/README.md", "No figures.\n");
        speed("floor", "counter", "one_slot", "own_thread", "locked", "queue", "mutex", "no_groups", "cas_per_add");
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(first).content()
                .startsWith("Before `<!-- figures: none -->`\n\n<!-- figures: speed -->\n<picture>")
                .contains("src=\"counter-bench/results/plots/overview.svg")
                .contains("Measured on 2026-01-02 by `counter-bench/bench readme` at commit abc1234:"
                        + " 2 processors, Linux 6, Java 17.")
                .contains("Each row has 3 rounds.\n")
                .contains("20 % of the machine was used by other programs.")
                .endsWith("\n<!-- end -->\n\nAfter\n").doesNotContain("STALE");
        assertThat(second).content().contains("srcset=\"../counter-bench/results/plots/overview-narrow.svg");
        assertThat(home.resolve("counter-bench/results/plots/overview.svg")).content()
                .containsSubsequence("No read before the CAS", "4.00× (4.00 to 4.00), better",
                        "Group commit", "5.00× (5.00 to 5.00), better",
                        "against queue-node", "0.50× (0.50 to 0.50), worse",
                        "itself with a lock", "0.13× (0.13 to 0.13), worse",
                        "All together", "0.50× (0.50 to 0.50), worse",
                        "Less is better",
                        "Extra slots", "0.33× (0.33 to 0.33), better",
                        "Flat combining", "0.17× (0.17 to 0.17), better",
                        "Beside busy handlers", "0.14× (0.14 to 0.14), better",
                        "CPU time", "0.50× (0.50 to 0.50), better")
                .doesNotContain("floor-node");
        assertThat(other).content().isEqualTo("No figures.\n");
    }

    @Test
    void drawsTheSmallPictureIntoFilesOfItsOwn() throws Exception {
        Path file = write("README.md", place("ideas"));
        speed("counter", "one_slot", "own_thread", "locked", "queue", "mutex", "no_groups", "cas_per_add");
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content().contains("plots/ideas.svg", "plots/ideas-narrow.svg");
        assertThat(home.resolve("counter-bench/results/plots/ideas.svg")).content()
                .containsSubsequence("one CAS for all", "5.00×", "better", "No lock", "0.13×", "worse");
        assertThat(home.resolve("counter-bench/results/plots/overview.svg")).doesNotExist();
    }

    @Test
    void drawsTheRowsThatAnOlderReleaseHasMeasured() throws Exception {
        Path file = write("README.md", place("ideas") + place("speed"));
        speed("counter", "one_slot", "own_thread", "locked", "mutex", "no_groups", "cas_per_add");

        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content().containsSubsequence("lack 2 of 8 rows.", "lack 3 of 16 rows.");
        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsPattern("left out of the picture ideas: A flood .*, counter against queue");
        assertThat(home.resolve("counter-bench/results/plots/overview.svg")).content()
                .containsSubsequence("Group commit", "5.00×", "itself with a lock", "0.13×")
                .doesNotContain("queue-node");
    }

    @Test
    void drawsTheAddPathAndTheQuestions() throws Exception {
        Path file = write("README.md", place("questions") + place("add-path"));
        for (String path : List.of("node", "lock")) {
            ResultKey key = new ResultKey("gcounter.bench.addpath.AddPathBenchmark.handlers4", "thrpt", 4,
                    Map.of("path", path, "burst", "1"));
            scores.add(Sample.score(key, "ops/us", path.equals("node") ? 60 : 20));
        }
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content()
                .contains("| The hand-over alone: 4 handlers | speed 3.00× (no interval), can't tell"
                        + " | `lock` | 60 ops/µs | 1 |")
                .contains("""
                        | adds/µs | 4 handlers | rounds |
                        | --- | ---: | ---: |
                        | node | 60 | 1 |
                        | lock | 20 | 1 |
                        """);
    }

    @Test
    void drawsTheReadmesTableFromTheCommittedResults() throws Exception {
        Path file = write("README.md", place("mutex"));

        assertThat(readme("--from", Repository.path(Readmes.RESULTS).toString())).as(err::toString).isZero();
        assertThat(file).content().containsSubsequence("| a flood, all cores | speed ", "| a flood, one core | speed ",
                "| a store 20 ms away, pinned | p50 latency ", "Measured on");
    }

    @Test
    void theReadmesTableSaysPinnedOnlyIfTheRunCouldPin() throws Exception {
        Path file = write("README.md", place("mutex"));
        ArrayNode entries = committedEntries();
        entries.forEach(entry -> ((ObjectNode) entry).put("pinning", "impossible"));

        assertThat(readme("--from", write("free.json", entries.toString()).toString())).as(err::toString).isZero();
        assertThat(file).content().contains("| a store 20 ms away | p50 latency ").doesNotContain("pinned");
    }

    @Test
    void drawsBothTablesFromAnOlderRunWithoutTheDisruptorAndTheOptimisingCompiler() throws Exception {
        Path file = write("README.md", place("mutex") + place("sinks"));
        ArrayNode entries = committedEntries();
        entries.removeIf(entry -> entry.at("/params/path").asString().startsWith("disruptor"));
        entries.removeIf(entry -> entry.at("/params/compiler").asString().equals("c2"));

        assertThat(readme("--from", write("older.json", entries.toString()).toString())).as(err::toString).isZero();
        assertThat(file).content().contains("| a flood, one core |", "sink | adder+queue | striped | lock | rounds |")
                .doesNotContain("optimising", "disruptor");
    }

    @Test
    void leavesTheContentionTableAloneIfARunHasOnlySomeOfItsCells() throws Exception {
        Path file = write("README.md", place("mutex") + place("contention"));
        ArrayNode entries = committedEntries();
        entries.removeIf(entry -> entry.get("benchmark").asString().endsWith("ContentionBenchmark.handlers1"));

        assertThat(readme("--from", write("part.json", entries.toString()).toString())).as(err::toString).isZero();
        assertThat(file).content().contains("| a flood, one core |").endsWith(place("contention"));
    }

    private static ArrayNode committedEntries() throws IOException {
        return (ArrayNode) new ObjectMapper().readTree(Repository.path(Readmes.RESULTS).resolve(Results.FILE).toFile());
    }

    @Test
    void printsATableThatNoPageQuotes() throws Exception {
        Path file = write("README.md", place("ideas"));
        flood("counter", "mixed", "all");
        flood("mutex", "mixed", "all");

        assertThat(readme("--from", results(), "--table", "questions")).as(err::toString).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("| A flood through a whole node: mixed, all cores |");
        assertThat(file).content().isEqualTo(place("ideas"));
    }

    @Test
    void eachQuestionShowsTheCasesOfThePicture() throws Exception {
        Path file = write("README.md", place("questions"));
        for (String node : List.of("counter", "mutex")) {
            flood(node, "adds", "all");
            flood(node, "mixed", "all");
            flood(node, "mixed", "one");
        }
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content().doesNotContain("adds, all cores").containsSubsequence(
                "| A flood through a whole node: mixed, all cores |",
                "| A flood through a whole node: mixed, one core |",
                "| The node's CPU time in a flood: mixed, all cores |",
                "| The node's CPU time in a flood: mixed, one core |");
    }

    @Test
    void ourOwnOptionsHaveATableOfTheirOwn() throws Exception {
        Path baselines = write("README.md", place("questions"));
        Path options = write("options.md", place("options"));
        Map.of("shapes", 10, "scanner", 30, "databind", 150).forEach((parser, nanos) -> scores.add(Sample.score(
                new ResultKey("gcounter.bench.parser.ParserBenchmark.lines", "avgt", 1, Map.of("parser", parser)),
                "ns/op", nanos, nanos)));
        Map.of("park", 1.0, "spin", 5000.0).forEach((idle, cpu) ->
                add("IdleBenchmark.nap", 1, Map.of("idle", idle), Map.of("cpu", cpu)));
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(baselines).content().containsPattern("0.0667×.*better.*`databind`")
                .doesNotContain("scanner", "spin");
        assertThat(options).content().containsPattern("0.33×.*better.*`scanner`").contains("`spin`")
                .doesNotContain("databind");
    }

    @Test
    void aFloodWithTheOptimisingCompilerSaysSo() throws Exception {
        Path file = write("README.md", place("questions"));
        flood("counter", "mixed", "all");
        flood("mutex", "mixed", "all");
        Map.of("counter", 6, "mutex", 3).forEach((node, rate) -> add("FloodBenchmark.requests", rate,
                Map.of("node", node, "mix", "mixed", "cores", "all", "compiler", "c2"), Map.of()));
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content().containsPattern("A flood through a whole node.* \\| 1 ops/s")
                .containsPattern("with the optimising compiler on all sides.* \\| 6 ops/s");
    }

    private void flood(String node, String mix, String cores) {
        add("FloodBenchmark.requests", 1, Map.of("node", node, "mix", mix, "cores", cores), Map.of("nodeCpu", 0.1));
    }

    @Test
    void drawsTestsOfTheWorkbenchAndTheDaemon() throws Exception {
        Path file = write("module/part/doc/page.md", place("workbench") + place("daemon"));
        write("README.md", "");
        write("target/package/doc/README.md", place("of-another-release"));
        for (String flags : WorkbenchRuns.FLAGS) {
            scores.add(Score.single(WorkbenchRuns.TEST, Map.of("flags", flags), "operations/s", 99.7,
                    Map.of("p50", 1.25, "p99", 6.4, "messages", 0.75)));
        }
        scores.add(load(7, 2.5).pooledWith(load(70, 2.5)));
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content().contains(" --nemesis partition` | 99.7 | 1.25 | 6.4 | 0.75 | 1 |\n")
                .contains("` | 99,000 | 1.5 | 7 to 70 | 2.5 | 2 |\n");
    }

    @Test
    void saysThatTheDaemonsCpuTimeWasNotMeasured() throws Exception {
        Path file = write("README.md", place("daemon"));
        scores.add(load(7, Double.NaN).pooledWith(load(70, Double.NaN)));

        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content().contains("| 7 to 70 | not measured | 2 |\n");
    }

    private static Score load(double p99, double cpu) {
        return Score.single(WorkbenchRuns.LOAD, Map.of("flags", WorkbenchRuns.LOAD_FLAGS), "operations/s", 99_000,
                Map.of("p50", 1.5, "p99", p99, "cpu", cpu));
    }

    @Test
    void drawsTheCalibration() throws Exception {
        Path file = write("README.md", place("calibration"));
        scores.add(new Calibration(Calibration.Kind.STEADY, 0).score(1, new Ratio(1.01, 0.99, 1.03, 9), 0));
        scores.add(new Calibration(Calibration.Kind.STEADY, 5).score(1, new Ratio(1.05, 1.03, 1.07, 8), 0));
        assertThat(readme("--from", results())).as(err::toString).isZero();
        assertThat(file).content().contains("| itself | 1 of 1 | 1 of 1 | 1 | 0 | 0 | 0 | 1.01× | 9 |\n")
                .contains("| one that takes 5 % more CPU time | 1 of 1 | 1 of 1 | 0 | 1 | 0 | 0 | 1.05× | 8 |\n");
    }

    @Test
    void aMissingFigureLeavesEverythingAsItWas() throws Exception {
        Path file = write("README.md", place("speed"));
        flood("counter", "mixed", "all");
        assertThat(readme("--from", results())).isEqualTo(255);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("bench: the table speed lacks a figure:"
                + " Batching: 128 adds in flight, by the store's round trip (Store 1 ms away),"
                + " no_groups against cas_per_add;"
                + " measure it with: counter-bench/bench readme --table speed\n");
        assertThat(file).content().isEqualTo(place("speed"));
    }

    @Test
    void leavesFilesAloneOutsideOfARepository() throws Exception {
        Path file = write("another clone/README.md", place("speed"));
        speed("floor", "counter", "one_slot", "own_thread", "locked", "queue", "mutex", "no_groups", "cas_per_add");
        fails("no page has a line", "--from", results());
        assertThat(file).content().isEqualTo(place("speed"));
    }

    @Test
    void mistakesAreNamed() throws Exception {
        speed("counter");
        String results = results();
        fails("no page has a line <!-- figures: NAME -->", "--from", results);
        write("README.md", place("speeed"));
        fails("README.md has figures called \"speeed\", which is none of [speed, add-path", "--from", results);
        write("README.md", "<!-- figures: speed -->\n\n<!-- figures: add-path -->\n<!-- end -->\n");
        fails("the figures \"speed\" have no end: put a line <!-- end -->", "--from", results);
        write("README.md", place("daemon"));
        fails("has figures for none of the manual's tables", "--from", results);
        fails("the table daemon lacks a figure", "--from", results, "--table", "daemon");
        write("README.md", place("questions"));
        scores.clear();
        add("NodeBenchmark.request", 1, Map.of("node", "floor", "mix", "adds", "window", "64"), Map.of());
        fails("there are no figures for the table questions", "--from", results());
        fails("nothing.json can't be read", "--from", "nothing.json");
        assertThat(readme("--table", "fast")).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("--table is \"fast\", which is none of");
    }

    private void fails(String message, String... args) {
        assertThat(readme(args)).as("%s", List.of(args)).isEqualTo(255);
        assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("bench: ").contains(message).hasLineCount(1);
    }
}
