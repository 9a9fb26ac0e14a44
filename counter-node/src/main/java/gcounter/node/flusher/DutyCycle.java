package gcounter.node.flusher;

import gcounter.node.intake.Doorbell;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.IdleStrategy;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Decides which thread runs the flusher, one turn at a time.
 *
 * <p>The flusher has its own thread, which runs this class. With <em>flat combining</em>, a handler that has published
 * a batch runs the turn on the spot if the flusher is idle ({@link #serve}), because for a few requests a hand-over
 * costs more than the turn. A handler with much input leaves the turn to the flusher's thread ({@link #wake}).
 *
 * <p><b>No wake-up is lost.</b> A handler publishes and then rings the {@link Doorbell}. The flusher's thread announces
 * its sleep and then checks for work, so at least one of them sees the other. A handler that has run a turn rings only
 * if work is left, or if the next turn is due before the flusher's thread would wake up.
 *
 * <p><b>Guarantees.</b> One thread at a time has the flusher: see {@link TurnLock}. Each published batch is followed by
 * a turn, until the {@link Shutdown}. No turn follows one that has thrown; the flusher's thread ends with that cause.
 */
public final class DutyCycle implements Runnable {
    /** How long the flusher's thread sleeps before it tries the lock again. */
    private static final long RETRY = TimeUnit.MILLISECONDS.toNanos(1);

    /** How a node ends. */
    public enum End {
        /** The store may still reply: finish the commits in flight. */
        FINISH,
        /** The store can't reply any more: answer all requests and end. */
        NO_INPUT
    }

    /** Who runs turns: handlers too, or only the flusher's thread. Spelled as on the command line. */
    public enum Turns { combining, thread }

    /** The input of a node's only handler. */
    public interface Input {
        /** Makes the handler stop after its current read, and report {@link End#NO_INPUT}. */
        void close();

        /** Whether the handler waits for bytes, so that it has published all earlier ones. */
        boolean isReading();
    }

    private final Flusher flusher;
    private final HandOver intake;
    private final Doorbell doorbell;
    private final boolean combining;
    private final IdleStrategy strategy;
    private final Consumer<String> onFailure;
    private final TurnLock lock = new TurnLock();
    private final Shutdown shutdown;
    private final BooleanSupplier needsThread = new BooleanSupplier() {
        @Override
        public boolean getAsBoolean() {
            return hasWork() || isDueEarlier();
        }
    };
    /** When the flusher's thread wakes up by itself. */
    private volatile long sleepsUntil;

    /**
     * @param input     is closed before the last turn, so that this turn answers every request that was read; null if
     *                  the handlers are stopped in another way
     * @param onFailure receives the reason if the node can't continue; the flusher's thread ends after that call
     */
    public DutyCycle(Flusher flusher, HandOver intake, Turns turns, IdleStrategy strategy, Input input,
            Consumer<String> onFailure) {
        this.flusher = flusher;
        this.intake = intake;
        this.doorbell = intake.doorbell();
        this.combining = turns == Turns.combining;
        this.strategy = strategy;
        this.onFailure = onFailure;
        this.shutdown = new Shutdown(flusher, intake, lock, strategy, input);
    }

    /**
     * Runs a turn for a published batch if the handler may do so, and otherwise wakes the flusher's thread. Handler.
     */
    public void serve() {
        boolean mayCombine = combining && !shutdown.isRequested();
        if (mayCombine && lock.tryLock()) {
            combine();
        } else {
            wake();
        }
    }

    /** Leaves the turn for a published batch to the flusher's thread. Handler. */
    public void wake() {
        doorbell.ring();
    }

    /** Runs a turn on a handler's thread. */
    private void combine() {
        try {
            turnAndUnlock();
        } catch (IOException | RuntimeException | Error e) {
            lock.fail(e);
        }
        if (needsThread.getAsBoolean()) { // after the unlock, because no other thread sees work during the turn
            wake();
        }
    }

    /** The loop of the flusher's thread. */
    @Override
    public void run() {
        try {
            while (!shutdown.isRequested()) {
                if (!lock.tryLock()) {
                    awaitHandlersTurn();
                } else if (turnAndUnlock() == 0) {
                    idle();
                }
            }
            shutdown.run();
            if (flusher.failure() != null) {
                onFailure.accept(flusher.failure());
            }
        } catch (IOException e) {
            onFailure.accept("stdout can't be written: " + e.getMessage());
        }
    }

    /** Returns how much work there was. A turn that throws keeps the lock. */
    private int turnAndUnlock() throws IOException {
        int work = flusher.turn();
        if (flusher.failure() != null) {
            shutdown.request(End.FINISH);
        }
        lock.unlock();
        return work;
    }

    private void awaitHandlersTurn() throws IOException {
        lock.rethrowFailure();
        sleepsUntil = flusher.nextTurn();
        doorbell.sleep(RETRY, needsThread);
    }

    /** Waits until there is work, or until a turn is due. A turn on a handler may postpone the due time. */
    private void idle() {
        if (strategy != IdleStrategy.park) {
            strategy.spinOrYield();
            return;
        }
        long wait;
        do {
            sleepsUntil = flusher.nextTurn();
            wait = sleepsUntil - flusher.now();
            doorbell.sleep(wait, needsThread); // returns at once if the turn is due
        } while (wait > 0 && !hasWork());
    }

    /**
     * Whether the flusher's thread has work. Requests do not count while a turn runs, because the thread that runs the
     * turn checks for requests afterwards.
     */
    private boolean hasWork() {
        boolean hasRequests = !intake.isEmpty() && lock.isIdle();
        return hasRequests || shutdown.isRequested() || lock.hasFailed();
    }

    /** Whether the next turn is due before the flusher's thread wakes up by itself. */
    private boolean isDueEarlier() {
        return flusher.nextTurn() - sleepsUntil < 0;
    }

    /** Asks the flusher to end. Any thread. */
    public void end(End how) {
        shutdown.request(how);
    }
}
