package gcounter.maelstrom.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessorWaitTest {
    @TempDir
    private Path directory;

    @Test
    void readsTheSecondFieldEachTime() throws IOException {
        Path file = Files.writeString(directory.resolve("schedstat"), "123456789012 98765432109 4321\n");
        try (ProcessorWait wait = new ProcessorWait(file)) {
            assertThat(wait.nanos()).isEqualTo(98_765_432_109L);
            Files.writeString(file, "5 0 1\n");
            assertThat(wait.nanos()).isZero();
        }
    }

    @Test
    void isUnknownIfTheFileIsMissingOrTheKernelDoesNotCount() throws IOException {
        Path zeros = Files.writeString(directory.resolve("zeros"), "0 0 0\n");
        try (ProcessorWait missing = new ProcessorWait(directory.resolve("missing"));
             ProcessorWait uncounted = new ProcessorWait(zeros)) {
            assertThat(missing.nanos()).isEqualTo(ProcessorWait.UNKNOWN);
            assertThat(uncounted.nanos()).isEqualTo(ProcessorWait.UNKNOWN);
        }
    }

    @Test
    void theWaitOfThisThreadIsPartOfTheDemandOfItsProcess() {
        try (ProcessorWait wait = new ProcessorWait()) {
            long nanos = wait.nanos();
            Needs.that(nanos != ProcessorWait.UNKNOWN, "a Linux that reports the waits for a processor");

            assertThat(ProcessorDemand.seconds(ProcessHandle.current())).isGreaterThanOrEqualTo(nanos / 1e9);
        }
    }
}
