package gcounter.lab.experiment;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Handles Ctrl-C: stops the process that is measuring, and keeps the JVM alive until the main thread has written the
 * report. The shutdown hook runs on a thread of its own.
 */
public final class Interruption implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 60;

    private final CountDownLatch written = new CountDownLatch(1);
    private final Thread hook = new Thread(this::end, "interruption");
    private final Runnable stop;
    private final Runnable farewell;
    private volatile boolean requested;

    /**
     * @param stop     stops the process that is measuring
     * @param farewell tells the user how to go on. The hook runs it, because Ctrl-C may reach that process first
     */
    public Interruption(Runnable stop, Runnable farewell) {
        this.stop = stop;
        this.farewell = farewell;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    private void end() {
        requested = true;
        stop.run();
        try {
            boolean _ = written.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
            farewell.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public boolean isRequested() {
        return requested;
    }

    /** Signals that the report is written. After an interruption, this blocks until the JVM exits. */
    @Override
    public void close() {
        written.countDown();
        while (requested) {
            LockSupport.park(this);
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The JVM is exiting, and the hook has nothing to wait for.
        }
    }
}
