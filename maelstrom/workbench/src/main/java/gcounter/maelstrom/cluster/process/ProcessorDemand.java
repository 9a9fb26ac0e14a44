package gcounter.maelstrom.cluster.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads how long the living threads of a process have run or waited for a processor. Stateless. */
final class ProcessorDemand {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private ProcessorDemand() {
    }

    /** Returns the sum over the threads; only the CPU time without Linux's {@code schedstat}; 0 after the exit. */
    static double seconds(ProcessHandle process) {
        long nanos = ofThreads(process); // a kernel that does not count reports zeros
        return (nanos > 0 ? nanos : process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L)) / NANOS;
    }

    private static long ofThreads(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.mapToLong(ProcessorDemand::ofThread).sum();
        } catch (IOException | UncheckedIOException _) {
            return 0;
        }
    }

    /** The file starts with the nanoseconds on a processor and the nanoseconds in the run queue. */
    private static long ofThread(Path thread) {
        try {
            String[] fields = Files.readString(thread.resolve("schedstat")).split(" ");
            return Long.parseLong(fields[0]) + Long.parseLong(fields[1]);
        } catch (IOException _) {
            return 0; // the thread has ended
        }
    }
}
