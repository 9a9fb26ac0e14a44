package gcounter.maelstrom.workload;

/**
 * A time in which the thread that runs the clients should have worked, and did not. Times are nanoseconds. Immutable.
 *
 * @param waited how much of it the thread waited for a processor; NaN if the system does not report that
 */
public record Stall(long begin, long end, double waited) {
    static final Stall NONE = new Stall(Long.MIN_VALUE, Long.MIN_VALUE, 0);

    /** The part of a delay within this stall that was a wait for a processor. */
    double waitedOf(long delay) {
        return waited * Math.min(1, (double) delay / (end - begin));
    }
}
