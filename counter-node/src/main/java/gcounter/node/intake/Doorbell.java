package gcounter.node.intake;

import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Wakes the flusher when it sleeps. While the flusher is awake, a ring costs one fence and one read. A
 * {@link Lane} has a doorbell with the roles reversed: its handler sleeps, and the flusher rings when there is room.
 *
 * <pre>{@code
 * queue.offer(work);                                       // handler
 * doorbell.ring();
 *
 * doorbell.sleep(nanos, () -> !queue.isEmpty());           // flusher
 * }</pre>
 *
 * <p><b>Assumptions.</b> One thread at a time sleeps. A handler rings after it has published its work.
 *
 * <p><b>Guarantee.</b> The flusher never sleeps while there is work that was published before a ring. Each side writes,
 * fences, and then reads what the other side writes: {@link #sleep} sets {@code asleep} and then looks for work;
 * {@link #ring} follows the publication and then looks at {@code asleep}. So at least one side sees the other.
 *
 * <p><b>Progress.</b> {@link #ring} is wait-free.
 */
public final class Doorbell {
    private volatile Thread asleep;

    /** Sleeps until a ring, at most for {@code nanos}; not at all if there is work. May wake early. */
    public void sleep(long nanos, BooleanSupplier hasWork) {
        asleep = Thread.currentThread();
        VarHandle.fullFence(); // pairs with the one in ring()
        if (!hasWork.getAsBoolean()) {
            LockSupport.parkNanos(this, nanos);
        }
        asleep = null;
    }

    /** Wakes the flusher if it sleeps. Any thread, after it has published. */
    public void ring() {
        VarHandle.fullFence(); // pairs with the one in sleep()
        Thread sleeper = asleep;
        if (sleeper != null) {
            asleep = null;
            LockSupport.unpark(sleeper);
        }
    }
}
