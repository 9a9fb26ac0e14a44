package gcounter.node.timer;

/** A part of the node that needs a turn at a certain time. Used by the flusher; times are nanoseconds. */
public interface Timer {
    /** Returns the time until the next turn that this part needs; {@code Long.MAX_VALUE} if it needs none. */
    long untilNext(long now);

    /**
     * Does the work that is due, and returns how many messages it sent. Every turn calls it. The default does nothing,
     * for a part whose work is a step of each turn anyway.
     */
    default int tick(long now) {
        return 0;
    }
}
