package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs {@code maelstrom/counter} under the workbench, with latency and every fault. */
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
class CounterNodeIT {
    /** The first operation of this seed adds 4, and the first kill, pause and outage come late in their interval. */
    private static final String SEED = System.getProperty("seed", "11");
    /** Half of what Maelstrom gives the nodes; in thousands of simulated schedules they needed less than three. */
    private static final String RECOVERY_SECONDS = "5";

    @TempDir
    private Path directory;

    private void counts(String... flags) {
        List<String> args = new ArrayList<>(List.of("test", "--bin", "../counter", "--seed", SEED, "--recovery-time",
                RECOVERY_SECONDS));
        args.addAll(List.of(flags));
        StringWriter output = new StringWriter();

        int exit = Main.commandLine(directory).setOut(new PrintWriter(output)).setErr(new PrintWriter(output))
                .execute(args.toArray(String[]::new));

        assertThat(exit).as(() -> "-Dseed=" + SEED + "\n" + output).isZero();
    }

    private JsonNode results() throws IOException {
        return new ObjectMapper().readTree(directory.resolve("store/latest/results.json").toFile());
    }

    @Test
    @Thorough
    void theNodeCountsThroughPartitionsAndLatency() throws Exception {
        counts("--node-count", "5", "--rate", "200", "--concurrency", "2n", "--time-limit", "5", "--latency", "10",
                "--latency-dist", "exponential", "--nemesis", "partition", "--nemesis-interval", "0.5",
                "--availability", "total");
        assertThat(results().path("workload").path("final-reads")).hasSize(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition,kill,pause,loss,duplicate,kv-outage", "kill"})
    @Thorough
    void theNodeCountsThroughFaults(String nemesis) throws Exception {
        counts("--node-count", "3", "--rate", "100", "--concurrency", "2n", "--time-limit", "4", "--latency", "2",
                "--latency-dist", "exponential", "--nemesis", nemesis, "--nemesis-interval", "0.8", "--deltas",
                "large");
        assertThat(results().path("faults")).isNotEmpty();
    }

    /** Fresh reads need no time for gossip, so the verdict does not depend on the machine. */
    @Test
    void freshReadsIncludeAllAcknowledgedAdds() {
        counts("--node-count", "3", "--rate", "100", "--time-limit", "3", "--latency", "2", "--nemesis",
                "partition,loss", "--nemesis-interval", "0.5", "--recovery-time", "0", "--check-fresh",
                "--", "--read", "fresh");
    }

    @Test
    @Thorough
    void theNodeCountsAtAHighRate() {
        counts("--node-count", "2", "--rate", "20000", "--concurrency", "50n", "--time-limit", "2");
    }
}
