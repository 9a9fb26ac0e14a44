package gcounter.bench.baseline;

import gcounter.bench.addpath.DoubleBuffer;
import gcounter.node.intake.Event;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Lane;
import gcounter.node.wire.Client;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jctools.queues.MessagePassingQueue;

/**
 * Hands one handler's requests to the flusher under a lock, in place of lane, adder and queue. The handler takes the
 * lock once for a batch. The flusher takes it once for a turn, to exchange the filled buffers for empty ones.
 */
final class LockedHandOver extends HandOver implements HandOver.Writer {
    private static final int MOST_EVENTS = 1 << 10;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition room = lock.newCondition();
    private final DoubleBuffer requests = new DoubleBuffer(Lane.CAPACITY);
    // Under the lock.
    private List<Event> events = new ArrayList<>();
    private long put;
    private long putAdds;
    private long putSum;
    private volatile boolean empty = true;
    // The handler's.
    private boolean inBatch;
    // The flusher's.
    private long drained;
    private long drainedAdds;
    private long drainedSum;
    private long admittedSum;
    private volatile long released;
    private volatile long releasedAdds;

    @Override
    public void startBatch() {
        // The first request takes the lock.
    }

    @Override
    public void add(Client client, long messageId, long readAt, long delta) {
        put(client, messageId, readAt, delta);
        putAdds++;
        putSum += delta;
    }

    @Override
    public void put(Client client, long messageId, long readAt, long kind) {
        enter();
        while (!requests.put(client, messageId, readAt, kind)) {
            awaitFlusher();
        }
        put++;
    }

    @Override
    public void offer(Event event) {
        enter();
        while (events.size() == MOST_EVENTS) {
            awaitFlusher();
        }
        events.add(event);
    }

    private void enter() {
        if (!inBatch) {
            inBatch = true;
            lock.lock();
        }
    }

    @SuppressWarnings("WaitNotInLoop") // both callers loop
    private void awaitFlusher() {
        empty = false;
        doorbell().ring();
        room.awaitUninterruptibly();
    }

    @Override
    public void publish() {
        if (inBatch) {
            inBatch = false;
            empty = false;
            lock.unlock();
        }
    }

    @Override
    public long onTheWay() {
        return put - released;
    }

    @Override
    public long addsOnTheWay() {
        return putAdds - releasedAdds;
    }

    /** Takes all there is: the buffers bound it. */
    @Override
    public int drain(MessagePassingQueue.Consumer<Event> onEvent, Lane.Sink onRequest, int atMost) {
        if (empty) {
            return 0;
        }
        List<Event> taken = null;
        lock.lock();
        try {
            requests.exchange();
            drained = put;
            drainedAdds = putAdds;
            drainedSum = putSum;
            if (!events.isEmpty()) {
                taken = events;
                events = new ArrayList<>();
            }
            empty = true;
            room.signalAll();
        } finally {
            lock.unlock();
        }
        int count = 0;
        while (taken != null && count < taken.size()) {
            onEvent.accept(taken.get(count++));
        }
        requests.drain(onRequest);
        return count + (int) (drained - released);
    }

    @Override
    public void addToSum(long delta) {
        admittedSum += delta;
    }

    @Override
    public long sum() {
        return drainedSum + admittedSum;
    }

    @Override
    public void release() {
        released = drained;
        releasedAdds = drainedAdds;
    }

    @Override
    public boolean isEmpty() {
        return empty;
    }

    @Override
    public int handlers() {
        return 1;
    }
}
