package gcounter.node.flusher;

import gcounter.node.intake.Doorbell;
import gcounter.node.intake.HandOver;
import gcounter.node.intake.IdleStrategy;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Decides which thread runs the flusher, one turn at a time, and ends the flusher in an orderly way.
 *
 * <p>The flusher has its own thread, which runs this class. With <em>flat combining</em>, a handler that has published
 * a batch runs the turn on the spot if the flusher is idle ({@link #serve}), because for a few requests a hand-over
 * costs more than the turn. A handler with much input leaves the turn to the flusher's thread ({@link #wake}).
 *
 * <p><b>Guarantees.</b> One thread at a time has the flusher. Each published batch is followed by a turn. No turn
 * follows one that has thrown, because its state may be half changed; the flusher's thread then ends with that cause.
 */
public final class DutyCycle implements Runnable {
    /** How long an orderly end waits for the store. */
    private static final long END_WITHIN = TimeUnit.SECONDS.toNanos(1);
    /** How long it then waits for a read that is under way. */
    private static final long LAST_READ_WITHIN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    /** How a node ends. */
    public enum End {
        /** The store may still reply: finish the commits in flight. */
        FINISH,
        /** The store can't reply any more: answer all requests and end. */
        NO_INPUT
    }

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
    private final BooleanSupplier staysAwake = new BooleanSupplier() {
        @Override
        public boolean getAsBoolean() {
            return hasWork() || isDueEarlier();
        }
    };
    /**
     * 1 while a thread runs the flusher. The thread that sets this owns the flusher until it clears this. An
     * {@code AtomicBoolean} would link a {@code VarHandle} at every start.
     */
    private final AtomicInteger taken = new AtomicInteger();
    /** When the flusher's thread wakes up by itself. */
    private volatile long sleepsUntil;
    private volatile boolean ending;
    private volatile boolean inputEnded;
    /** Null if the handlers are stopped in another way. */
    private Input input;
    /** What a handler's turn has thrown. */
    private volatile Throwable thrown;
    private boolean settled;

    /**
     * @param combining whether handlers run turns
     * @param onFailure is called with the reason, as the last act, when the node can't go on
     */
    public DutyCycle(Flusher flusher, HandOver intake, boolean combining, IdleStrategy strategy, StatsLine statsLine,
            Consumer<String> onFailure) {
        this.flusher = flusher;
        this.intake = intake;
        this.doorbell = intake.doorbell();
        this.combining = combining;
        this.strategy = strategy;
        this.onFailure = onFailure;
        flusher.printStats(statsLine);
    }

    /** Sees to it that the flusher takes a turn for a published batch. Handler. */
    public void serve() {
        if (!combining || !taken.compareAndSet(0, 1) || combine()) {
            doorbell.ring();
        }
    }

    /** Leaves the turn for a published batch to the flusher's thread. Handler. */
    public void wake() {
        doorbell.ring();
    }

    /** Runs a turn, and returns whether the flusher's thread has to wake up. */
    private boolean combine() {
        try {
            flusher.doWork();
        } catch (IOException | RuntimeException | Error e) {
            thrown = e;
            return true;
        }
        if (flusher.failure() != null) {
            end(End.FINISH);
        }
        taken.set(0);
        return isDueEarlier() || !intake.isEmpty();
    }

    /** Whether the next turn is due before the flusher's thread wakes up by itself. */
    private boolean isDueEarlier() {
        return flusher.nextTurn() - sleepsUntil < 0;
    }

    /** Has the input closed before the last turn, so that this turn answers all that was read. Before {@link #run}. */
    public void closeBeforeLastTurn(Input handlersInput) {
        input = handlersInput;
    }

    /** Asks the flusher to end; any thread. */
    public void end(End how) {
        intake.gate().close();
        if (how == End.NO_INPUT) {
            inputEnded = true;
        }
        ending = true;
        doorbell.ring();
    }

    @Override
    public void run() {
        try {
            boolean going = true;
            while (going) {
                going = turn() && !ending;
            }
            awaitCommits();
            awaitHandler();
            finish();
        } catch (IOException e) {
            onFailure.accept("stdout can't be written: " + e.getMessage());
        }
    }

    /** Takes a turn, waits if there was no work, and returns whether the flusher may go on. */
    private boolean turn() throws IOException {
        if (!take()) {
            sleepsUntil = flusher.nextTurn();
            doorbell.sleep(MILLI, staysAwake); // a handler is running a turn, and rings if something is left
            return true;
        }
        int work = flusher.doWork();
        boolean sound = flusher.failure() == null;
        settled = ending && flusher.isSettled();
        taken.set(0);
        if (sound && work == 0) {
            idle();
        }
        return sound;
    }

    /** Waits until there is work, or until a turn is due. Turns of handlers put that off. */
    private void idle() {
        if (strategy != IdleStrategy.park) {
            strategy.pause();
            return;
        }
        long wait;
        do {
            long now = flusher.now();
            wait = flusher.nextTurn() - now;
            sleepsUntil = now + wait;
            if (wait > 0) {
                doorbell.sleep(wait, staysAwake);
            }
        } while (wait > 0 && !hasWork());
    }

    private boolean hasWork() {
        return ending || thrown != null || hasRequests();
    }

    /** Whether there are requests that no handler is about to serve. */
    private boolean hasRequests() {
        return !intake.isEmpty() && taken.get() == 0;
    }

    /** Takes turns for a limited time, while the store can still confirm what waits. */
    private void awaitCommits() throws IOException {
        long deadline = flusher.now() + END_WITHIN;
        while (ending && !inputEnded && turn() && !settled && flusher.now() - deadline < 0) {
            pause();
        }
    }

    /** Closes the input, and waits until the handler has published all that it has read. It may need turns for room. */
    private void awaitHandler() throws IOException {
        if (input == null) {
            return;
        }
        end(End.FINISH); // after a failure, nobody has asked for the end
        input.close();
        long deadline = flusher.now() + LAST_READ_WITHIN;
        while (!inputEnded && (flusher.now() - deadline < 0 || !input.isReading())) {
            turn();
            pause();
        }
    }

    /** Takes the flusher for good, and answers every request that is published. */
    private void finish() throws IOException {
        while (!take()) {
            pause(); // the handler's turn may be blocked in a write
        }
        flusher.lastTurn();
        String failure = flusher.failure();
        flusher.abandon(failure == null ? "this node has ended before seq-kv confirmed the add" : failure);
        if (failure != null) {
            onFailure.accept(failure);
        }
    }

    private void pause() {
        if (strategy == IdleStrategy.park) {
            doorbell.sleep(MILLI, this::hasRequests);
        } else {
            strategy.pause();
        }
    }

    /** Tries to take the flusher for its own thread, and throws if a handler's turn has thrown. */
    private boolean take() throws IOException {
        Throwable cause = thrown;
        if (cause instanceof IOException e) {
            throw e;
        } else if (cause != null) {
            throw new IllegalStateException(cause);
        }
        return taken.compareAndSet(0, 1);
    }
}
