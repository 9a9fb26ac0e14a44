package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs the challenge under Jepsen's Maelstrom, if {@code -Dmaelstrom.real} has the absolute path of its launcher. */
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
}
