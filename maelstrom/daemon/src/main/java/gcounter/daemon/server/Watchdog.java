package gcounter.daemon.server;

import java.util.Collection;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Ends the daemon when its threads stall. Once a second it sends a probe through each event loop to the flusher.
 * While a probe is overdue, {@code /healthz} fails. After a minute, the daemon ends. It has a thread of its own.
 *
 * <p>It counts its own ticks and reads no clock, so a pause of the whole process is not a stall.
 */
public final class Watchdog implements Runnable {
    static final int STALLED_SECONDS = 5;
    static final int FATAL_SECONDS = 60;

    private final Collection<LoopHandler> handlers;
    private final Consumer<String> onFailure;
    private final AtomicInteger outstanding = new AtomicInteger();
    private final AtomicInteger waitedSeconds = new AtomicInteger();

    public Watchdog(Collection<LoopHandler> handlers, Consumer<String> onFailure) {
        this.handlers = handlers;
        this.onFailure = onFailure;
    }

    /**
     * Wraps a task of an event loop that changes the state of the whole daemon. If it throws, the daemon ends. Netty
     * would only log the exception.
     */
    static Runnable vital(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
            }
        };
    }

    /** Any thread. */
    public boolean isStalled() {
        return waitedSeconds.get() >= STALLED_SECONDS && outstanding.get() > 0;
    }

    @Override
    public void run() {
        try {
            while (true) {
                TimeUnit.SECONDS.sleep(1);
                tick();
            }
        } catch (InterruptedException | RejectedExecutionException _) {
            // The daemon has ended.
        }
    }

    void tick() {
        if (outstanding.get() == 0) {
            waitedSeconds.set(0);
            outstanding.set(handlers.size());
            handlers.forEach(handler -> handler.probe(outstanding::decrementAndGet));
        } else if (waitedSeconds.incrementAndGet() == FATAL_SECONDS) {
            onFailure.accept("the flusher or an event loop has not taken a turn for " + FATAL_SECONDS + " s");
        }
    }
}
