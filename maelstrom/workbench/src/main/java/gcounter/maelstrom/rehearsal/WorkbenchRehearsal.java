package gcounter.maelstrom.rehearsal;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A short load on {@linkplain StandIn stand-ins} inside this JVM, during which the workbench loads and compiles its
 * code. It starts no process, stores nothing, prints nothing, and sends nothing to the nodes under test.
 *
 * <p>Tests and loads rehearse from 1,000 operations a second on. The rehearsal has its own random generators, so a seed
 * gives the same operations with and without it. Main thread.
 *
 * @param <R> the record of what happened in it
 */
public abstract class WorkbenchRehearsal<R> {
    /** Operations per second: enough that the code of rare messages is compiled too. */
    protected static final double RATE = 40_000;
    protected static final int CLIENTS = 64;
    protected static final long SECONDS = 1;
    /** Below this rate, the workbench's start delays too few operations to be worth a second. */
    static final double LEAST_RATE = 1000;

    /** The kinds of rehearsal that this JVM has run. Their code stays compiled. */
    private static final Set<Class<?>> DONE = ConcurrentHashMap.newKeySet();

    protected WorkbenchRehearsal() {
    }

    /** Sends {@link #RATE} operations a second through the code that the measurement will use. */
    protected abstract R run() throws IOException, InterruptedException;

    /** Runs the rehearsal if a measurement at this rate needs one. */
    public final void runBefore(double rate) throws InterruptedException {
        if (rate < LEAST_RATE || !DONE.add(getClass())) {
            return;
        }
        try {
            run();
        } catch (IOException _) {
            // The measurement starts cold then, and reports the delay that this causes.
        }
        System.gc(); // so that the measurement does not pay for the rehearsal's garbage
    }
}
