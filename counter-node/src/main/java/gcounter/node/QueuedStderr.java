package gcounter.node;

import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * A stderr whose {@code println} never waits for a reader, so that a full pipe stops neither the counter nor its end.
 * A thread of its own prints the lines. If too many wait, the oldest are dropped, because the last line says why a node
 * has ended. Any thread; not on the hot path.
 *
 * <p>If no thread can start, as at a container's limit on processes, the caller prints. Only then may it wait.
 */
public final class QueuedStderr extends PrintStream implements Runnable {
    static final int MAX_LINES = 1_000;
    private static final long DRAIN_WITHIN = TimeUnit.SECONDS.toNanos(2);

    private final PrintStream target;
    /** Its monitor guards all mutable fields. */
    private final Deque<String> lines = new ArrayDeque<>();
    private long dropped;
    /** Whether the thread runs. It ends when no line waits, so a quiet node has none. */
    private boolean isPrinting;

    public QueuedStderr(PrintStream target) {
        super(target);
        this.target = target;
    }

    @Override
    public void println(String line) {
        boolean needsThread;
        synchronized (lines) {
            if (lines.size() == MAX_LINES) {
                lines.remove();
                dropped++;
            }
            lines.add(String.valueOf(line));
            needsThread = !isPrinting;
            isPrinting = true;
        }
        if (needsThread) {
            startPrinting();
        }
    }

    private void startPrinting() {
        try {
            Thread.ofPlatform().name("stderr").daemon().start(this);
        } catch (OutOfMemoryError noThread) {
            run();
        }
    }

    /** A stack trace is printed through this method. */
    @Override
    public void println(Object line) {
        println(String.valueOf(line));
    }

    /** Waits until all lines are printed, but at most for two seconds. Call it before the process ends. */
    @Override
    public void flush() {
        drain(DRAIN_WITHIN);
    }

    /** Waits until all lines are printed, but at most for so many nanoseconds. */
    public void drain(long within) {
        long deadline = System.nanoTime() + within;
        synchronized (lines) {
            try {
                for (long left = within; isPrinting && left > 0; left = deadline - System.nanoTime()) {
                    TimeUnit.NANOSECONDS.timedWait(lines, left);
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The loop of the printing thread. */
    @Override
    public void run() {
        for (String line = next(); line != null; line = next()) {
            target.println(line);
        }
    }

    private String next() {
        synchronized (lines) {
            if (dropped > 0) {
                String notice = "counter: " + dropped + " lines were dropped, because stderr was not read";
                dropped = 0;
                return notice;
            }
            if (lines.isEmpty()) {
                isPrinting = false;
                lines.notifyAll();
            }
            return lines.poll();
        }
    }
}
