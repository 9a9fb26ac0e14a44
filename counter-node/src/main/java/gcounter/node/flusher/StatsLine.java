package gcounter.node.flusher;

import gcounter.node.timer.Timer;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;

/** Prints a line of figures on stderr at a fixed interval. Used by the flusher. */
public final class StatsLine implements Timer {
    private final Flusher flusher;
    private final PrintStream err;
    private final long interval;
    private long next;

    /** @param seconds the interval; 1 or more */
    public StatsLine(Flusher flusher, PrintStream err, int seconds) {
        this.flusher = flusher;
        this.err = err;
        this.interval = TimeUnit.SECONDS.toNanos(seconds);
        this.next = flusher.now() + interval;
    }

    @Override
    public int tick(long now) {
        if (untilNext(now) <= 0) {
            err.println("counter: " + flusher.stats());
            next = now + interval;
        }
        return 0;
    }

    @Override
    public long untilNext(long now) {
        return next - now;
    }
}
