package gcounter.node.intake;

/** How handler and flusher wait for work. The constants are spelled as on the command line. */
public enum IdleStrategy {
    /** Both sleep at once. This takes the least CPU time. */
    park,
    /** The flusher polls all the time, the handler for some milliseconds. Both let other threads run. */
    yield,
    /** Like yield, but lets no other thread run, so it occupies up to two cores. */
    spin;

    /** Waits between two polls. Threads that {@link #park} don't poll, so they don't call this. */
    public void spinOrYield() {
        if (this == yield) {
            Thread.yield();
        } else {
            Thread.onSpinWait();
        }
    }
}
