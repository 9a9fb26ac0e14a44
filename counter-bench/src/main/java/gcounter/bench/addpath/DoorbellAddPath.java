package gcounter.bench.addpath;

import gcounter.node.intake.Doorbell;

/** A baseline whose flusher rests and is woken as the node's is. */
abstract class DoorbellAddPath implements AddPath {
    final Doorbell doorbell = new Doorbell();

    @Override
    public void rest(long nanos) {
        doorbell.sleep(nanos, () -> false);
    }

    @Override
    public void wake() {
        doorbell.ring();
    }
}
