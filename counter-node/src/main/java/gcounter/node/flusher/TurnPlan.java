package gcounter.node.flusher;

import gcounter.node.store.SeqKv;
import java.util.concurrent.TimeUnit;

/**
 * Plans when the flusher checks its timers, and when its thread has to wake up for that. Handlers take most turns of a
 * busy node, and many turns start a timer. So only some turns check them all. Used by the flusher. All times are
 * nanoseconds of the node's clock.
 */
public final class TurnPlan {
    private static final long LATEST = TimeUnit.MILLISECONDS.toNanos(250);
    /** How much later the flusher's thread takes a turn that a busy handler is likely to take in time. */
    private static final long GRACE = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long LONGEST_WAIT = TimeUnit.MINUTES.toNanos(1);

    private final SeqKv kv;
    /** How late a timer may be that a turn has started. */
    private final long latest;
    /** When a timer is due, or may be by then. */
    private long nextCheck;
    private volatile long nextTurn;

    /** @param shortest the shortest interval of a timer that a turn may start without telling this plan */
    public TurnPlan(SeqKv kv, long shortest) {
        this.kv = kv;
        this.latest = Math.min(LATEST, shortest);
    }

    /** Whether the timers have to be checked in this turn. Every turn looks for late calls to the store. */
    public boolean isCheckDue(long now) {
        return now - nextCheck >= 0 || kv.isLate(now);
    }

    /** Whether a whole turn is needed, whatever has arrived. */
    boolean isTurnDue(long now) {
        return now - nextTurn >= 0 || isCheckDue(now);
    }

    /** The timers have been checked, and the next one is due after {@code wait}. */
    public void checked(long now, long wait) {
        nextCheck = now + Math.min(wait, LONGEST_WAIT);
    }

    /** A timer has been started, and is due after {@code wait}. */
    public void checkWithin(long now, long wait) {
        if (nextCheck - now > wait) {
            nextCheck = now + wait;
        }
    }

    /**
     * Plans the next turn, in case no handler takes one before. As long as the store is reliable, the flusher's thread
     * does not wake up for a call that may get lost: that would take a twentieth of a cold node's CPU time.
     *
     * @param busy   whether this turn had work, and may have started timers
     * @param atMost the turn is needed after this time in any case
     */
    public void planTurn(long now, boolean busy, long atMost) {
        long wait;
        if (busy) {
            checkWithin(now, latest);
            wait = Math.min(nextCheck - now + GRACE, untilCallIsDue());
        } else {
            wait = nextCheck - now;
        }
        long next = now + Math.min(wait, atMost);
        if (next != nextTurn) {
            nextTurn = next;
        }
    }

    private long untilCallIsDue() {
        boolean mayWait = kv.isReliable() && !kv.isPausing();
        return mayWait ? Long.MAX_VALUE : kv.untilNextIsLate();
    }

    /** When the next turn is needed if nothing arrives, or somewhat earlier. Any thread. */
    public long nextTurn() {
        return nextTurn;
    }
}
