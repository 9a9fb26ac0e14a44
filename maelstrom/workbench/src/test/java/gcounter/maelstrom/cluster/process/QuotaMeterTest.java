package gcounter.maelstrom.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.lab.program.CpuQuota;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures ten seconds under a quota of 0.3 processors, on a machine with two. */
class QuotaMeterTest {
    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource({"the quota is used up, 3, 17, 0.3", "the machine is quiet, 1, 19, 0.1",
        "other programs leave enough, 1, 5, 0.1", "other programs leave too little, 1, 1, 0.2"})
    void countsOnlyCoresWithinTheQuota(String situation, int usedSeconds, int idleSeconds, double busyCores)
            throws IOException {
        setCounters(50, 70);
        QuotaMeter meter = new QuotaMeter(new CpuQuota(0.3, directory), directory.resolve("stat"));
        setCounters(50 + usedSeconds, 70 + idleSeconds);

        assertThat(meter.busyCores(10)).as(situation).isCloseTo(busyCores, within(1e-9));
    }

    private void setCounters(int usedSeconds, int idleSeconds) throws IOException {
        Files.writeString(directory.resolve("cpu.stat"), "usage_usec " + usedSeconds * 1_000_000 + "\n");
        Files.writeString(directory.resolve("stat"), "cpu  1 2 3 " + idleSeconds * 100 + " 5 6 7 8 0 0\n");
    }
}
