package gcounter.bench.tool.runner;

import com.google.common.base.Throwables;
import com.google.common.io.FileBackedOutputStream;
import com.google.common.util.concurrent.Uninterruptibles;
import gcounter.bench.Processors;
import gcounter.bench.tool.catalog.Pinning;
import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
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
    /** The runner waits for the end of a killed fork's output, which a detached process can keep open for ever. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Trial trial;
    private final JmhLog log;
    private final boolean needsOneCore;
    /** JMH's output enters the log in one piece, when the fork has ended. */
    private final FileBackedOutputStream output = new FileBackedOutputStream(MAX_OUTPUT_IN_MEMORY);
    /** The runner's thread closes it at its end, which wakes the main thread. */
    private final ServerSocket listener = new ServerSocket(0, 1, Baton.loopback());
    private final FutureTask<Collection<RunResult>> results;
    private final Thread runnerThread;
    /** Null while there is no JVM. */
    private ForkLink link;

    /** @param withFirst makes JMH's options from the profilers that have to come first */
    AlternatingFork(Trial trial, Function<List<ProfilerConfig>, Options> withFirst, JmhLog log) throws IOException {
        this.trial = trial;
        this.log = log;
        ProfilerConfig baton = new ProfilerConfig(Baton.class.getName(), Integer.toString(listener.getLocalPort()));
        Options options = withFirst.apply(List.of(baton, OwnSession.PROFILER));
        needsOneCore = trial.pinning(options.getThreads().orElse(1), true).equals(Optional.of(Pinning.FORK));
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
        if (runnerThread.getState() == Thread.State.NEW) {
            runnerThread.start();
            return warmUpNextJvm();
        }
        link.startTurn();
        return link.awaitEndOfTurn() || warmUpNextJvm();
    }

    /** Waits until the runner's next JVM has warmed up. Returns false if the runner ends instead. */
    private boolean warmUpNextJvm() throws IOException {
        while (acceptNextJvm()) {
            if (link.awaitEndOfTurn()) {
                if (needsOneCore) {
                    Processors.pinToLast(link.pid());
                }
                return true;
            }
        }
        return false;
    }

    private boolean acceptNextJvm() throws IOException {
        closeLink();
        try {
            link = new ForkLink(listener.accept());
            return true;
        } catch (IOException e) {
            if (listener.isClosed()) {
                return false;
            }
            throw e;
        }
    }

    private void closeLink() throws IOException {
        if (link != null) {
            link.close();
            link = null;
        }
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
        closeLink();
        Uninterruptibles.joinUninterruptibly(runnerThread, PATIENCE);
        output.reset();
    }
}
