package gcounter.node.flusher;

import gcounter.node.store.SeqKv;
import java.util.concurrent.TimeUnit;

/**
 * Plans turns for a program that keeps its own list of timers. All times are nanoseconds of the node's clock.
 *
 * @deprecated unused, because {@link Deadlines} runs the timers and plans the turns
 */
@Deprecated
public final class TurnPlan {
    private final SeqKv kv;
    private final long shortest;
    private long nextCheck;
    private volatile long nextTurn;

    /** @param shortest the shortest interval of a timer that a turn may start without telling this plan */
    public TurnPlan(SeqKv kv, long shortest) {
        this.kv = kv;
        this.shortest = Math.min(shortest, TimeUnit.MILLISECONDS.toNanos(250));
    }

    public boolean isCheckDue(long now) {
        return now - nextCheck >= 0 || kv.isLate(now);
    }

    /** The timers have been checked, and the next one is due after {@code wait}. */
    public void checked(long now, long wait) {
        nextCheck = now + Math.min(wait, TimeUnit.MINUTES.toNanos(1));
    }

    /** A timer has been started, and is due after {@code wait}. */
    public void checkWithin(long now, long wait) {
        nextCheck = now + Math.min(wait, nextCheck - now);
    }

    /** Plans a turn within {@code atMost}. A busy turn may have started timers. */
    public void planTurn(long now, boolean busy, long atMost) {
        checkWithin(now, busy ? shortest : Long.MAX_VALUE);
        long untilResend = busy ? kv.untilNextIsLate() : kv.untilLate();
        nextTurn = now + Math.min(nextCheck - now, Math.min(untilResend, atMost));
    }

    public long nextTurn() {
        return nextTurn;
    }
}
