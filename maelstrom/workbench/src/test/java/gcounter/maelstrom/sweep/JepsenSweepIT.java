package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import gcounter.testkit.Programs;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sweeps with {@code --maelstrom}. A stand-in starts the node once, and replays the files of a real run. */
@Execution(ExecutionMode.CONCURRENT)
class JepsenSweepIT {
    private static final String STAND_IN = """
            #!/bin/sh
            printf '%%s\\n' "$*" >arguments
            echo "JAVA_HOME=$JAVA_HOME JAVA_TOOL_OPTIONS=$JAVA_TOOL_OPTIONS" >variables
            mkdir -p store/g-counter/$$/node-logs
            ln -s g-counter/$$ store/latest
            cp '%s'/*.edn store/latest
            bin=$3
            while [ "$1" != -- ]; do shift; done
            shift
            "$bin" "$@" 2>store/latest/node-logs/n0.log
            """.formatted(Repository.path("maelstrom/src/test/jepsen").toAbsolutePath());
    /** It exits at once, so the workbench's trial of one second learns nothing, and takes no time. */
    private static final String NODE = """
            #!/bin/sh
            echo "arguments=$# JAVA_HOME=$JAVA_HOME JAVA_TOOL_OPTIONS=$JAVA_TOOL_OPTIONS" >&2
            """;
    private static final int SIGTERM = 15;

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private Path maelstrom;
    private Path node;
    private Path sweep;

    @BeforeEach
    void writePrograms() throws IOException {
        maelstrom = directory.resolve("jepsen's maelstrom");
        node = directory.resolve("my node");
        sweep = directory.resolve("store/sweep/s");
        Programs.write(maelstrom, STAND_IN);
        Programs.write(node, NODE);
    }

    private List<String> arguments(String... flags) {
        List<String> arguments = new ArrayList<>(List.of("sweep", "--maelstrom", maelstrom.toString(), "--name", "s",
                "--bin", "ours=" + node, "--rate", "20", "--concurrency", "2n", "--time-limit", "2", "--warm-up", "0"));
        arguments.addAll(List.of(flags));
        return arguments;
    }

    private int sweep(String... flags) {
        return run(arguments(flags));
    }

