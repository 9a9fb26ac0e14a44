package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.report.TextRenderer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweepPageTest {
    @Test
    void drawsTheLatencyOfAddsAgainstMessages(@TempDir Path directory) throws IOException {
        SampleSweep.write(directory);

        assertThat(directory.resolve("report.html")).content().contains("Latency against messages",
                "counter: 0.5 messages, add p50 7 ms, p99 10 ms",
                "cas-per-add-node: 0.5 messages, add p50 7 ms, p99 63 ms", ">counter p50<", ">counter p99<");
    }

    @Test
    void theMarkdownHasTheTableAndTheVerdicts(@TempDir Path directory) throws IOException {
        SampleSweep.write(directory);

        assertThat(directory.resolve("report.md")).content().contains("""
                | variant | asked/s | achieved/s | add p50 ms | add p99 ms | add p99 range | read p50 ms | read p99 ms \
                | messages/s | cores/node | verdict |
                """, "| counter | 20,000 | 20,000 | 7 | 10 | 10 – 10 | 0.25 | 1.5 | 10,000 | 0.125 | valid |\n",
                "**cas-per-add-node against counter: 99th percentile latency of adds 6.30× (")
                .doesNotContain("partial");
    }

    @Test
    void theCsvEndsWithTheLatenciesOfAdds(@TempDir Path directory) throws IOException {
        SampleSweep.write(directory);

        assertThat(directory.resolve("sweep.csv")).content().contains(",valid,remark,cold-cpu-us-per-op,"
                + "warm-cpu-us-per-op,read-p50,read-p99,messages-per-second,cores-per-node,"
                + "achieved-after-warm-up,add-p50,add-p99\n");
    }

    @Test
    void warnsIfTheLatenciesCoverUnderHalfOfATest(@TempDir Path directory) throws IOException {
        SampleSweep.write(directory);

        assertThat(List.of("report.html", "table.txt")).allSatisfy(file -> assertThat(directory.resolve(file))
                .content().contains("A long warm-up", "Latencies cover only seconds 4 to 5 of each test."));
    }

    @Test
    void saysIfTheWarmUpLeavesNoLatencies() {
        assertThat(TextRenderer.render(List.of(FakeFigures.lasting(4).latencySpan())))
                .contains("The warm-up leaves no latencies.");
    }

    @Test
    void hasNoEmptyColumn(@TempDir Path directory) throws IOException {
        SampleSweep.write(directory);

        assertThat(directory.resolve("report.html")).content().contains("<th>verdict</th></tr>")
                .doesNotContain("<th>limit</th>");
    }
}
