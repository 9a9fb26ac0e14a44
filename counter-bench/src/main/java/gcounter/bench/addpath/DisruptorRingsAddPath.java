package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.Arrays;

/** The LMAX Disruptor in the node's layout: each handler has a single-producer ring, and the flusher polls them all. */
final class DisruptorRingsAddPath extends DoorbellAddPath {
    private final DisruptorAddPath[] rings;

    /** @param capacity of each ring */
    DisruptorRingsAddPath(int handlers, int capacity) {
        rings = new DisruptorAddPath[handlers];
        Arrays.setAll(rings, handler -> new DisruptorAddPath(/* handlers= */ 1, capacity, doorbell));
    }

    @Override
    public void put(int handler, Client client, long messageId, long delta, int burst) {
        rings[handler].put(/* handler= */ 0, client, messageId, delta, burst);
    }

    @Override
    public long drain(Lane.Sink sink) {
        long sum = 0;
        for (DisruptorAddPath ring : rings) {
            sum += ring.drain(sink);
        }
        return sum;
    }
}
