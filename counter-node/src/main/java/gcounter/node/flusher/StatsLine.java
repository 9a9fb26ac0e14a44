package gcounter.node.flusher;

import gcounter.node.timer.Timer;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Prints a line of figures on stderr at a fixed interval. Used by the flusher. */
public final class StatsLine implements Timer {
    private final PrintStream err;
    private final LongSupplier clock;
    private final long interval;
    private long next;
    private Flusher flusher;

    /** @param seconds the interval; 0 for never */
    public StatsLine(PrintStream err, int seconds, LongSupplier clock) {
        this.err = err;
        this.clock = clock;
        this.interval = TimeUnit.SECONDS.toNanos(seconds);
        this.next = clock.getAsLong() + interval;
    }

    void describe(Flusher source) {
        flusher = source;
    }

    @Override
    public int tick(long now) {
        if (untilNext(now) <= 0) {
            err.println("counter: " + flusher.stats());
            next = clock.getAsLong() + interval;
        }
        return 0;
    }

    /** Goes by the clock that this line was made with. */
    @Override
    public long untilNext(long now) {
        return interval == 0 ? Long.MAX_VALUE : next - clock.getAsLong();
    }
}
