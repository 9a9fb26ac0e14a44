package gcounter.maelstrom.cluster.process;

import gcounter.node.intake.Doorbell;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jctools.queues.atomic.MpscAtomicArrayQueue;

/**
 * The queue of events from the nodes' threads to the conductor. It is bounded: if the conductor falls behind, the
 * readers wait, and so do the nodes that write to them.
 */
public final class Inbox {
    private static final int EVENTS = 1024;
    /** Keeps the conductor's cycles short while a node floods it. A full queue may hold a million messages. */
    private static final int MESSAGES_PER_DRAIN = 10_000;
    private static final long RETRY = TimeUnit.MICROSECONDS.toNanos(50);

    private final MpscAtomicArrayQueue<NodeEvent> events = new MpscAtomicArrayQueue<>(EVENTS);
    private final Doorbell doorbell = new Doorbell();
    private volatile boolean woken;
    private volatile boolean closed;

    /** Adds an event, and waits while the queue is full. A closed inbox drops the event instead of waiting. */
    void put(NodeEvent event) {
        while (!events.offer(event)) {
            if (closed) {
                return;
            }
            LockSupport.parkNanos(RETRY);
        }
        doorbell.ring();
    }

    /** Wakes the conductor for work that does not come through this queue. Any thread. */
    public void wake() {
        woken = true;
        doorbell.ring();
    }

    /** Takes a bounded number of events from the queue, and returns that number. Conductor's thread. */
    public int drain(Consumer<NodeEvent> to) {
        int drained = 0;
        int messages = 0;
        while (drained < EVENTS && messages < MESSAGES_PER_DRAIN) {
            NodeEvent event = events.relaxedPoll();
            if (event == null) {
                break;
            }
            if (event instanceof NodeEvent.Sent sent) {
                messages += sent.messages().size();
            }
            to.accept(event);
            drained++;
        }
        return drained;
    }

    /** Parks until an event arrives, {@link #wake} is called, or the time is up. Conductor's thread. */
    public void await(long nanos) {
        doorbell.sleep(nanos, () -> woken || !events.isEmpty());
        woken = false;
    }

    /** Releases waiting readers, because the conductor no longer drains the queue. */
    public void close() {
        closed = true;
    }
}
