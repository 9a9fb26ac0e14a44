package gcounter.lab.program;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the CPU time of a process. Java reports it in steps of 10 ms, which is too coarse for short measurements, so on
 * Linux this class adds up the nanoseconds of each thread. Not thread-safe.
 *
 * <p>A thread that exits takes its clock with it, as a JVM's spare compiler threads do. The coarse total still has that
 * time, so it makes up for what the threads lack, to within two of its steps.
 */
public final class CpuClock {
    private final ProcessHandle process;
    /** By thread. Threads that have exited keep their last reading. */
    private final Map<Path, Long> nanos = new HashMap<>();
    private final Set<Path> compilers = new HashSet<>();
    /** The time that no thread's reading has. On systems other than Linux, that is all of it. */
    private long unseen;

    /**
     * The CPU time used so far, in nanoseconds.
     *
     * @param compiling the part that a JVM's compiler threads used; 0 on systems other than Linux
     */
    public record Reading(long total, long compiling) {
        public static final Reading ZERO = new Reading(0, 0);

        /** Rarely used code is compiled late, but a long-lived process pays for that only once. */
        public long withoutCompiling() {
            return total - compiling;
        }

        public Reading plus(Reading other) {
            return new Reading(total + other.total, compiling + other.compiling);
        }
    }

    public CpuClock(ProcessHandle process) {
        this.process = process;
    }

    /** Returns whether this system is known to report the CPU time of other processes. Linux does; macOS does not. */
    public static boolean readsOtherProcesses() {
        return Files.exists(Path.of("/proc/self/stat"));
    }

    /** Returns nothing if the system has never reported a time for the process. */
    public Optional<Reading> read() {
        Optional<Duration> coarse = process.info().totalCpuDuration(); // first, so it is never ahead
        File[] threads = new File("/proc/" + process.pid() + "/task").listFiles();
        if (threads != null) {
            Stream.of(threads).map(File::toPath).forEach(this::readThread);
        }
        long seen = sum(nanos.keySet());
        coarse.ifPresent(time -> unseen = Math.max(unseen, time.toNanos() - seen));
        long total = seen + unseen;
        return coarse.isEmpty() && total == 0 ? Optional.empty() : Optional.of(new Reading(total, sum(compilers)));
    }

    private void readThread(Path thread) {
        try {
            long time = Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
            boolean isNew = nanos.put(thread, time) == null;
            if (isNew && Files.readString(thread.resolve("comm")).contains("Compiler")) {
                compilers.add(thread);
            }
        } catch (IOException _) {
            // The thread has just exited.
        }
    }

    private long sum(Set<Path> threads) {
        return threads.stream().mapToLong(nanos::get).sum();
    }
}
