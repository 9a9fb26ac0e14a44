package gcounter.bench.addpath;

import gcounter.node.intake.Doorbell;

/** A baseline whose flusher rests and is woken as the node's is. */
abstract class DoorbellAddPath implements AddPath {
    final Doorbell doorbell;

    DoorbellAddPath() {
        this(new Doorbell());
    }

    /** @param doorbell wakes the flusher; the parts of one path share it */
    DoorbellAddPath(Doorbell doorbell) {
        this.doorbell = doorbell;
    }

    @Override
    public void rest(long nanos) {
        doorbell.sleep(nanos, () -> false);
    }

    @Override
    public void wake() {
        doorbell.ring();
    }
}
