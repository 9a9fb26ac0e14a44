package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jctools.queues.MessagePassingQueue;
import org.jctools.queues.atomic.MpscAtomicArrayQueue;

/** A {@code LongAdder}, and a JCTools MPSC queue with an object for each add: the obvious lock-free path. */
final class QueueAddPath extends DoorbellAddPath {
    private static final long PAUSE_NANOS = 20_000;

    private record Add(Client client, long messageId, long readAt, long delta) {}

    private final LongAdder adder = new LongAdder();
    private final MessagePassingQueue<Add> adds;

    QueueAddPath(int capacity) {
        adds = new MpscAtomicArrayQueue<>(capacity);
    }

    @Override
    public void put(int handler, Client client, long messageId, long delta, int burst) {
        adder.add(delta * burst);
        for (int i = 0; i < burst; i++) {
            Add add = new Add(client, messageId + i, 0, delta);
            while (!adds.offer(add)) {
                doorbell.ring();
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    @Override
    public long drain(Lane.Sink sink) {
        adds.drain(add -> sink.onRequest(add.client, add.messageId, add.readAt, add.delta), GROUP);
        return adder.sum();
    }
}
