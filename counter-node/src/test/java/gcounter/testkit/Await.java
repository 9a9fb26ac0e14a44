package gcounter.testkit;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Waits up to a deadline, and then fails with what it expected and what it saw. Any thread. */
public final class Await {
    /** Only a hang takes this long, even on a busy machine. */
    public static final Duration DEADLINE = Duration.ofMinutes(5);
    public static final int DEADLINE_MILLIS = (int) DEADLINE.toMillis();

    private static final long FIRST_PAUSE = TimeUnit.MICROSECONDS.toNanos(10);
    private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

    private Await() {
    }

    /** Looks at a value until it is the expected one, and returns it. */
    public static <T> T value(String expected, Callable<T> look, Predicate<? super T> isExpected) {
        return value(DEADLINE, expected, look, isExpected);
    }

    static <T> T value(Duration limit, String expected, Callable<T> look, Predicate<? super T> isExpected) {
        long deadline = System.nanoTime() + limit.toNanos();
        for (long pause = FIRST_PAUSE; ; pause = Math.min(2 * pause, LONGEST_PAUSE)) {
            T seen = call(expected, look);
            if (isExpected.test(seen)) {
                return seen;
            }
            if (System.nanoTime() - deadline > 0 || Thread.currentThread().isInterrupted()) {
                throw new Expired(limit, expected, seen);
            }
            LockSupport.parkNanos(pause);
        }
    }

    /** @param evidence is called only after the deadline, for the message */
    public static void until(String expected, Callable<Boolean> condition, Callable<?> evidence) {
        try {
            value(expected, condition, Boolean::booleanValue);
        } catch (Expired e) {
            throw new Expired(DEADLINE, expected, call(expected, evidence));
        }
    }

    /** Waits for the end of a process, and returns its exit status. */
    public static int exit(Process process) throws InterruptedException {
        return exit(process, Duration.ZERO);
    }

    /** @param work how long the process runs by design; the deadline begins after that */
    public static int exit(Process process, Duration work) throws InterruptedException {
        Duration limit = DEADLINE.plus(work);
        if (!process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS)) {
            List<ProcessHandle> family = Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
            List<String> commands = family.stream().map(member -> member.info().commandLine().orElse("?")).toList();
            family.forEach(ProcessHandle::destroyForcibly);
            throw new Expired(limit, "the end of a process", commands);
        }
        return process.exitValue();
    }

    /** Waits for the end of a thread. */
    public static void end(Thread thread) throws InterruptedException {
        thread.join(DEADLINE_MILLIS);
        if (thread.isAlive()) {
            throw new Expired(DEADLINE, "the end of " + thread.getName(), List.of(thread.getStackTrace()));
        }
    }

    private static <T> T call(String expected, Callable<T> look) {
        try {
            return look.call();
        } catch (Exception e) {
            throw new AssertionError("Failed while waiting for " + expected + ": " + e, e);
        }
    }

    private static final class Expired extends AssertionError {
        private static final long serialVersionUID = 1;

        Expired(Duration limit, String expected, Object seen) {
            super("Waited up to " + limit.toSeconds() + " s for " + expected + ", but saw: " + seen);
        }
    }
}
