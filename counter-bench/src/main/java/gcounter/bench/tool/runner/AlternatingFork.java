package gcounter.bench.tool.runner;

import com.google.common.base.Throwables;
import com.google.common.io.FileBackedOutputStream;
import com.google.common.util.concurrent.Uninterruptibles;
import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.wholenode.Processors;
import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Collection;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * The fork of one trial, which runs only during {@link #takeTurn}. Its first turn is its start and its warm-up. Each
 * further turn is one measured iteration, and the last one is its exit. With {@code -wf}, several JVMs follow each
 * other in that way.
 *
 * <p>JMH's runner blocks until the fork has ended, so it has a thread of its own. Everything else runs on the main
 * thread.
 */
final class AlternatingFork implements Closeable {
    private static final int MAX_OUTPUT_IN_MEMORY = 1 << 20;

    private final Trial trial;
    private final JmhLog log;
    /** Each core has its own speed, and a single thread stays on its core. So such forks have to share one. */
    private final boolean needsOneCore;
    /** JMH's output enters the log in one piece, when the fork has ended. */
    private final FileBackedOutputStream output = new FileBackedOutputStream(MAX_OUTPUT_IN_MEMORY);
    /** The runner's thread closes it at its end, which wakes the main thread. */
    private final ServerSocket listener = new ServerSocket(0, 1, Baton.loopback());
    private final FutureTask<Collection<RunResult>> results;
    private final Thread runnerThread;
    /** Null before the first turn, and after the last. */
    private ForkLink link;
    private boolean isPinned;

    /** @param withBaton makes JMH's options from the profiler that has to come first */
    AlternatingFork(Trial trial, Function<ProfilerConfig, Options> withBaton, JmhLog log) throws IOException {
        this.trial = trial;
        this.log = log;
        ProfilerConfig baton = new ProfilerConfig(Baton.class.getName(), Integer.toString(listener.getLocalPort()));
        Options options = withBaton.apply(baton);
        needsOneCore = trial.resultKey().description().equals(Catalog.PARSER) && options.getThreads().orElse(1) == 1;
        Runner runner = new Runner(options, log.formatFor(output));
        results = new FutureTask<>(() -> {
            try (listener) {
                return runner.run();
            }
        });
        runnerThread = new Thread(results, "runner of " + trial);
    }

    Trial trial() {
        return trial;
    }

    /** Runs the fork for one turn. Returns false if it has ended or failed, and then {@link #results} follows. */
    boolean takeTurn() throws IOException {
        return trial.variant().withItsClasses(this::runTurn);
    }

    private boolean runTurn() throws IOException {
        if (link == null) {
            runnerThread.start();
            awaitJvm();
        } else {
            link.startTurn();
        }
        while (link != null && !link.awaitEndOfTurn()) {
            link.close();
            awaitJvm();
        }
        if (link != null && needsOneCore && !isPinned) {
            Processors.pinToLast(link.pid());
            isPinned = true;
        }
        return link != null;
    }

    /** Waits until the runner has started another JVM, or has ended. */
    private void awaitJvm() throws IOException {
        link = null;
        isPinned = false;
        Socket socket;
        try {
            socket = listener.accept();
        } catch (IOException e) {
            if (listener.isClosed()) {
                return;
            }
            throw e;
        }
        link = new ForkLink(socket);
    }

    /** Writes the fork's output to the log, and returns what the runner has returned. */
    Collection<RunResult> results() throws IOException, InterruptedException, RunnerException {
        runnerThread.join();
        log.append(output.asByteSource());
        try {
            return results.get();
        } catch (ExecutionException e) {
            Throwables.throwIfInstanceOf(e.getCause(), RunnerException.class);
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Kills a fork that has not ended. Its output is dropped, so that the log ends with the fork that has failed. */
    @Override
    public void close() throws IOException {
        listener.close();
        if (link != null) {
            link.close();
        }
        Uninterruptibles.joinUninterruptibly(runnerThread);
        output.reset();
    }
}
