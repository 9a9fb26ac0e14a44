package gcounter.node.flusher;

import gcounter.node.intake.HandOver;
import gcounter.node.intake.IdleStrategy;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * The orderly end of the flusher, in which each request that a handler has read gets its reply. Any thread may
 * {@link #request} it. The flusher's thread then {@linkplain #run runs} it, and handlers run no further turns.
 */
final class Shutdown {
    /** How long the end waits for the store. */
    private static final long COMMITS_WITHIN = TimeUnit.SECONDS.toNanos(1);
    /**
     * How long it then waits for a read that is under way, because closing the input does not cancel that read. The
     * read may still take input from the pipe while the JVM exits. The node does not answer those requests, and does
     * not count them among its missing replies.
     */
    private static final long LAST_READ_WITHIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(1);

    private final Flusher flusher;
    private final HandOver intake;
    private final TurnLock lock;
    private final IdleStrategy strategy;
    /** Null if the handlers are stopped in another way. */
    private final DutyCycle.Input input;
    private volatile boolean requested;
    private volatile boolean inputEnded;

    Shutdown(Flusher flusher, HandOver intake, TurnLock lock, IdleStrategy strategy, DutyCycle.Input input) {
        this.flusher = flusher;
        this.intake = intake;
        this.lock = lock;
        this.strategy = strategy;
        this.input = input;
    }

    void request(DutyCycle.End how) {
        intake.gate().close();
        if (how == DutyCycle.End.NO_INPUT) {
            inputEnded = true;
        }
        requested = true;
        intake.doorbell().ring();
    }

    boolean isRequested() {
        return requested;
    }

    void run() throws IOException {
        long deadline = flusher.now() + COMMITS_WITHIN;
        lockForGood();
        awaitCommits(deadline);
        if (input != null) {
            awaitHandler();
        }
        flusher.lastTurn();
        String failure = flusher.failure();
        flusher.abandon(failure == null ? "this node has ended before seq-kv answered" : failure);
    }

    private void lockForGood() throws IOException {
        while (!lock.tryLock()) {
            lock.rethrowFailure();
            intake.doorbell().sleep(PAUSE, lock::isIdle); // the handler's turn may be blocked in a write
        }
    }

    /** Takes turns while the store can still confirm what waits. */
    private void awaitCommits(long deadline) throws IOException {
        while (!inputEnded && flusher.failure() == null && !flusher.isSettled() && isBefore(deadline)) {
            takeTurn();
        }
    }

    /** Closes the input, and waits until the handler has published all that it has read. It may need turns for room. */
    private void awaitHandler() throws IOException {
        input.close();
        long deadline = flusher.now() + LAST_READ_WITHIN;
        while (!inputEnded && (isBefore(deadline) || !input.isReading())) {
            takeTurn();
        }
    }

    private boolean isBefore(long deadline) {
        return flusher.now() - deadline < 0;
    }

    private void takeTurn() throws IOException {
        if (strategy == IdleStrategy.park) {
            intake.doorbell().sleep(PAUSE, () -> !intake.isEmpty());
        } else {
            strategy.spinOrYield();
        }
        flusher.turn();
    }
}
