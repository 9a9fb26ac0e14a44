package gcounter.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Jvm;
import gcounter.testkit.Programs;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The built baselines on the workbench: they count right, through the faults that they can stand. */
@Execution(ExecutionMode.CONCURRENT)
class BaselineNodeIT {
    private static final Path HOME = Path.of("..").toAbsolutePath().normalize();
    private static final Path WORKBENCH = HOME.resolve("maelstrom/workbench/target/maelstrom-app.jar");
    /** The first operation of this seed is an add, and the first kill and pause come late in their interval. */
    private static final String SEED = System.getProperty("seed", "11");

    @TempDir
    private Path directory;

    private static List<String> baselines() {
        return List.of("locked-node", "mutex-node", "no-groups-node", "cas-per-add-node", "commit-node", "floor-node",
                "queue-node");
    }

    /** One node needs no time for gossip, so the verdict does not depend on the machine. */
    @ParameterizedTest
    @MethodSource("baselines")
    void counts(String node) throws Exception {
        assertValid(node, "--node-count", "1", "--time-limit", "1", "--recovery-time", "0", "--no-report");
    }

    /** One CAS per add does not stand doubled messages: {@link CasPerAddCounter} tells why. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "mutex-node       | 3 | partition,kill,loss,duplicate",
        "no-groups-node   | 3 | partition,kill,loss,duplicate",
        "locked-node      | 3 | partition,kill,loss,duplicate",
        "queue-node       | 3 | partition,kill,loss,duplicate",
        "cas-per-add-node | 3 | partition,kill,loss",
        "commit-node      | 1 | pause"})
    @Thorough
    void countsThroughFaults(String node, String nodeCount, String faults) throws Exception {
        assertValid(node, "--node-count", nodeCount, "--time-limit", "4", "--recovery-time", "5", "--latency", "2",
                "--nemesis", faults, "--nemesis-interval", "0.5");
    }

    private void assertValid(String node, String... flags) throws Exception {
        List<String> command = Jvm.command("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-jar", WORKBENCH.toString(), "test", "--bin", HOME.resolve("counter-bench/" + node).toString(),
                "--rate", "200", "--concurrency", "2n", "--deltas", "large", "--seed", SEED);
        command.addAll(List.of(flags));
        Path log = directory.resolve("log");
        ProcessBuilder test = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile());

        assertThat(Await.exit(test.start())).as(() -> "-Dseed=" + SEED + "\n" + read(log)).isZero();
    }

    @Test
    void launchersSayWhatIsMissing() throws Exception {
        Path bench = Files.createDirectories(directory.resolve("a house/counter-bench"));
        for (String node : baselines()) {
            Programs.copy(HOME.resolve("counter-bench/" + node), bench.resolve(node));
            Path link = Files.createSymbolicLink(directory.resolve("link to " + node), bench.resolve(node));
            Process process = new ProcessBuilder(link.toString()).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Await.exit(process)).isEqualTo(1);
            assertThat(output).startsWith(node + ": the node is not built").contains("a house").hasLineCount(1);
        }
    }

    @ParameterizedTest
    @MethodSource("baselines")
    void saysItsVersion(String node) throws Exception {
        assertThat(output(node, "--version")).matches(node + " \\d+\\..*\n");
    }

    @ParameterizedTest
    @MethodSource("baselines")
    void hasAHelp(String node) throws Exception {
        assertThat(output(node, "--help")).contains(node + " ", "Usage: ", "--rehearsal");
    }

    @Test
    void namesTheOptionsThatItIgnores() throws Exception {
        assertThat(output("mutex-node", "--commit-interval", "5", "--rehearsal", "0", "--nonsense"))
                .isEqualTo("mutex-node: ignores the options --commit-interval 5 --nonsense\n");
        assertThat(output("mutex-node", "--rehearsal", "0")).isEmpty();
    }

    /** Sweeps these nodes with two values of an option, and returns the exit status. */
    private int sweepWithTwoOptions(String... nodes) throws Exception {
        List<String> words = new ArrayList<>(Jvm.command("-jar", WORKBENCH.toString(), "sweep", "--name", "s",
                "--node-count", "1", "--rate", "200", "--time-limit", "1", "--warm-up", "0", "--recovery-time", "0",
                "--node-args", "one=--slots 1", "--node-args", "two=--slots 2"));
        List.of(nodes).forEach(node -> words.add("--bin=" + HOME.resolve(node)));
        return Await.exit(new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile()).start());
    }

    @Test
    void aSweepRefusesOptionsThatItsOnlyNodeIgnores() throws Exception {
        assertThat(sweepWithTwoOptions("counter-bench/floor-node")).isEqualTo(254);

        assertThat(directory.resolve("log")).content().contains("floor-node ignores '--slots 1' and '--slots 2'");
        assertThat(directory.resolve("store/sweep/s")).doesNotExist();
    }

    @Test
    @Thorough
    void aSweepComparesOptionsOnlyForTheNodeThatReadsThem() throws Exception {
        assertThat(sweepWithTwoOptions("maelstrom/counter", "counter-bench/floor-node")).isLessThanOrEqualTo(2);

        assertThat(directory.resolve("log")).content()
                .contains("counter, two against counter, one", "floor-node, one against counter, one",
                        "floor-node ran without the options --slots 1.", "floor-node, two gets no verdict")
                .doesNotContain("floor-node, two against");
    }

    /** Runs a baseline without input, and returns its stdout and stderr. */
    private static String output(String node, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of(HOME.resolve("counter-bench").resolve(node).toString()));
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(Await.exit(process)).isZero();
        return output;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
