package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepPageTest {
    @Test
    void drawsTheLatencyOfAddsAgainstMessages(@TempDir Path directory) throws IOException {
        SampleSweep.write(directory);

        assertThat(directory.resolve("report.html")).content().contains("Latency against messages",
                "counter: 0.5 messages, add p50 7 ms, p99 10 ms",
                "cas-per-add-node: 0.5 messages, add p50 7 ms, p99 63 ms");
    }
}
