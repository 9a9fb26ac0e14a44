package gcounter.node.flusher;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The right to run the flusher: the try-lock of flat combining. A handler that does not get it goes on without waiting.
 * Each unlock publishes the flusher's plain fields to the next thread that locks. Any thread.
 */
final class TurnLock {
    /** Nobody has the flusher. Only this state can be locked. */
    private static final int IDLE = 0;
    /** A handler or the flusher's thread runs a turn. */
    private static final int RUNNING = 1;
    /** A handler's turn has thrown, and may have left the flusher half changed. No turn follows. */
    private static final int FAILED = 2;

    /** An {@code AtomicReference} to an enum would link a {@code VarHandle} at every start. */
    private final AtomicInteger state = new AtomicInteger(IDLE);
    /** Published by the state {@link #FAILED}. */
    private Throwable cause;

    boolean tryLock() {
        return state.compareAndSet(IDLE, RUNNING);
    }

    void unlock() {
        state.set(IDLE);
    }

    /** Ends a turn that has thrown, in place of {@link #unlock}. */
    void fail(Throwable thrown) {
        cause = thrown;
        state.set(FAILED);
    }

    boolean isIdle() {
        return state.get() == IDLE;
    }

    boolean hasFailed() {
        return state.get() == FAILED;
    }

    /** Throws if a handler's turn has thrown. */
    void rethrowFailure() throws IOException {
        if (!hasFailed()) {
            return;
        }
        if (cause instanceof IOException e) {
            throw e;
        }
        throw new IllegalStateException(cause);
    }
}
