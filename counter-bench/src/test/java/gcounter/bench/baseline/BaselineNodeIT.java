package gcounter.bench.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.testkit.Await;
import gcounter.testkit.Programs;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The built baselines on the workbench: they count right, through the faults that they can stand. */
@Execution(ExecutionMode.CONCURRENT)
class BaselineNodeIT {
    private static final Path HOME = Path.of("..").toAbsolutePath().normalize();
    private static final Path WORKBENCH = HOME.resolve("maelstrom/workbench/target/maelstrom-app.jar");

    @TempDir
    private Path directory;

    /** One CAS per add does not stand doubled messages: {@link CasPerAddCounter} tells why. */
    private static List<Arguments> baselines() {
        return TestSize.sample(1, List.of(
                arguments("mutex-node", "3", "partition,kill,loss,duplicate"),
                arguments("no-groups-node", "3", "partition,kill,loss,duplicate"),
                arguments("locked-node", "3", "partition,kill,loss,duplicate"),
                arguments("queue-node", "3", "partition,kill,loss,duplicate"),
                arguments("cas-per-add-node", "3", "partition,kill,loss"),
                arguments("commit-node", "1", "pause")));
    }

    @ParameterizedTest
    @MethodSource("baselines")
    void countsThroughFaults(String node, String n, String faults) throws Exception {
        List<String> command = new ArrayList<>(List.of(java(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                "-jar", WORKBENCH.toString()));
        String seed = Long.toString(Long.getLong("seed", new Random().nextLong()));
        command.addAll(List.of("test", "--bin", HOME.resolve("counter-bench/" + node).toString(), "--node-count", n,
                "--rate", "200", "--concurrency", "2n", "--time-limit", "4", "--recovery-time", "5", "--latency", "2",
                "--nemesis", faults, "--nemesis-interval", "0.5", "--deltas", "large", "--seed", seed));
        Path log = directory.resolve("log");
        ProcessBuilder test = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        int exit = Await.exit(test.start());
        if (exit == 1 && faultsLeftNoTime()) {
            // The check can't decide with many large adds in doubt.
            test.command().addAll(List.of("--time-limit", "60", "--deltas", "small"));
            exit = Await.exit(test.start(), Duration.ofSeconds(60));
        }
        assertThat(exit).as(() -> "--seed " + seed + "\n" + read(log)).isZero();
    }

    /** Whether the only finding is that no add or no read succeeded: some seeds kill the nodes before they start. */
    private boolean faultsLeftNoTime() throws IOException {
        JsonNode results = new ObjectMapper().readTree(directory.resolve("store/latest/results.json").toFile());
        return !results.at("/stats/valid?").asBoolean() && results.at("/workload/valid?").asBoolean(true)
                && results.at("/nodes/valid?").asBoolean();
    }

    @Test
    void launchersSayWhatIsMissing() throws Exception {
        Path bench = Files.createDirectories(directory.resolve("a house/counter-bench"));
        for (String node : List.of("locked-node", "mutex-node", "no-groups-node", "cas-per-add-node", "commit-node",
                "floor-node", "queue-node")) {
            Programs.copy(HOME.resolve("counter-bench/" + node), bench.resolve(node));
            Path link = Files.createSymbolicLink(directory.resolve("link to " + node), bench.resolve(node));
            Process process = new ProcessBuilder(link.toString()).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Await.exit(process)).isEqualTo(1);
            assertThat(output).startsWith(node + ": the node is not built").contains("a house").hasLineCount(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"locked-node", "mutex-node", "no-groups-node", "cas-per-add-node", "commit-node",
        "floor-node", "queue-node"})
    void saysItsVersion(String node) throws Exception {
        Process process = new ProcessBuilder(HOME.resolve("counter-bench").resolve(node).toString(), "--version")
                .redirectErrorStream(true).start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .matches(node + " 1\\..*\n");
        assertThat(Await.exit(process)).isZero();
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
