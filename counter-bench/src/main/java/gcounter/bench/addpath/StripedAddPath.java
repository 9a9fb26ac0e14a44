package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.Arrays;

/** Lock striping: each handler has a ring buffer, as in the node, and shares a lock with the flusher alone. */
final class StripedAddPath extends DoorbellAddPath {
    private final LockedLane[] lanes;

    StripedAddPath(int handlers, int capacity) {
        lanes = new LockedLane[handlers];
        Arrays.setAll(lanes, handler -> new LockedLane(capacity, doorbell));
    }

    @Override
    public void put(int handler, Client client, long messageId, long delta, int burst) {
        LockedLane lane = lanes[handler];
        lane.startBatch();
        for (int i = 0; i < burst; i++) {
            lane.add(client, messageId + i, 0, delta);
        }
        lane.publish();
    }

    @Override
    public long drain(Lane.Sink sink) {
        long sum = 0;
        for (LockedLane lane : lanes) {
            lane.drain(sink, GROUP);
            sum += lane.sum();
        }
        for (LockedLane lane : lanes) {
            lane.release();
        }
        return sum;
    }
}
