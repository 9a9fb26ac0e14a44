package gcounter.bench.baseline;

import gcounter.bench.addpath.LockedLane;
import gcounter.node.intake.Event;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.Lane;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jctools.queues.MessagePassingQueue;

/**
 * Hands one handler's requests to the flusher through a {@link LockedLane}, and its events through a queue with a lock.
 * The handler holds no lock while it parses.
 */
final class LockedHandOver extends HandOver {
    private static final int MOST_EVENTS = 1 << 10;

    final LockedLane lane = new LockedLane(Lane.CAPACITY, doorbell());
    /** It knows without its lock whether it is empty. */
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>(MOST_EVENTS);
    /** The sum of the deferred adds. Flusher. */
    private long admittedSum;

    @Override
    public void offer(Event event) {
        if (events.offer(event)) {
            return;
        }
        doorbell().ring();
        try {
            events.put(event);
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts the handler", e);
        }
    }

    @Override
    public int drain(MessagePassingQueue.Consumer<Event> onEvent, Lane.Sink onRequest, int atMost) {
        boolean hasRequests = !lane.isEmpty(); // before the events are counted, or a request could overtake init
        int count = Math.min(events.size(), atMost);
        for (int i = 0; i < count; i++) {
            onEvent.accept(events.remove());
        }
        return hasRequests ? count + lane.drain(onRequest, atMost) : count;
    }

    @Override
    public void addToSum(long delta) {
        admittedSum += delta;
    }

    @Override
    public long sum() {
        return lane.sum() + admittedSum;
    }

    @Override
    public void release() {
        lane.release();
    }

    @Override
    public boolean isEmpty() {
        return lane.isEmpty() && events.isEmpty();
    }

    @Override
    public int handlers() {
        return 1;
    }
}
