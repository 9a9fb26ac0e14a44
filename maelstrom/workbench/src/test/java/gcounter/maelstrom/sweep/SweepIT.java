package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import gcounter.maelstrom.cli.Main;
import gcounter.maelstrom.endtoend.TestNode;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sweeps of real tests. */
@Execution(ExecutionMode.CONCURRENT)
class SweepIT {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Path bin;

    /** The workbench's test node misbehaves as its argument says. */
    @BeforeEach
    void writeLauncher() throws IOException {
        bin = Jvm.script(directory.resolve("test node"), "-Xmx64m", "-Dtraces=" + directory,
                "-cp", Repository.path("maelstrom/workbench/target/test-classes").toString(), TestNode.class.getName());
    }

    /** A killed process stays listed for a moment. */
    @AfterEach
    void noNodeIsLeft() {
        assertThat(ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("-Dtraces=" + directory)))
                .allSatisfy(node -> assertThat(node.onExit()).succeedsWithin(Await.DEADLINE));
    }

    private int sweep(String... flags) {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute(arguments(flags).toArray(String[]::new));
    }

    private List<String> arguments(String... flags) {
        List<String> args = new ArrayList<>(List.of("sweep", "--bin", "good=" + bin, "--node-count", "1",
                "--concurrency", "4n", "--time-limit", "1", "--warm-up", "0", "--recovery-time", "0.5",
                "--with", "--seed 1")); // its first operation is an add, so a test is valid however few follow
        args.addAll(List.of(flags));
        return args;
    }

    @Test
    void goesOnWhereItStopped() throws Exception {
        Path sweep = directory.resolve("store/sweep/mine");
        assertThat(sweep("--name", "mine", "--rate", "100,50", "--", "correct")).isZero();
        assertThat(err.toString()).contains("[1/2] good at 50/s", "[2/2] good at 100/s");
        assertThat(out.toString()).contains("add p50 ms", "messages/s", "Latencies cover seconds 0 to 1 of each test.")
                .doesNotContain("partial")
                .endsWith(sweep.resolve("report.html") + "\n");
        assertThat(Files.readAllLines(sweep.resolve("sweep.csv"))).hasSize(3);
        Files.delete(sweep.resolve("002-good-100-1/results.json"));
        err.getBuffer().setLength(0);
        assertThat(sweep("--name", "mine", "--rate", "100,50", "--resume", "--", "correct")).isZero();
        assertThat(err.toString()).startsWith("1 of 2 tests have been run before.\n[2/2] good at 100/s");
        assertThat(sweep.resolve("report.html")).content().contains("good: " + bin.toRealPath(), "Machine: ");

        assertThat(sweep("--name", "mine", "--rate", "100,50", "--", "correct")).isEqualTo(254);
        assertThat(err.toString()).contains("exists: go on with --resume, replace its results with --again");
        assertThat(sweep("--name", "mine", "--rate", "100", "--resume", "--", "correct")).isEqualTo(254);
        assertThat(err.toString()).contains("holds no sweep with these flags");
    }

    @Test
    @Thorough
    void eachSweepIsNewAndTheNewestCanGetMoreRounds() throws Exception {
        assertThat(sweep("--rate", "100", "--", "correct")).isZero();
        assertThat(sweep("--rate", "100", "--", "correct")).isZero();
        assertThat(err.toString()).doesNotContain("run before");

        assertThat(sweep("--rate", "100", "--repeat", "2", "--resume", "--", "correct")).isZero();

        assertThat(err.toString()).contains("1 of 2 tests have been run before.\n[2/2]");
        try (Stream<Path> sweeps = Files.list(directory.resolve("store/sweep"))) {
            assertThat(sweeps.sorted()).map(sweep -> Files.readAllLines(sweep.resolve("sweep.csv")).size())
                    .containsExactly(2, 3);
        }
    }

    @Test
    @Thorough
    void onlyAgainReplacesTheResultsOfAnEditedProgram() throws Exception {
        assertThat(sweep("--name", "mine", "--rate", "100", "--", "correct")).isZero();
        Path results = directory.resolve("store/sweep/mine/001-good-100-1/results.json");
        String first = Files.readString(results);
        Programs.write(bin, Files.readString(bin) + "# edited\n");

        assertThat(sweep("--name", "mine", "--rate", "100", "--resume", "--", "correct")).isEqualTo(255);
        assertThat(err.toString()).contains("Changed: " + bin.getFileName(), "--same-program");
        assertThat(results).hasContent(first);

        assertThat(sweep("--name", "mine", "--rate", "100", "--again", "--", "correct")).isZero();
        assertThat(results).content().isNotEqualTo(first);
    }

    @Test
    @Thorough
    void refusesToResumeOnAnotherMachine() throws Exception {
        assertThat(sweep("--name", "mine", "--rate", "100,50", "--", "correct")).isZero();
        Path environment = directory.resolve("store/sweep/mine/sweep.environment.json");
        Files.writeString(environment, Files.readString(environment).replace("processor", "abacus"));
        err.getBuffer().setLength(0);

        assertThat(sweep("--name", "mine", "--rate", "100,50", "--resume", "--", "correct")).isEqualTo(255);

        assertThat(err.toString()).contains("Different machine: ").doesNotContain("[1/2]");
    }

    @Test
    @Thorough
    void namesInheritedVariablesAndRefusesToResumeWithoutThem() throws Exception {
        String remark = "The measured processes inherited COUNTER_JAVA_OPTS=-Xint.";
        Path report = directory.resolve("store/sweep/mine/report.html");

        Path log = startUnder("COUNTER_JAVA_OPTS", "-Xint");

        assertThat(log).content().containsOnlyOnce(remark);
        assertThat(report).content().containsOnlyOnce(remark);

        assertThat(sweep("--resume", "--name", "mine", "--rate", "100", "--", "correct")).isEqualTo(255);
        assertThat(err.toString()).contains("Different inherited variables: COUNTER_JAVA_OPTS=-Xint for the stored");
        assertThat(report).content().containsOnlyOnce(remark);
    }

    @Test
    @Thorough
    void resumesWithoutTheOptionsOfAnotherTool() throws Exception {
        startUnder("MAVEN_OPTS", "-Xmx1g");

        assertThat(sweep("--resume", "--name", "mine", "--rate", "100", "--", "correct")).isZero();
        assertThat(err.toString()).contains("1 of 1 tests have been run before.");
    }

    /** A copy of the shell stands for the interpreter, and the node's first line is the same throughout. */
    @Test
    @Thorough
    void poolsTwoInterpretersOnlyIfAskedTo() throws Exception {
        Path chosen = directory.resolve("python");
        Programs.write(bin, "#!" + chosen + "\n" + Files.readString(bin).replace("exec ", "") + "exit\n");
        Files.createSymbolicLink(chosen, Files.copy(Path.of("/bin/sh"), directory.resolve("python3.11")));
        assertThat(sweep("--name", "mine", "--rate", "100", "--", "correct")).isZero();
        Files.delete(chosen);
        Files.createSymbolicLink(chosen, Files.copy(Path.of("/bin/sh"), directory.resolve("python3.13")));

        assertThat(sweep("--name", "mine", "--rate", "100", "--repeat", "2", "--resume", "--", "correct"))
                .isEqualTo(255);
        assertThat(err.toString()).containsSubsequence("now runs on python3.13", "python3.11", "--same-program");
        assertThat(directory.resolve("store/sweep/mine/002-good-100-2/results.json")).doesNotExist();

        assertThat(sweep("--name", "mine", "--rate", "100", "--repeat", "2", "--resume", "--same-program", "--",
                "correct")).isZero();
        assertThat(directory.resolve("store/sweep/mine/report.md")).content().contains("python3.11", "python3.13");
    }

    @Test
    @Thorough
    void aWrapperBuildsBeforeItsProgramIsCompared() throws Exception {
        Path source = Files.move(bin, directory.resolve("source"));
        Programs.write(bin, """
                #!/bin/sh
                cd '%s'
                make() { cmp -s source built || cp source built; }
                make && exec ./built "$@"
                """.formatted(directory));

        assertThat(sweep("--name", "mine", "--rate", "100", "--", "correct")).isZero();
        Files.delete(directory.resolve("built"));
        assertThat(sweep("--name", "mine", "--rate", "100", "--repeat", "2", "--resume", "--", "correct")).isZero();

        Files.writeString(source, Files.readString(source).replace("-Xmx64m", "-Xmx65m"));
        assertThat(sweep("--name", "mine", "--rate", "100", "--repeat", "3", "--resume", "--", "correct"))
                .isEqualTo(255);
        assertThat(err.toString()).contains("Changed: built.");
    }

    /** Runs the sweep "mine" in a process that has one more variable, and returns its log. */
    private Path startUnder(String variable, String value) throws Exception {
        List<String> command =
                new ArrayList<>(Jvm.command("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(arguments("--name", "mine", "--rate", "100", "--", "correct"));
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put(variable, value);
        assertThat(Await.exit(builder.start())).isZero();
        return log;
    }

    @Test
    @Thorough
    void comparesAProgramWithItselfUnderOtherJvmOptions() throws Exception {
        assertThat(sweep("--name", "variants", "--rate", "100", "--java-opts", "small=-Xmx32m", "--profile", "cpu",
                "--", "correct")).isZero();
        Path sweep = directory.resolve("store/sweep/variants");
        assertThat(sweep.resolve("report.md")).content().containsPattern("small: .*JVM options -Xmx32m");
        assertThat(out.toString()).contains("small against now", "Differential flame graph: ")
                .doesNotContain("Where there is no verdict")
                .containsOnlyOnce("Can't tell from one round whether the variants differ: add --resume");
        assertThat(sweep.resolve("002-small-100-1/results.json")).content().contains("-Xmx32m");
        assertThat(sweep.resolve("002-small-100-1/store/latest/profile")).doesNotExist();
        assertThat(sweep.resolve("report.html")).content().contains(" against now",
                "href=\"002-small-100-1/store/latest/\"");

        err.getBuffer().setLength(0);
        assertThat(sweep("--name", "variants", "--rate", "100", "--java-opts", "small=-Xmx32m", "--profile", "cpu",
                "--resume", "--", "correct")).isZero();
        assertThat(err.toString()).isEqualTo("2 of 2 tests have been run before.\n");
    }

    @Test
    @Thorough
    void explainsTwoProgramsWithTheirPlainGraphs() throws Exception {
        Path other = directory.resolve("other");
        Programs.write(other, "#!/bin/sh\nexec '" + bin + "' \"$@\"\n");

        assertThat(sweep("--bin", other.toString(), "--name", "two", "--rate", "100", "--profile", "cpu", "--",
                "correct")).isZero();

        assertThat(out.toString()).doesNotContain("Differential").containsSubsequence("may be noise",
                "other against good", "everything else", "Flame graph of other: ", "002-other-100-1-cpu.html",
                "Flame graph of good: ", "001-good-100-1-cpu.html");
    }

    @Test
    @Thorough
    void aSearchForTheKneeTakesItsProgramsInTurn() throws Exception {
        int status = sweep("--bin", "other=" + bin, "--find-knee", "--rate", "1", "--most-p99", "0.001", "--",
                "correct");
        assumeThat(err.toString()).doesNotContain("The machine is too busy");
        assertThat(status).isLessThanOrEqualTo(2);
        assertThat(err.toString()).containsSubsequence("[1] good at 1/s", "[2] other at 1/s",
                "[3] good at 1/s", "[6] other at 1/s").doesNotContain("[7]");
        assertThat(out.toString()).contains("good carries less than 1 operations/s at p99 ≤ 0.001 ms.",
                "other carries less than 1 operations/s");
    }

    @Test
    @Thorough
    void aWrongNodeIsSaidToBeWrong() {
        assertThat(sweep("--rate", "100", "--time-limit", "5", "--node-args", "wrong=loses")).isEqualTo(1);
        assertThat(err.toString()).contains("wrong at 100/s").contains(", not valid");
        assertThat(out.toString()).contains("not valid");
    }

    @Test
    @Thorough
    void aWrongNodeKeepsItsRatiosAndGetsNoVerdict() {
        assertThat(sweep("--name", "s", "--rate", "100", "--time-limit", "5", "--repeat", "2",
                "--node-args", "right=correct", "--node-args", "wrong=loses")).isEqualTo(1);

        assertThat(out.toString().lines().filter(line -> line.contains("wrong against right"))).isNotEmpty()
                .allMatch(line -> line.contains("no verdict, because a test of wrong is not valid"));
        assertThat(directory.resolve("store/sweep/s/sweep.json")).content()
                .containsPattern("\"kept-up\" : \\w+,\\s+\"valid\" : false");
    }

    @Test
    @Thorough
    void refusesJvmOptionsForANodeThatIsNoJvm() throws Exception {
        Programs.write(bin, """
                #!/bin/sh
                read -r init
                id=$(echo "$init" | sed 's/.*"msg_id": *\\([0-9]*\\).*/\\1/')
                client=$(echo "$init" | sed 's/.*"src": *"\\([^"]*\\)".*/\\1/')
                echo '{"src":"n0","dest":"'$client'","body":{"type":"init_ok","in_reply_to":'$id'}}'
                cat >/dev/null
                """);

        assertThat(sweep("--rate", "10", "--java-opts", "slow=-Xint")).isEqualTo(254);

        assertThat(err.toString()).contains("good runs no process named java, so --java-opts=-Xint has no effect");
    }

    @Test
    @Thorough
    void refusesAJdkThatTheNodeDoesNotUse() throws Exception {
        Path jdk = Files.createDirectories(directory.resolve("jdk/bin")).getParent();
        Programs.write(jdk.resolve("bin/java"), "#!/bin/sh\n");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");

        assertThat(sweep("--rate", "10", "--jdk", "other=" + jdk, "--", "correct")).isEqualTo(254);

        assertThat(err.toString()).contains("so it ignores the JAVA_HOME of --jdk=" + jdk);
    }

    @Test
    @Thorough
    void sameProgramGoesOnAlthoughTheNodeKeepsWritingAFile() throws Exception {
        Path node = Files.move(bin, directory.resolve("the node"));
        Path starts = Files.writeString(directory.resolve("starts.csv"), "1\n");
        Programs.write(bin, "#!/bin/sh\nsed -i.old s/1/11/ " + starts + "\nexec '" + node + "' \"$@\"\n");
        assertThat(sweep("--name", "s", "--rate", "100", "--repeat", "2", "--", "correct")).isEqualTo(255);

        assertThat(sweep("--name", "s", "--rate", "100", "--repeat", "2", "--resume", "--same-program", "--",
                "correct")).as(err::toString).isZero();

        assertThat(directory.resolve("store/sweep/s/report.html")).content().contains("may differ in starts.csv");
    }

    @Test
    @Thorough
    void refusesToResumeAfterAnEditToTheSettingsInAnArgument() throws Exception {
        Path node = Files.move(bin, directory.resolve("the node"));
        Programs.write(bin, "#!/bin/sh\nexec '" + node + "' correct\n");
        String settings = "--config=" + Files.writeString(directory.resolve("fast.json"), "1");
        assertThat(sweep("--name", "s", "--rate", "100", "--repeat", "1", "--", settings)).as(err::toString).isZero();

        Files.writeString(directory.resolve("fast.json"), "2");

        assertThat(sweep("--name", "s", "--rate", "100", "--repeat", "2", "--resume", "--", settings)).isEqualTo(255);
        assertThat(err.toString()).contains("Changed: fast.json");
    }

    @Test
    @Thorough
    void stopsBeforeItPoolsTheTestsOfTwoPrograms() throws Exception {
        Path first = directory.resolve("store/sweep/s/001-good-100-1");
        Path node = Files.move(bin, directory.resolve("the node"));
        Programs.write(bin, "#!/bin/sh\necho started >>\"${0%/*}/node.log\"\n"
                + "[ ! -f '" + first + "/results.json' ] || echo >>\"$0\"\nexec '" + node + "' \"$@\"\n");
        Files.writeString(directory.resolve("node.log"), "an earlier line\n");

        assertThat(sweep("--name", "s", "--rate", "100", "--repeat", "3", "--", "correct")).isEqualTo(255);

        assertThat(err.toString()).contains("[1/3]", "test node has changed during the run").doesNotContain("[2/3]");
        assertThat(directory.resolve("store/sweep/s/002-good-100-2/results.json")).doesNotExist();
    }

    @Test
    @Thorough
    void aTestThatCanNotBeRunEndsIt() {
        assertThat(sweep("--rate", "100", "--", "refuses")).isEqualTo(255);
        assertThat(err.toString()).startsWith("The test of good at 100/s ended with exit status 255: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "--rate fast | 'fast' is not a number",
        "--rate 0 | --rate is 0, but has to be more than 0 and at most 1000000000.",
        "--rate 1 --repeat 0 | --repeat is 0,",
        "--rate 1,2 --find-knee | --rate has 2 values, but --find-knee takes the one to begin with",
        "--rate 1 --bisect | --bisect needs two variants to compare",
        "--rate 1 --name a/b | --name is 'a/b'",
        "--rate 1 --name .. --again | --name is '..'",
        "--rate 1 --resume | run the command in the directory where the sweep began",
        "--rate 1 --resume --again | --resume keeps a sweep's results, and --again deletes them",
        "--rate 1 --bin /no/such | --bin is '/no/such', and there is no such file",
        "--rate 1 --concurrency 5x | --concurrency is '5x'",
        "--rate 1 --with --frobnicate | Unknown option: '--frobnicate'",
        "--rate 1 --node-count 1,1 | Two variants of the sweep are the same",
        "--rate 1 --node-args a=b --node-args a=c | Two variants have the same name",
    })
    void badArgumentsAreRefusedInASentenceBeforeAnythingRuns(String flags, String complaint) {
        assertThat(sweep(flags.split(" "))).isEqualTo(254);
        assertThat(err.toString()).contains(complaint).hasLineCount(2);
        assertThat(directory.resolve("store")).doesNotExist();
    }
}
