package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.Processors;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.lab.run.Environment;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import gcounter.testkit.Needs;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import gcounter.testkit.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;

/** Runs of a moment, in this JVM. They need the list of benchmarks that JMH's annotation processor writes. */
class RunIT {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeAll
    static void besideOthers() {
        System.setProperty("jmh.ignoreLock", "true");
    }

    private int bench(String... args) {
        out.reset();
        err.reset();
        return Bench.execute(directory, new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8), args);
    }

    private int run(String... more) {
        List<String> args = new ArrayList<>(List.of("run", "AddPathBenchmark.handlers1$", "-p", "path=lock,node", "-p",
                "burst=64", "-f", "0", "-wi", "0", "-i", "1", "-r", "10ms", "--out", directory.toString()));
        args.addAll(List.of(more));
        return bench(args.toArray(String[]::new));
    }

    @Test
    void keepsWhatIsMeasuredAndResumes() throws Exception {
        Path file = directory.resolve("results.json");
        assertThat(run()).as(err::toString).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).containsSubsequence("[1/2] round 1", "[2/2] round 1");
        assertThat(Results.read(file).scores()).hasSize(2);
        assertThat(file).content().contains("\"jvm\":\"java\"");
        // As if it had been interrupted after the first case.
        List<String> lines = Files.readAllLines(file);
        Files.write(file, List.of("[", lines.get(1).replaceFirst(",$", ""), "]"));
        Path own = Files.writeString(Files.createDirectories(directory.resolve("plots")).resolve("mine.svg"), "Mine");
        assertThat(bench("resume", directory.toString())).as(err::toString).isZero();
        assertThat(own).hasContent("Mine");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("[2/2] round 1").doesNotContain("[1/2]");
        assertThat(Results.read(file).scores()).hasSize(2)
                .allMatch(score -> score.values(score.decisive()).forks() == 1);
        assertThat(directory.resolve("report.txt")).content().contains("lock", "node");
    }

    @Test
    @Thorough
    void resumeAddsRoundsWithAFurtherBudget() throws Exception {
        assertThat(run("--by", "path=node")).as(err::toString).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsPattern("lock against node: .*× \\(no interval\\)");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("bench resume " + directory + " --budget");

        assertThat(bench("resume", directory.toString(), "--budget", "1s")).as(err::toString).isZero();

        assertThat(Results.read(directory).scores()).hasSize(2).allMatch(score -> score.rounds() > 1);
    }

    @Test
    @Thorough
    void measuresEachOfSeveralBenchmarksByItself() throws Exception {
        assertThat(bench("run", "AddPathBenchmark.handlers[12]$", "-p", "path=lock,node", "-p", "burst=64", "-f", "0",
                "-wi", "0", "-i", "1", "-r", "10ms", "--out", directory.toString())).as(err::toString).isZero();
        assertThat(Results.read(directory).scores()).hasSize(4)
                .allMatch(score -> score.values(score.decisive()).forks() == 1);
    }

    @Test
    @Thorough
    void recordsWhatWasPinned() throws Exception {
        Needs.that(Processors.canConfine(), "Linux, taskset and two processors");

        assertThat(bench("run", "ContentionBenchmark.handlers[12]$", "ParserBenchmark", "-p", "path=lock,node", "-p",
                "burst=1", "-p", "parser=shapes,scanner", "-f", "1", "-wi", "1", "-w", "10ms", "-i", "1", "-r", "10ms",
                "--out", directory.toString())).as(err::toString).isZero();

        assertThat(directory.resolve("report.txt")).content().contains(
                "In ParserBenchmark.lines, each fork was pinned", "In ContentionBenchmark.handlers1, the handler was");
    }

    /** It has a process of its own, which finds a {@code taskset} that fails. */
    @Test
    @Thorough
    void recordsThatWholeNodesCouldNotBePinned() throws Exception {
        Path tools = Files.createDirectory(directory.resolve("tools"));
        Programs.write(tools.resolve("taskset"), "#!/bin/sh\nexit 1\n");

        runWith(Map.of("PATH", tools + ":" + System.getenv("PATH")), "OneAddBenchmark", "node=counter,mutex");

        assertThat(directory.resolve("run/report.txt")).content().contains("counter against mutex")
                .doesNotContainIgnoringCase("pinned");
    }

    @Test
    @Thorough
    void namesTheVariablesThatReachAMeasuredJvmAndResumesOnlyWithThem() throws Exception {
        Map<String, String> variables = Map.of("COUNTER_JAVA_OPTS", "-Xss2m", "JDK_JAVA_OPTIONS", "-Db=2");

        assertThat(runWith(variables, "ParserBenchmark", "parser=shapes"))
                .contains("processes inherited JDK_JAVA_OPTIONS='-Db=***'.");
        Files.move(directory.resolve("run"), directory.resolve("first run"));
        assertThat(runWith(variables, "OneAddBenchmark", "node=counter"))
                .contains("processes inherited COUNTER_JAVA_OPTS=-Xss2m JDK_JAVA_OPTIONS='-Db=***'.");
        try (Stream<Path> files = Files.find(directory, 3, (file, attributes) -> attributes.isRegularFile())) {
            assertThat(files.filter(file -> !file.endsWith("log"))).anyMatch(file -> file.endsWith("jmh.log"))
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("-Db=2"));
        }

        assertThat(Await.exit(start(Map.of(), "resume", directory.resolve("run").toString(), "--budget", "1m")))
                .isEqualTo(255);
        assertThat(directory.resolve("log")).content().contains("Different inherited variables:"
                + " COUNTER_JAVA_OPTS=-Xss2m JDK_JAVA_OPTIONS='-Db=***' for the stored rounds, none for new ones.");
    }

    @Test
    @Thorough
    void stopsBeforeItPoolsTheRoundsOfTwoNodes() throws Exception {
        Path node = Files.createDirectory(directory.resolve("maelstrom")).resolve("counter");
        Programs.write(node, "#!/bin/sh\n[ ! -f '" + directory.resolve("run/results.json") + "' ] || echo >>\"$0\"\n"
                + "exec '" + Repository.path("maelstrom/counter") + "' \"$@\"\n");

        Process run = start(Map.of("GCOUNTER_HOME", directory.toString()), "run", "OneAddBenchmark", "-p",
                "node=counter", "-f", "3", "-wi", "0", "-i", "1", "-r", "50ms", "--out", directory + "/run");

        assertThat(Await.exit(run)).isEqualTo(255);
        assertThat(directory.resolve("log")).content().contains(node + " has changed during the run");
        assertThat(Results.read(directory.resolve("run")).scores().get(0).rounds()).isOne();
    }

    @Test
    @Thorough
    void plainJmhShowsTheMeanOfACounter() throws Exception {
        Needs.linux();
        Options options = new CommandLineOptions("FloodBenchmark", "-p", "node=counter", "-p", "mix=mixed", "-p",
                "cores=all", "-f", "0", "-wi", "0", "-i", "3", "-r", "50ms");

        Result<?> cpu = new Runner(options).runSingle().getSecondaryResults().get("nodeCpu");

        assertThat(cpu.getStatistics().getN()).isEqualTo(3);
        assertThat(cpu.getScore()).isPositive().isEqualTo(cpu.getStatistics().getMean());
    }

    @Test
    @Thorough
    void aFlightRecordingOfJmhHasNoPassword() throws Exception {
        Process run = start(Map.of("JDK_JAVA_OPTIONS", "-Db=SECRET"), "run", "ParserBenchmark", "-p", "parser=shapes",
                "-f", "1", "-wi", "0", "-i", "1", "-r", "10ms", "-prof", "jfr", "--out", directory.toString());
        assertThat(Await.exit(run)).isZero();

        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(file -> file.endsWith("profile.jfr"))).singleElement().satisfies(file ->
                    assertThat(file).content(StandardCharsets.ISO_8859_1).isNotEmpty().doesNotContain("SECRET"));
        }
    }

    private String runWith(Map<String, String> variables, String benchmark, String param) throws Exception {
        return benchWith(variables, "run", benchmark, "-p", param, "-f", "1", "-wi", "0", "-i", "1", "-r", "50ms",
                "--out", directory.resolve("run").toString());
    }

    /** Runs {@code bench} in a process of its own, which has these variables. Returns its output. */
    private String benchWith(Map<String, String> variables, String... args) throws Exception {
        int status = Await.exit(start(variables, args));

        String output = Files.readString(directory.resolve("log"));
        assertThat(status).as(output).isZero();
        return output;
    }

    private Process start(Map<String, String> variables, String... args) throws Exception {
        List<String> words = new ArrayList<>(Jvm.command("-Djmh.ignoreLock=true", "-cp",
                System.getProperty("java.class.path"), Bench.class.getName()));
        words.addAll(List.of(args));
        ProcessBuilder command = new ProcessBuilder(words);
        command.redirectErrorStream(true).redirectOutput(directory.resolve("log").toFile());
        command.environment().putAll(variables);
        return command.start();
    }

    @Test
    @Thorough
    void wholeNodesTakeTurnsInOneFork() throws Exception {
        Needs.linux();
        assertThat(bench("run", "NodeBenchmark", "-p", "node=counter,mutex", "-p", "mix=mixed", "-p", "window=64", "-f",
                "1", "-wi", "0", "-i", "2", "-r", "50ms", "--out", directory.toString(), "-p", "options=--slots 1",
                "-rf", "csv", "-rff", directory.resolve("r.csv").toString())).as(err::toString).isZero();
        List<Score> scores = Results.read(directory).scores();
        assertThat(scores).extracting(score -> score.param("options")).containsExactly("--slots 1", "");
        // JMH writes numbers in the user's locale, and quotes those with a comma.
        Locale users = Locale.getDefault(Locale.Category.FORMAT);
        String cpu = String.format(users, "%f", scores.get(0).values("nodeCpu").mean());
        assertThat(directory.resolve("r.csv")).content().containsAnyOf("," + cpu + ",", ",\"" + cpu + "\",")
                .contains("'--slots 1");
        assertThat(directory.resolve("jmh.log")).content().containsOnlyOnce("# Fork: 1 of 1")
                .contains("# Measurement: 4 iterations, 50 ms each");
        assertThat(Results.read(directory).scores()).extracting(score -> score.param("node"))
                .containsExactly("counter", "mutex");
        assertThat(Results.read(directory).scores()).allMatch(score -> score.values("nodeCpu").mean() > 0)
                .allMatch(score -> score.values("coldCpu").mean() > 0);
    }

    @Test
    void doesWhatJmhsOptionsSay() {
        Path log = directory.resolve("my.log");
        Path csv = directory.resolve("my.csv");
        assertThat(run("-o", log.toString(), "-rf", "csv", "-rff", csv.toString(), "-prof", "gc")).as(err::toString)
                .isZero();
        assertThat(log).content().contains("# Measurement: 1 iterations, 10 ms each");
        assertThat(csv).content().contains(",64,", ",lock", ",node");
        assertThat(bench("resume", directory.toString())).as(err::toString).isZero();
        assertThat(bench("run", "-l", "NodeBenchmark")).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("NodeBenchmark.request").doesNotContain("AddPath");
    }

    private int variant(String options, String... more) {
        return bench(Stream.concat(Stream.of("run", "AddPathBenchmark.handlers1$", "-p", "burst=64", "-f", "1", "-wi",
                "0", "-i", "1", "-r", "10ms", "--out", directory.toString(), "--java-opts", options), Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    @Thorough
    void comparesCollectorsAndPrintsTheAnswerWithItsReason() throws Exception {
        assertThat(variant("g1=-XX:+UseG1GC", "--bisect", "--profile", "cpu")).as(err::toString).isEqualTo(125);
        assertThat(out.toString(StandardCharsets.UTF_8)).containsSubsequence("Report: ", "g1 against now: ",
                "(no interval)", "g1 against now", "everything else", "Differential flame graph: ");
        assertThat(directory.resolve("report.html")).content().contains("differential flame graph");
        String report = Files.readString(directory.resolve("report.txt"));
        assertThat(bench("report", directory.toString())).isZero();
        assertThat(directory.resolve("report.txt")).content().contains("everything else").isEqualTo(report);
    }

    private void git(String arguments) throws Exception {
        Needs.program("git");
        String command = "git -c user.name=test -c user.email=test@localhost -c commit.gpgsign=false " + arguments;
        assertThat(Await.exit(new ProcessBuilder(command.split(" ")).directory(directory.toFile()).start())).isZero();
    }

    @Test
    void aRevisionThatDoesNotExistEndsABisect() {
        Path repository = Path.of("..").toAbsolutePath().normalize();
        Needs.program("git");
        Needs.that(Files.exists(repository.resolve(".git")), "a clone of the sources");
        PrintStream both = new PrintStream(err, true, StandardCharsets.UTF_8);

        assertThat(Bench.execute(repository, both, both, "run", "AddPath", "--bisect", "--rev", "mistyped", "--out",
                directory.toString())).isEqualTo(255);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("'mistyped' is no revision");
    }

    @Test
    @Thorough
    void resumesAfterACommitButWithOtherProgramsOnlyIfTheUserSaysSo() throws Exception {
        Path page = Files.writeString(directory.resolve("README.md"), "first");
        git("init -q");
        git("add README.md");
        git("commit -qm first");
        assertThat(run()).as(err::toString).isZero();
        Files.writeString(page, "second");
        git("commit -qam second");
        assertThat(bench("resume", directory.toString())).as(err::toString).isZero();

        Environment stored = Results.read(directory).environment();
        Map<String, String> files = new TreeMap<>(stored.files());
        files.put("other.jar", "gone");
        stored.withPrograms(files, List.of()).write(Environment.beside(directory.resolve(Results.FILE)));
        assertThat(bench("resume", directory.toString())).isEqualTo(255);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("Changed: other.jar.");

        assertThat(bench("resume", directory.toString(), "--same-program", "--budget", "3s")).isZero();
        assertThat(directory.resolve("report.md")).content().contains("The rounds may differ in other.jar.");
    }

    @Test
    void aRunTakesTheDirectoryOfAnotherOnlyIfThatHasNoResult() throws Exception {
        assertThat(run("-p", "capacity=3")).isEqualTo(254); // fails only in its fork
        assertThat(run()).as(err::toString).isZero();
        String results = Files.readString(directory.resolve("results.json"));
        Environment environment = Results.read(directory).environment();

        assertThat(run()).isEqualTo(254);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains("holds the results of another run", "--out",
                "bench resume " + directory);
        assertThat(directory.resolve("results.json")).hasContent(results);
        assertThat(Results.read(directory).environment()).isEqualTo(environment);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o", "-rff"})
    void refusesToReplaceTheFileOfAnOption(String flag) throws Exception {
        Path own = Files.writeString(directory.resolve("mine"), "Mine");

        assertThat(run(flag, own.toString())).isEqualTo(254);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains(own + " exists", "with " + flag);
        assertThat(own).hasContent("Mine");
        assertThat(directory.resolve("results.json")).doesNotExist();
    }

    @Test
    @Thorough
    void theNumberOfForksOverrulesTheBudget() throws Exception {
        assertThat(bench("run", "AddPathBenchmark.handlers1$", "-p", "path=lock", "-p", "burst=64",
                "-f", "2", "-wi", "0", "-i", "1", "-r", "600ms", "--budget", "1s", "--out", directory.toString()))
                .isZero();
        assertThat(Results.read(directory).scores().get(0).rounds()).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("--budget has no effect");
    }

    @Test
    void refusesAParameterWithoutEffectBeforeTheFirstFork() {
        assertThat(run("-p", "queue=xadd")).isEqualTo(254);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains("queue has no effect on path=lock");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void namesTheDirectoryThatCantBeWritten() throws Exception {
        Path obstacle =
                Files.createDirectory(directory.resolve(".results.json." + ProcessHandle.current().pid() + ".new"));

        assertThat(run()).isEqualTo(255);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("can't be stored in " + directory, "bench resume");
        Files.delete(obstacle);
        assertThat(bench("resume", directory.toString())).as(err::toString).isZero();
    }

    @ParameterizedTest
    @CsvSource({"FloodBenchmark, 4", "IdleBenchmark, max", "., 2"})
    void rejectsThreadsForAWholeNodeBeforeAnyFork(String pattern, String threads) {
        assertThat(bench("run", pattern, "-t", threads, "--out", directory.toString())).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("-t must be 1, not " + threads).hasLineCount(1);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void namesTheOptionThatAJvmRejects() {
        assertThat(variant("bad=-XX:+NoSuchOption")).isEqualTo(255);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("Unrecognized VM option 'NoSuchOption'");
    }

    @Test
    @Thorough
    void saysWhereAProfilersOutputIsOrWhyThereIsNone() {
        assertThat(run("-prof", "stack")).as(err::toString).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("-prof is in " + directory.resolve("profiles"));
        assertThat(directory.resolve("profiles")).isDirectoryRecursivelyContaining("glob:**/output.txt");
        assertThat(run("-prof", "nonsense")).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("no such profiler", "--profile cpu");
        assertThat(directory.resolve("report.html")).as("the report of the run before").exists();
    }

    @Test
    @Thorough
    void namesWhatIsWrong() throws Exception {
        assertThat(run("-wm", "BULK")).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("-wm BULK");
        assertThat(run("-foe", "false")).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("-foe false");
        assertThat(run("-p", "path=none")).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("bench: no add path is called \"none\"; counter-bench/bench list shows all; JMH's log is");
        Files.delete(directory.resolve("results.json")); // of the values that work
        assertThat(run("-p", "burst=0")).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("-p burst takes a number of adds from 1 on, not 0");
        Files.deleteIfExists(directory.resolve("results.json"));
        assertThat(run("-p", "sink=none")).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("-p sink takes replies or checksum");
        Files.deleteIfExists(directory.resolve("results.json"));
        assertThat(bench("run", "NodeBenchmark", "-p", "window=0", "--out", directory.toString())).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("the window must be at least 1 request, not 0");
        assertThat(bench("run", "NoSuchBenchmark", "--out", directory.toString())).isEqualTo(254);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("NoSuchBenchmark").hasLineCount(1);
    }
}
