package gcounter.bench.addpath;

import gcounter.node.intake.Doorbell;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.concurrent.atomic.LongAdder;
import org.jctools.queues.MessagePassingQueue;

/**
 * A {@code LongAdder}, and a JCTools MPSC queue with an object for each add: the obvious lock-free path. A burst claims
 * all its places in one atomic step.
 */
final class QueueAddPath extends SharedQueueAddPath {
    /** A handler looks at the size of an unbounded queue once in so many adds, because that costs a cache miss. */
    private static final int SIZE_CHECK = 1 << 10;

    private record Add(Client client, long messageId, long readAt, long delta) {}

    private final LongAdder adder = new LongAdder();
    private final MessagePassingQueue<Add> adds;
    private final int capacity;
    private final boolean isUnbounded;

    QueueAddPath(int handlers, int capacity, String queue) {
        super(handlers, new Doorbell());
        this.capacity = capacity;
        adds = MpscQueues.named(queue, capacity);
        isUnbounded = adds.capacity() == MessagePassingQueue.UNBOUNDED_CAPACITY;
    }

    @Override
    public void put(int handler, Client client, long messageId, long delta, int burst) {
        while (isUnbounded && messageId % SIZE_CHECK < burst && adds.size() >= capacity) {
            awaitRoom(handler); // or the benchmark would measure a queue that only grows
        }
        adder.add(delta * burst);
        if (burst == 1) {
            offer(handler, new Add(client, messageId, 0, delta));
        } else {
            fill(handler, client, messageId, delta, burst);
        }
    }

    private void offer(int handler, Add add) {
        while (!adds.offer(add)) {
            awaitRoom(handler);
        }
    }

    private void fill(int handler, Client client, long firstId, long delta, int burst) {
        long[] nextId = {firstId};
        MessagePassingQueue.Supplier<Add> next = () -> new Add(client, nextId[0]++, 0, delta);
        int left = burst;
        while (left > 0) {
            int filled = adds.fill(next, left);
            if (filled == 0) {
                awaitRoom(handler);
            }
            left -= filled;
        }
    }

    @Override
    boolean isHalfFree() {
        return adds.size() <= capacity / 2;
    }

    @Override
    public long drain(Lane.Sink sink) {
        adds.drain(add -> sink.onRequest(add.client, add.messageId, add.readAt, add.delta), group);
        wakeHandlersIfHalfFree();
        return adder.sum();
    }
}
