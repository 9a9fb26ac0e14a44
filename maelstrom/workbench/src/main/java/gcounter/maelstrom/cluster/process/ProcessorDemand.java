package gcounter.maelstrom.cluster.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads a process's CPU time. On Linux, adds the time that it has waited for a processor. Stateless. */
final class ProcessorDemand {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private ProcessorDemand() {
    }

    /** Returns the sum over all threads, or 0 for a process that has exited. */
    static double seconds(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.mapToDouble(ProcessorDemand::ofThread).sum() / NANOS;
        } catch (IOException | UncheckedIOException e) {
            return process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L) / NANOS;
        }
    }

    /** The file starts with the nanoseconds on a processor and the nanoseconds in the run queue. */
    private static double ofThread(Path thread) {
        try {
            String[] fields = Files.readString(thread.resolve("schedstat")).split(" ");
            return Double.parseDouble(fields[0]) + Double.parseDouble(fields[1]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
