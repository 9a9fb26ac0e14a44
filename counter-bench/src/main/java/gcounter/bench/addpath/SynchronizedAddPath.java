package gcounter.bench.addpath;

import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;

/** The same as {@link LockedAddPath}, with {@code synchronized}. */
final class SynchronizedAddPath extends DoorbellAddPath {
    private final DoubleBuffer adds;

    SynchronizedAddPath(int capacity) {
        adds = new DoubleBuffer(capacity);
    }

    @Override
    public void put(int handler, Client client, long messageId, long delta, int burst) {
        synchronized (adds) {
            for (int i = 0; i < burst; i++) {
                while (!adds.put(client, messageId + i, 0, delta)) {
                    doorbell.ring();
                    awaitRoom();
                }
            }
        }
    }

    private void awaitRoom() {
        try {
            adds.wait();
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts a handler", e);
        }
    }

    @Override
    public long drain(Lane.Sink sink) {
        long sum;
        synchronized (adds) {
            sum = adds.exchange();
            adds.notifyAll();
        }
        adds.drain(sink);
        return sum;
    }
}
