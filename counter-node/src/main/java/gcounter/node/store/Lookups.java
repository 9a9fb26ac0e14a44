package gcounter.node.store;

import gcounter.node.timer.Timer;
import java.util.function.Consumer;

/**
 * Reads slots in the store now and then, so that the cluster converges during a partition too. After a look-up with
 * news, the next one keeps its time, and the one after it follows at the shortest interval. Otherwise the interval
 * doubles. A stale answer does no harm, because merging keeps the larger total. Times are nanoseconds.
 */
public final class Lookups implements Timer, Consumer<Boolean> {
    /** The longest interval, as a multiple of the shortest. */
    private static final int SLOWEST = 8;

    private final SlotReader reader;
    private final long shortest;
    private long interval;
    private long next;
    private boolean inFlight;

    /** @param shortest the interval between look-ups while they bring news */
    public Lookups(SlotReader reader, long shortest, long now) {
        this.reader = reader;
        this.shortest = shortest;
        this.interval = shortest;
        this.next = now + shortest;
    }

    /** Starts a look-up if one is due and none is in flight; returns how many it started. */
    @Override
    public int tick(long now) {
        if (inFlight || now < next) {
            return 0;
        }
        next = now + interval;
        interval = Math.min(interval * 2, shortest * SLOWEST);
        inFlight = true;
        reader.lookUp(this);
        return 1;
    }

    /** Nanoseconds until {@link #tick} may have something to do. */
    @Override
    public long untilNext(long now) {
        return inFlight ? Long.MAX_VALUE : next - now;
    }

    /** Takes the result of a look-up. */
    @Override
    public void accept(Boolean isNews) {
        inFlight = false;
        if (isNews) {
            interval = shortest;
        }
    }
}
