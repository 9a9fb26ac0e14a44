package gcounter.node.store;

/**
 * Counts how often two adds <em>meet</em>: both wait when a commit ends. The adds of two busy clients keep meeting. On
 * a quiet node, adds meet by chance, and an extra slot would only cost messages. So one meeting is not enough.
 *
 * <p>Each commit that ends changes a count. The count rises by one if exactly two adds wait, up to 16. It falls by one
 * if fewer wait, and returns to 0 if more do. From a count of 8 on, the pairing is <em>steady</em>. Flusher.
 */
final class Pairing {
    /** How many adds are a pair. */
    static final int ADDS = 2;
    /** From this count on, two adds have met at a clear majority of the recent commits. */
    private static final int STEADY = 8;
    /** Leaves room for some commits of a single add, and lets the count fall soon after one client has left. */
    private static final int MOST = 2 * STEADY;

    private int count;

    /** Notes how many adds wait when a commit ends, its own included. */
    void onCommitted(int waiting) {
        if (waiting > ADDS) {
            count = 0; // otherwise three clients send a quarter more messages, and with constant latency gain nothing
        } else if (waiting == ADDS) {
            count = Math.min(count + 1, MOST);
        } else {
            count = Math.max(count - 1, 0);
        }
    }

    /** Whether two adds keep meeting, and no third one comes. */
    boolean isSteady() {
        return count >= STEADY;
    }
}
