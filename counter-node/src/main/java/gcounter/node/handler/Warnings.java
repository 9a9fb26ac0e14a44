package gcounter.node.handler;

import java.io.PrintStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Prints warnings on stderr, at most ten a second. It counts the others, and prints their number a second after the
 * first of them. Any thread; not on the hot path.
 */
public final class Warnings {
    private static final int LINES_A_SECOND = 10;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final PrintStream err;
    private final LongSupplier clock;
    private final AtomicLong suppressed = new AtomicLong();
    private long windowStart;
    private int printed;

    public Warnings(PrintStream err, LongSupplier clock) {
        this.err = err;
        this.clock = clock;
        this.windowStart = clock.getAsLong();
    }

    /** Prints the text with its control characters replaced, or counts it if this second has had its ten lines. */
    public synchronized void warn(String text) {
        long now = clock.getAsLong();
        if (now - windowStart >= SECOND) {
            windowStart = now;
            printed = 0;
        }
        if (printed < LINES_A_SECOND) {
            printed++;
            err.println("counter: " + text.replaceAll("\\p{Cntrl}", "?"));
        } else if (suppressed.incrementAndGet() == 1) {
            printSuppressedLater();
        }
    }

    private void printSuppressedLater() {
        try {
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Warnings::startDaemon)
                    .execute(this::printSuppressed);
        } catch (OutOfMemoryError noThread) {
            // The count goes on, and flush() prints it.
        }
    }

    /**
     * Prints the number of the warnings that were left out, if any. Call it before the process ends. It waits for a
     * second at most, so a stderr that nobody reads does not prevent that end.
     */
    public void flush() {
        if (suppressed.get() == 0) {
            return;
        }
        try {
            CompletableFuture.runAsync(this::printSuppressed, Warnings::startDaemon)
                    .completeOnTimeout(null, 1, TimeUnit.SECONDS).join();
        } catch (OutOfMemoryError noThread) {
            printSuppressed();
        }
    }

    /** A print may block. On the thread of the timers, that would also stop the time limit of {@link #flush}. */
    private static void startDaemon(Runnable task) {
        try {
            Thread.ofPlatform().name("warnings").daemon().start(task);
        } catch (OutOfMemoryError noThread) {
            task.run();
        }
    }

    private synchronized void printSuppressed() {
        if (suppressed.get() > 0) {
            err.println("counter: " + suppressed + " further lines like these were left out");
            suppressed.set(0);
        }
    }
}
