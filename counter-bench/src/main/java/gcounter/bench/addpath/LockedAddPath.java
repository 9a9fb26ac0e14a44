package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Groups under one {@link ReentrantLock}, held as briefly as possible: by a handler for a few stores, and by the
 * flusher only to exchange the filled columns for empty ones.
 */
final class LockedAddPath extends DoorbellAddPath {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition room = lock.newCondition();
    private final DoubleBuffer adds;

    LockedAddPath(int capacity) {
        adds = new DoubleBuffer(capacity);
    }

    @Override
    public void put(int handler, Client client, long messageId, long delta, int burst) {
        lock.lock();
        try {
            for (int i = 0; i < burst; i++) {
                while (!adds.put(client, messageId + i, 0, delta)) {
                    doorbell.ring();
                    room.awaitUninterruptibly();
                }
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long drain(Lane.Sink sink) {
        long sum;
        lock.lock();
        try {
            sum = adds.exchange();
            room.signalAll();
        } finally {
            lock.unlock();
        }
        adds.drain(sink);
        return sum;
    }
}
