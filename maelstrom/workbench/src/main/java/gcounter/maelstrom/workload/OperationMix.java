package gcounter.maelstrom.workload;

import java.util.random.RandomGenerator;

/**
 * Draws operations as Maelstrom's g-counter does. Adds and reads are equally likely, a delta is between -5 and 4, and a
 * negative delta repeats the draw. So a third are adds of 0 to 4, and two thirds are reads. Large deltas don't change
 * which operations are adds. Conductor's thread only.
 */
public final class OperationMix {
    /** The result of {@link #draw} for a read. */
    static final long READ = -1;

    private static final int SMALLEST = -5;
    private static final int BEYOND = 5;

    private final RandomGenerator random;
    private final Deltas deltas;

    /** @param deltas the source of large deltas, or null for Maelstrom's small ones */
    public OperationMix(RandomGenerator random, Deltas deltas) {
        this.random = random;
        this.deltas = deltas;
    }

    /** The delta of an add, or {@link #READ}. */
    long draw() {
        while (random.nextBoolean()) {
            int delta = random.nextInt(SMALLEST, BEYOND);
            if (delta >= 0) {
                return deltas == null ? delta : deltas.next();
            }
        }
        return READ;
    }
}
