package gcounter.bench.addpath;

import gcounter.node.intake.Doorbell;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The node's {@link Lane} with a lock in place of its atomic count, the {@code LongAdder} and the queue. One handler
 * fills the ring without the lock, and takes the lock to publish a batch. The flusher tries it once in a turn.
 */
public final class LockedLane implements HandOver.Writer {
    private final ReentrantLock lock = new ReentrantLock();
    private final Ring ring;
    private final Doorbell flusher;
    private final Doorbell room = new Doorbell();
    private final BooleanSupplier hasRoom = new BooleanSupplier() { // a lambda would slow down a node's start
        @Override
        public boolean getAsBoolean() {
            return ring.findRoom();
        }
    };
    /** Written under the lock. It spares the flusher the lock of an idle handler. */
    private volatile boolean hasRequests;

    /** @param capacity a power of two */
    public LockedLane(int capacity, Doorbell flusher) {
        this.ring = new Ring(capacity);
        this.flusher = flusher;
    }

    @Override
    public void startBatch() {
        if (ring.isNearlyFull()) {
            awaitRoom();
        }
    }

    @Override
    public void add(Client client, long messageId, long readAt, long delta) {
        if (ring.isFull()) {
            awaitRoom();
        }
        ring.add(client, messageId, readAt, delta);
    }

    @Override
    public void put(Client client, long messageId, long readAt, long kind) {
        if (ring.isFull()) {
            awaitRoom();
        }
        ring.put(client, messageId, readAt, kind);
    }

    private void awaitRoom() {
        while (!ring.findRoom()) {
            publish();
            flusher.ring();
            room.sleep(Long.MAX_VALUE, hasRoom);
        }
    }

    @Override
    public void publish() {
        if (!ring.hasUnpublished()) {
            return;
        }
        lock.lock();
        try {
            ring.publish();
            if (!hasRequests) { // a volatile store for each batch would cost a fence
                hasRequests = true;
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long addsOnTheWay() {
        return ring.addsOnTheWay();
    }

    /** Drains up to {@code atMost} requests, and returns their number. Flusher. */
    public int drain(Lane.Sink sink, int atMost) {
        if (!hasRequests || !lock.tryLock()) { // a handler that has lost its core must not hold up the other lanes
            return 0;
        }
        try {
            ring.take(atMost);
            hasRequests = ring.hasMore();
        } finally {
            lock.unlock();
        }
        return ring.drain(sink);
    }

    /** Returns a sum that covers every drained add. Flusher. */
    public long sum() {
        return ring.sum();
    }

    /** Frees the places of the drained requests. Flusher. */
    public void release() {
        if (ring.release() && ring.isHalfFree()) {
            room.ring();
        }
    }

    /** Returns whether the flusher has taken all published requests. Any thread. */
    public boolean isEmpty() {
        return !hasRequests;
    }
}
