package gcounter.node.intake;

import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jctools.queues.MessagePassingQueue;
import org.jctools.queues.atomic.MpscAtomicArrayQueue;
import org.jctools.util.Pow2;

/**
 * Hands requests to the flusher without a lock: one JCTools queue for all work, and a {@code LongAdder} for the
 * local delta. Requests wait in the {@link Lane} of their handler, and the lane waits in the queue. The flusher lets go
 * of a lane when it has drained it. So idle handlers cost nothing, and an empty queue and no lane in hand mean no work.
 *
 * <pre>{@code
 * intake.lane(0).add(client, messageId, readAt, delta);      // handler
 * intake.lane(0).publish();
 *
 * intake.drain(onEvent, onRequest, 4096);                    // flusher
 * commit(intake.sum());
 * intake.release();
 * }</pre>
 *
 * <p>The sum covers every drained add, because a handler adds to the local delta before it publishes.
 *
 * <p>A handler uses the queue and the adder once for each batch. In a flood, a batch has hundreds of requests. So only
 * a benchmark with single requests can show whether another queue or adder is faster.
 *
 * <p><b>Progress.</b> The flusher is wait-free. A handler waits when its lane or the queue is full.
 */
public final class Intake extends HandOver {
    /** The capacity of the queue. A lane takes one place, however many requests it holds. */
    private static final int EVENTS = 1 << 10;
    /** Between two offers to a full queue. Many handlers may wait there, and a doorbell wakes only one thread. */
    private static final long PAUSE_NANOS = 20_000;

    /**
     * The sum of all adds. Never reset. An {@code AtomicLong} is a little faster with one handler. It is much slower
     * when several handlers publish single adds, because they all write the same word. To repeat that experiment, see
     * {@code counter-bench/doc/experiments.md}.
     */
    private final LongAdder localDelta;
    /**
     * Carries each {@link Event}: a lane that has requests, or a single message such as {@code init} or an add with a
     * key. It is JCTools' variant without {@code Unsafe}, because the JVM warns of that.
     */
    private final MessagePassingQueue<Event> queue = new MpscAtomicArrayQueue<>(EVENTS);
    private final Lane[] lanes;
    /** The lanes that the flusher has taken from the queue, and has not let go of yet. Flusher. */
    private final Lane[] heldLanes;
    /** How many places of {@link #heldLanes} are in use. Other threads read it in {@link #isEmpty}. */
    private volatile int heldCount;

    /**
     * @param handlers how many handlers there are
     * @param capacity how many requests a lane holds; rounded up to a power of two
     */
    public Intake(int handlers, int capacity) {
        this(handlers, capacity, new LongAdder());
    }

    /** Lets a test observe the adder. */
    Intake(int handlers, int capacity, LongAdder localDelta) {
        this.localDelta = localDelta;
        this.lanes = new Lane[handlers];
        this.heldLanes = new Lane[handlers];
        for (int i = 0; i < handlers; i++) {
            lanes[i] = new Lane(Pow2.roundToPowerOfTwo(capacity), this);
        }
    }

    @Override
    public int handlers() {
        return lanes.length;
    }

    /** The lane of a handler. No other handler may use it. */
    public Lane lane(int handler) {
        return lanes[handler];
    }

    @Override
    public void offer(Event event) {
        while (!queue.offer(event)) {
            doorbell().ring();
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    @Override
    public void addToSum(long delta) {
        localDelta.add(delta);
    }

    @Override
    public int drain(MessagePassingQueue.Consumer<Event> onEvent, Lane.Sink onRequest, int atMost) {
        int drained = poll(onEvent, atMost);
        for (int i = 0; i < heldCount; i++) {
            drained += heldLanes[i].drain(onRequest, atMost);
        }
        return drained;
    }

    /** Moves lanes from the queue to {@link #heldLanes}. Gives single messages to the consumer, and counts them. */
    private int poll(MessagePassingQueue.Consumer<Event> onEvent, int atMost) {
        int events = 0;
        int nextPlace = heldCount;
        Event event;
        int limit = Math.min(atMost, EVENTS); // all that the queue held, even if handlers keep filling it
        while (events < limit && (event = queue.relaxedPoll()) != null) {
            if (event instanceof Lane lane) {
                heldLanes[nextPlace++] = lane;
            } else {
                onEvent.accept(event);
                events++;
            }
        }
        heldCount = nextPlace;
        return events;
    }

    /** {@inheritDoc} It also lets go of the lanes that have no further requests. */
    @Override
    public void release() {
        int kept = 0;
        for (int i = 0; i < heldCount; i++) {
            Lane lane = heldLanes[i];
            if (!lane.release()) {
                heldLanes[kept++] = lane;
            }
        }
        heldCount = kept;
    }

    @Override
    public long sum() {
        return localDelta.sum();
    }

    @Override
    public boolean isEmpty() {
        return heldCount == 0 && queue.isEmpty();
    }
}
