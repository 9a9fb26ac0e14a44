package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs our node under Jepsen's Maelstrom, if {@code -Dmaelstrom.real} has the absolute path of its launcher. */
@EnabledIfSystemProperty(named = RealMaelstromIT.LAUNCHER, matches = ".+")
class RealMaelstromIT {
    static final String LAUNCHER = "maelstrom.real";

    /** Maelstrom also passes a test whose operations time out, so the counts matter too. */
    @Test
    void theNodePassesTheChallenge(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log");
        Process test = new ProcessBuilder(System.getProperty(LAUNCHER), "test", "-w", "g-counter",
                "--bin", Path.of("../counter").toRealPath().toString(),
                "--node-count", "3", "--rate", "100", "--time-limit", "20", "--nemesis", "partition")
                .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();

        int status = Await.exit(test, Duration.ofMinutes(2));

        assertThat(log).content().contains("Everything looks good!", ":ok-fraction 1.0")
                .containsPattern(":final-reads \\(([1-9]\\d*) \\1 \\1\\)");
        assertThat(status).isZero();
    }

    /** An add takes at least a round trip to the store, which is 20 ms here. */
    @Test
    void aSweepComparesVariants(@TempDir Path directory) throws Exception {
        StringWriter out = new StringWriter();

        int status = Main.commandLine(directory).setOut(new PrintWriter(out)).setErr(new PrintWriter(out)).execute(
                "sweep", "--maelstrom", System.getProperty(LAUNCHER), "--name", "real", "--bin", "../counter",
                "--java-opts", "shown=-XshowSettings:vm", "--rate", "100", "--concurrency", "2n", "--latency", "10",
                "--time-limit", "4", "--with", "--nemesis partition --nemesis-interval 1");

        assertThat(status).as(out.toString()).isZero();
        assertThat(out.toString()).contains("shown against now", "median latency of adds");
        Path shown = directory.resolve("store/sweep/real/002-shown-100-1");
        assertThat(shown.resolve("store/latest/node-logs/n0.log")).content().contains("VM settings");
        assertThat(shown.resolve("output.txt")).content().doesNotContain("VM settings");
        JsonNode latency = new ObjectMapper().readTree(shown.resolve("results.json").toFile()).path("latency");
        assertThat(latency.at("/add/p50").doubleValue()).isGreaterThan(15);
    }
}
