package gcounter.maelstrom.console;

import java.util.function.Supplier;

/**
 * A thread that reports a test's progress to the live file and to stderr. A terminal gets a bar; other streams get a
 * line every five seconds.
 */
public final class Progress implements AutoCloseable {
    private static final long INTERVAL_MILLIS = 500;
    /** Intervals between two lines if there is no terminal. */
    private static final int LINE = 10;

    private final Console console;
    private final LiveFile file;
    private final Thread thread;
    private boolean over;

    /** @param latest supplies the current progress; called on the progress thread */
    public Progress(Console console, LiveFile file, Supplier<ProgressSnapshot> latest) {
        this.console = console;
        this.file = file;
        thread = Thread.ofPlatform().name("progress").daemon().start(() -> run(latest));
    }

    private void run(Supplier<ProgressSnapshot> latest) {
        try {
            for (int i = 1; !Thread.interrupted(); i++) {
                Thread.sleep(INTERVAL_MILLIS);
                show(latest.get(), console.isTerminal() || i % LINE == 0);
            }
        } catch (InterruptedException _) {
            // It was closed.
        }
    }

    private synchronized void show(ProgressSnapshot snapshot, boolean toAll) {
        file.show(snapshot);
        if (toAll && !over) {
            console.show(snapshot);
        }
    }

    /**
     * Stops the output to stderr before the summary. The live file keeps growing, so that the test still counts as
     * running.
     */
    public synchronized void over() {
        over = true;
        console.endBar();
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        over();
    }
}