    private int run(List<String> arguments) {
        return Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out))
                .execute(arguments.toArray(String[]::new));
    }

    private Process startSweep(Map<String, String> variables) throws IOException {
        List<String> command = Jvm.command("-cp", System.getProperty("java.class.path"), Main.class.getName());
        command.addAll(arguments());
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        builder.environment().putAll(variables);
        return builder.start();
    }

    private void afterTheReplay(String commands) throws IOException {
        Programs.write(maelstrom, STAND_IN + commands + "\n");
    }

    @Test
    void hasTheTablesAndFilesOfAnySweep() throws IOException {
        assertThat(sweep("--latency", "5", "--with", "--nemesis=partition --availability total", "--", "--ack", "a b"))
                .as(out.toString()).isZero();

        assertThat(out.toString()).containsPattern("ours +20 +19 +23.2 +27.3 +5.98 +15.4 +valid\n")
                .containsPattern("messages/op\n.* 2.09\n")
                .contains("The nodes' CPU time is not measured").doesNotContain("cores/node");
        assertThat(sweep.toFile().list()).contains("sweep.csv", "sweep.json", "report.md", "report.html");
        Path test = sweep.resolve("001-ours-20-1");
        assertThat(test.resolve("arguments")).hasContent("test --bin " + node.toRealPath() + " --workload g-counter "
                + "--node-count 3 --rate 20 --concurrency 6 --time-limit 2 --latency 5 --latency-dist constant "
                + "--nemesis-interval 10 --nemesis partition --availability 1.0 -- --ack a b");
        assertThat(test.resolve("store/latest/node-logs/n0.log")).content().contains("arguments=2");
        assertThat(test.resolve("store/latest/history.edn")).doesNotExist();
    }

    @Test
    void aVariantReachesTheNodesAndNotMaelstrom() throws IOException {
        Path jdk = Files.createDirectories(directory.resolve("a jdk"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");

        assertThat(sweep("--jdk", "other=" + jdk, "--java-opts", "slow=-Xint -Da='$b'", "--repeat", "2"))
                .as(out.toString()).isZero();

        assertThat(sweep.resolve("002-other-20-1/store/latest/node-logs/n0.log")).content()
                .contains("JAVA_HOME=" + jdk).doesNotContain("-Xint");
        assertThat(sweep.resolve("003-slow-20-1/store/latest/node-logs/n0.log")).content().contains("-Xint -Da='$b'");
        assertThat(sweep.resolve("002-other-20-1/variables")).content().doesNotContain(jdk.toString());
        assertThat(sweep.resolve("003-slow-20-1/variables")).content().doesNotContain("-Xint");
        assertThat(out.toString()).endsWith("slow against now: median latency of adds 1.00× (1.00 to 1.00), equal\n");
    }

    @Test
    void saysThatATestIsNotValidAndHadTimeouts() throws IOException {
        afterTheReplay("sed 's/:info-count 0/:info-count 3/; s/:valid? true/:valid? false/' store/latest/results.edn "
                + ">edited && mv edited store/latest/results.edn; exit 1");

        assertThat(sweep()).isEqualTo(1);

        assertThat(out.toString()).contains("3 failed or timed out, not valid. The check ",
                "See " + sweep.resolve("001-ours-20-1") + "\n", "not valid, 3 failed or timed out\n");
        assertThat(sweep.resolve("001-ours-20-1/store/latest/history.edn")).exists();
    }

    @Test
    void saysWhyATestHasNoVerdict() throws IOException {
        afterTheReplay("""
                sed '1s/true/:unknown, :error "gnuplot is missing\\\\n at"/; 3s/true/:unknown/; $s/true/:unknown/' \
                    store/latest/results.edn >edited && mv edited store/latest/results.edn; exit 2""");

        assertThat(sweep()).as(out.toString()).isEqualTo(2);

        assertThat(out.toString()).contains("no verdict. The check 'perf' did not pass: gnuplot is missing. See ");
    }

    @Test
    void goesOnWithAnEditedProgramOnlyIfTheUserSaysSo() throws IOException {
        assertThat(sweep()).isZero();
        Programs.write(node, NODE + "# a comment\n");

        assertThat(sweep("--resume", "--repeat", "2")).isEqualTo(255);
        assertThat(out.toString()).contains("Changed: my node.");
        assertThat(sweep("--resume", "--repeat", "2", "--same-program")).as(out.toString()).isZero();
        assertThat(sweep("--resume", "--repeat", "3")).as(out.toString()).isZero();

        assertThat(List.of("report.md", "report.html", "table.txt")).allSatisfy(file ->
                assertThat(sweep.resolve(file)).content().contains("The rounds may differ in my node."));
    }

    @Test
    void resumesOnlyUnderTheSameMaelstrom() throws IOException {
        assertThat(sweep()).isZero();
        assertThat(sweep("--resume", "--repeat", "2")).as(out.toString()).isZero();
        assertThat(out.toString()).contains("1 of 2 tests have been run before.");

        List<String> underWorkbench = arguments("--resume");
        underWorkbench.subList(1, 3).clear();
        assertThat(run(underWorkbench)).isEqualTo(254);

        afterTheReplay("# another release");
        assertThat(sweep("--resume", "--repeat", "3")).isEqualTo(255);
        assertThat(out.toString()).contains("Changed: jepsen's maelstrom of Maelstrom.");
    }

    private void endWithException(String text) throws IOException {
        afterTheReplay("""
                rm store/latest/*.edn
                echo "ERROR [2027-01-05 14:50:01,123] main - jepsen.cli Oh jeez, I'm sorry, Jepsen broke. Here's why:"
                echo 'clojure.lang.ExceptionInfo: %s'
                echo '    at clojure.lang.AFn.run(AFn.java:22)'
                exit 255""".formatted(text));
    }

    @Test
    void aCrashIsNotValidAndTheSweepGoesOn() throws IOException {
        endWithException("Node n0 crashed with exit status 3. Before crashing, it wrote to STDOUT:");

        assertThat(sweep("--repeat", "2")).as(out.toString()).isEqualTo(1);

        assertThat(out.toString())
                .contains("[2/2] ours at 20/s: no latencies, not valid. Node n0 crashed with exit status 3. Its "
                        + "stderr ends with \"arguments=0 ");
        assertThat(Files.readAllLines(sweep.resolve("sweep.csv"))).last().asString()
                .endsWith(",20,,,,,,,,,,,,,,false,no latencies,,,");
    }

    @Test
    void namesAnyOtherExceptionThatEndedATest() throws IOException {
        endWithException("Expected node n0 to respond to an init message, but node did not respond.");

        assertThat(sweep()).isEqualTo(255);

        assertThat(out.toString()).contains("status 255: clojure.lang.ExceptionInfo: Expected node n0",
                "arguments=0", sweep.resolve("001-ours-20-1").toString());
    }

    @Test
    void aPartialReportIsThereWhileTheNextTestRuns() throws IOException {
        afterTheReplay("cp '" + sweep + "/report.md' seen || true");

        assertThat(sweep("--repeat", "2")).isZero();

        assertThat(sweep.resolve("002-ours-20-2/seen")).content().contains("The sweep has run 1 of 2 tests.");
        assertThat(sweep.resolve("report.md")).content().doesNotContain("partial");
    }

    @Test
    void masksInheritedSecretsInMaelstromsLogs() throws IOException, InterruptedException {
        Programs.write(node, "#!/bin/sh\necho \"Picked up JAVA_TOOL_OPTIONS: $JAVA_TOOL_OPTIONS\" >&2\n");
        afterTheReplay("cat store/latest/node-logs/n0.log");

        assertThat(Await.exit(startSweep(Map.of("JAVA_TOOL_OPTIONS", "-Dpassword=abc123")))).isZero();

        assertThat(List.of("output.txt", "store/latest/node-logs/n0.log", "results.json")).allSatisfy(file ->
                assertThat(sweep.resolve("001-ours-20-1").resolve(file)).content().contains("-Dpassword=***")
                        .doesNotContain("abc123"));
    }

    /** What is there during a test is what {@code kill -9} leaves. */
    @Test
    void storesNoSecretWhileATestRuns() throws IOException, InterruptedException {
        Programs.write(node, "#!/bin/sh\necho \"Picked up JAVA_TOOL_OPTIONS: $JAVA_TOOL_OPTIONS\" >&2\n");
        afterTheReplay("cat store/latest/node-logs/n0.log; grep -rl abc123 '" + sweep + "' >found; ls -ld . >mode");

        assertThat(Await.exit(startSweep(Map.of("JAVA_TOOL_OPTIONS", "-Dpassword=abc123")))).isZero();

        assertThat(sweep.resolve("001-ours-20-1/found")).isEmptyFile();
        assertThat(sweep.resolve("001-ours-20-1/mode")).content().startsWith("drwx------");
    }

    @Test
    void againDeletesItsTestsAndKeepsTheUsersNotes() throws IOException {
        assertThat(sweep("--repeat", "3")).isZero();
        Path notes = Files.writeString(sweep.resolve("002-ours-20-2/notes.md"), "Mine");

        assertThat(sweep("--again")).as(out.toString()).isZero();

        assertThat(notes.getParent().toFile().list()).contains("notes.md")
                .doesNotContain("store", "results.json", "output.txt");
        assertThat(Files.readAllLines(sweep.resolve("sweep.csv"))).hasSize(2);
    }

    @Test
    void keepsAnEditedReport() throws IOException {
        assertThat(sweep()).isZero();
        Files.writeString(sweep.resolve("sweep.csv"), "My column");

        assertThat(sweep("--resume", "--repeat", "2")).isEqualTo(254);
        assertThat(sweep("--again")).isEqualTo(254);

        assertThat(out.toString()).contains(sweep.resolve("sweep.csv").toString());
        assertThat(sweep.resolve("sweep.csv")).hasContent("My column");
        assertThat(sweep.resolve("001-ours-20-1")).exists();
        assertThat(sweep.resolve("002-ours-20-2")).doesNotExist();
    }

    @Test
    void aSignalLeavesNoProcessBehind() throws Exception {
        Programs.write(node, "#!/bin/sh\ntrap '' INT TERM\nsleep 600 &\ntouch '" + sweep + "/started'\nwait\n");
        Process process = startSweep(Map.of());
        Await.value("the node", () -> Files.exists(sweep.resolve("started")), started -> started);
        List<ProcessHandle> started = process.descendants().toList();

        process.destroy();

        assertThat(Await.exit(process)).isEqualTo(128 + SIGTERM);
        assertThat(started).hasSizeGreaterThanOrEqualTo(3)
                .allSatisfy(one -> assertThat(one.onExit()).succeedsWithin(Await.DEADLINE));
        assertThat(directory.resolve("output")).content().contains("Interrupted. To go on: ").doesNotContain("status");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--find-knee | --find-knee",
        "--profile=cpu | --profile",
        "--recovery-time=2 | --recovery-time",
        "--with=--seed 1 | --seed",
        "--with=--report | --report",
        "--with=--log-stderr --jvm-opts=-Xint | --java-opts",
        "--with=--nemesis partition,kill | --nemesis kill",
        "--with=--nemesis pause --nemesis partition | --nemesis pause",
    })
    void refusesAtTheStartWhatMaelstromCannotDo(String flag, String named) {
        assertThat(sweep(flag)).isEqualTo(254);

        assertThat(out.toString()).startsWith(named + " does not work under Jepsen's Maelstrom: leave it out");
        assertThat(directory.resolve("store")).doesNotExist();
    }
}
