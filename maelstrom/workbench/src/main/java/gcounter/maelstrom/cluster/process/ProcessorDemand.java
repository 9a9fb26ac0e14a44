package gcounter.maelstrom.cluster.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * How long the living threads of a process have run, and how long they have waited for a processor. Linux reports both
 * in {@code schedstat}. Times are seconds, summed over the threads. Immutable.
 */
record ProcessorDemand(double running, double waiting) {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Returns the time of running and waiting; only the CPU time without {@code schedstat}; 0 after the exit. */
    static double seconds(ProcessHandle process) {
        return of(process).map(demand -> demand.running + demand.waiting).orElseGet(() -> cpuSeconds(process));
    }

    /** Returns how long all threads of a process have waited. NaN after its exit, and without {@code schedstat}. */
    static double waitingSeconds(ProcessHandle process) {
        return of(process).map(demand -> demand.waitingFor(cpuSeconds(process))).orElse(Double.NaN);
    }

    /** Linux forgets the wait of a thread that ends, but not its CPU time. So assume that it waited like the others. */
    double waitingFor(double cpuSeconds) {
        return waiting * Math.max(1, cpuSeconds / running);
    }

    private static double cpuSeconds(ProcessHandle process) {
        return process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L) / NANOS;
    }

    private static Optional<ProcessorDemand> of(ProcessHandle process) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
            return threads.flatMap(thread -> ofThread(thread).stream()).reduce(ProcessorDemand::plus)
                    .filter(demand -> demand.running > 0); // a kernel that does not count reports zeros
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** The file starts with the nanoseconds on a processor and the nanoseconds in the run queue. */
    private static Optional<ProcessorDemand> ofThread(Path thread) {
        try {
            String[] fields = Files.readString(thread.resolve("schedstat")).split(" ");
            double running = Double.parseDouble(fields[0]) / NANOS;
            double waiting = Double.parseDouble(fields[1]) / NANOS;
            return Optional.of(new ProcessorDemand(running, waiting));
        } catch (IOException e) {
            return Optional.empty(); // the thread has ended
        }
    }

    private ProcessorDemand plus(ProcessorDemand other) {
        return new ProcessorDemand(running + other.running, waiting + other.waiting);
    }
}
