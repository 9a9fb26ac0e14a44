package gcounter.bench.addpath;

import gcounter.node.intake.Intake;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;

/** The node's own path: a lane for each handler, one queue of lanes, and one update of the adder for each burst. */
final class NodeAddPath implements AddPath {
    private final Intake intake;

    NodeAddPath(int handlers, int capacity) {
        intake = new Intake(handlers, capacity);
    }

    @Override
    public void put(int handler, Client client, long messageId, long delta, int burst) {
        Lane lane = intake.lane(handler);
        lane.startBatch();
        for (int i = 0; i < burst; i++) {
            lane.add(client, messageId + i, 0, delta);
        }
        lane.publish();
    }

    @Override
    public long drain(Lane.Sink sink) {
        intake.drain(event -> { }, sink, GROUP);
        long sum = intake.sum();
        intake.release();
        return sum;
    }

    @Override
    public void rest(long nanos) {
        intake.doorbell().sleep(nanos, () -> false);
    }

    @Override
    public void wake() {
        intake.doorbell().ring();
    }
}
