package gcounter.node.store;

import java.util.Arrays;

/**
 * Decides how long to wait for an answer before a call is repeated, by the median and the ninth decile of the latest
 * round trips. One slow round trip would distort mean and variation (RFC 6298) for hundreds of calls, and every node
 * has one, its first.
 *
 * <p>Without loss, the wait is so long that hardly a call is sent twice. While messages are being lost it is shorter.
 * It is shortest for a call that has been repeated already: few calls get there, which bounds the cost (Dean and
 * Barroso, "The Tail at Scale", 2013, on hedged requests). Used by the flusher; times are nanoseconds.
 */
final class RoundTripTimer {
    /** The longest wait after the first answer. It bounds how long the node takes to recover from an outage. */
    private static final long MAX = 500_000_000L;
    /** Before the first answer. Many nodes that start at once must not flood a slow store with repeated calls. */
    private static final long MAX_AT_START = 4_000_000_000L;
    /** The shortest waits: without loss, with loss, and with loss for a call that has been repeated already. */
    private static final long MIN = 20_000_000L;
    private static final long MIN_LOSSY = 10_000_000L;
    private static final long MIN_AGAIN = 5_000_000L;
    /** Messages count as being lost above this part of the latest calls: from one loss on, for twenty calls. */
    private static final double LOSSY = 1 / 64.0;
    /** One call that has lost a message weighs more than this until a hundred others have lost none. */
    private static final double RELIABLE = 1 / 1024.0;
    /** How many transmissions of a call then follow each other quickly. */
    private static final int QUICK = 4;

    private final long[] latest = new long[64];
    private final long[] sorted = new long[latest.length];
    private int count;
    private int oldest;
    private double loss;
    private long calm = MAX;
    private long lossy = MAX;
    private long again = MAX;

    /**
     * Takes a measured round trip. It counts once more for each later transmission of the call, so the timer follows
     * at once when the store becomes slower.
     *
     * @param number        which of the call's transmissions was answered, from 1 on
     * @param transmissions how many there were
     */
    void sample(long roundTrip, int number, int transmissions) {
        loss += ((number > 1 ? 1 : 0) - loss) / 32;
        for (int i = number; i <= transmissions; i++) {
            remember(roundTrip);
        }
        long ninthDecile = ninthDecile();
        long spread = ninthDecile - median();
        again = Math.max(MIN_AGAIN, ninthDecile * 5 / 4);
        lossy = Math.max(MIN_LOSSY, again + spread);
        calm = Math.max(MIN, again + 4 * spread);
    }

    /** Leaves out the slowest tenth, and from three round trips on at least the slowest one. */
    private long ninthDecile() {
        int leftOut = (count + 7) / 10;
        return sorted[count - 1 - leftOut];
    }

    /** Replaces the oldest round trip and keeps the order, which is a tenth of the work of sorting. */
    private void remember(long roundTrip) {
        int at = count < latest.length ? count++ : Arrays.binarySearch(sorted, latest[oldest]);
        latest[oldest] = roundTrip;
        oldest = (oldest + 1) % latest.length;
        for (; at > 0 && sorted[at - 1] > roundTrip; at--) {
            sorted[at] = sorted[at - 1];
        }
        for (; at < count - 1 && sorted[at + 1] < roundTrip; at++) {
            sorted[at] = sorted[at + 1];
        }
        sorted[at] = roundTrip;
    }

    /** How long to wait for the answer to a call that has been sent so many times, 1 or more. */
    long timeout(int transmissions) {
        if (count == 0) {
            return transmissions > 3 ? MAX_AT_START : MAX << transmissions - 1;
        }
        double wait = baseWait(transmissions);
        int atBaseWait = isLossy() ? QUICK : 1;
        for (int i = atBaseWait; i < transmissions && wait < MAX; i++) {
            wait *= 1.5;
        }
        return Math.min(MAX, (long) wait);
    }

    private long baseWait(int transmissions) {
        if (!isLossy()) {
            return calm;
        }
        if (transmissions == 1) {
            return lossy;
        }
        return again;
    }

    private boolean isLossy() {
        return loss > LOSSY;
    }

    /** Whether the latest hundred calls have lost no message. */
    boolean isReliable() {
        return loss < RELIABLE;
    }

    /** The median of the latest round trips; -1 before the first. */
    long median() {
        return count == 0 ? -1 : sorted[(count - 1) / 2];
    }
}
