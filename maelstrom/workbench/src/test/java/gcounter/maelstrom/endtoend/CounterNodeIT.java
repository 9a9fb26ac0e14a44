package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.maelstrom.cli.Main;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs {@code maelstrom/counter} under the workbench, with latency and every fault. */
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
class CounterNodeIT {
    /** Half of what Maelstrom gives the nodes; in thousands of simulated schedules they needed less than three. */
    private static final String RECOVERY_SECONDS = "5";

    @TempDir
    private Path directory;

    private final String seed = Long.toString(Long.getLong("seed", new Random().nextLong()));

    private void counts(String... flags) throws IOException {
        List<String> args = new ArrayList<>(List.of("test", "--bin", "../counter", "--seed", seed, "--recovery-time",
                RECOVERY_SECONDS));
        args.addAll(List.of(flags));
        StringWriter output = new StringWriter();
        int exit = run(args, output);
        if (exit == 1 && faultsLeftNoTime()) {
            args.set(args.indexOf("--time-limit") + 1, "60");
            Collections.replaceAll(args, "large", "small"); // the check can't decide with many large adds in doubt
            exit = run(args, output);
        }
        assertThat(exit).as(() -> "--seed " + seed + "\n" + output).isZero();
    }

    private int run(List<String> args, StringWriter output) {
        return Main.commandLine(directory).setOut(new PrintWriter(output)).setErr(new PrintWriter(output))
                .execute(args.toArray(String[]::new));
    }

    /**
     * Whether the only finding is that no add or no read succeeded. With some seeds, the nodes or the store are down
     * for nearly all of a short test. A longer test with the same seed begins with the same faults.
     */
    private boolean faultsLeftNoTime() throws IOException {
        JsonNode results = results();
        return !results.path("faults").isEmpty() && !results.at("/stats/valid?").asBoolean()
                && results.at("/workload/valid?").asBoolean(true) && results.at("/nodes/valid?").asBoolean();
    }

    private JsonNode results() throws IOException {
        return new ObjectMapper().readTree(directory.resolve("store/latest/results.json").toFile());
    }

    @Test
    void itCountsThroughPartitionsAndLatency() throws Exception {
        counts("--node-count", "5", "--rate", "200", "--concurrency", "2n", "--time-limit", "5", "--latency", "10",
                "--latency-dist", "exponential", "--nemesis", "partition", "--nemesis-interval", "0.5",
                "--availability", "total");
        assertThat(results().path("workload").path("final-reads")).hasSize(10);
    }

    private static List<String> nemeses() {
        return TestSize.sample(1, List.of("partition,kill,pause,loss,duplicate,kv-outage", "kill"));
    }

    @ParameterizedTest
    @MethodSource("nemeses")
    void itCountsThroughFaults(String nemesis) throws Exception {
        counts("--node-count", "3", "--rate", "100", "--concurrency", "2n", "--time-limit", "4", "--latency", "2",
                "--latency-dist", "exponential", "--nemesis", nemesis, "--nemesis-interval", "0.8", "--deltas",
                "large");
        assertThat(results().path("faults")).isNotEmpty();
    }

    @Test
    void itReadsFresh() throws Exception {
        counts("--node-count", "3", "--rate", "100", "--time-limit", "3", "--latency", "2", "--nemesis",
                "partition,loss", "--nemesis-interval", "0.5", "--check-fresh", "--", "--read", "fresh");
    }

    @Test
    @Thorough
    void itCountsFast() throws Exception {
        counts("--node-count", "2", "--rate", "20000", "--concurrency", "50n", "--time-limit", "2");
    }
}
