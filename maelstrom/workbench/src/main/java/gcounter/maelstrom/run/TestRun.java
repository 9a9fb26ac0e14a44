package gcounter.maelstrom.run;

import com.google.common.collect.Maps;
import com.google.common.io.ByteSource;
import gcounter.lab.profile.Recorder;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.NodeBuild;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.cluster.process.Inbox;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.console.Progress;
import gcounter.maelstrom.rehearsal.CompilerLimit;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.HistoryFile;
import gcounter.maelstrom.store.JepsenLog;
import gcounter.maelstrom.store.MaelstromResults;
import gcounter.maelstrom.store.TestDirectory;
import gcounter.services.etcd.ScratchStore;
import gcounter.services.flags.FileErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs one test from the start of the nodes to the verdict. It always stops the nodes, from a shutdown hook if a signal
 * ends the workbench.
 */
public final class TestRun {
    /** How long to wait for the shutdown hook after a node's exit, because Ctrl-C may reach the nodes first. */
    private static final long SIGNAL_MILLIS = 200;
    /** How long the shutdown hook waits for the partial report. */
    private static final long REPORT_SECONDS = 30;

    private final TestOptions options;
    private final Path directory;
    private final PrintWriter out;
    private final Console console;
    private final Inbox inbox = new Inbox();
    private final Cluster cluster = new Cluster(inbox);
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile Conductor running;
    private volatile boolean interrupted;
    private volatile boolean stored;

    /** @param directory the parent of {@code store/} */
    public TestRun(TestOptions options, Path directory, PrintWriter out, Console console) {
        this.options = options;
        this.directory = directory;
        this.out = out;
        this.console = console;
    }

    /**
     * Runs the test, and returns the verdict.
     *
     * @throws TestException        when it could not be run to an end
     * @throws InterruptedException when a signal or an interrupt ended it
     */
    public Verdict run() throws TestException, InterruptedException {
        Thread hook = new Thread(this::interrupted, "kill nodes");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return runWithProgress();
        } catch (IOException e) {
            throw new TestException("The results can't be stored under '" + directory.toAbsolutePath() + "': "
                    + FileErrors.describe(e) + ".");
        } finally {
            cluster.kill();
            over.countDown();
            unhook(hook);
        }
    }

    /** The shutdown hook: interrupts the test, waits for its partial report, and kills the nodes. */
    private void interrupted() {
        interrupted = true;
        Conductor conductor = running;
        if (conductor != null) {
            conductor.interrupt();
        }
        try {
            over.await(REPORT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        cluster.kill();
        if (!stored) {
            console.line("Interrupted: there are no results.");
        }
    }

    private static void unhook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down and runs the hook.
        }
    }

    private Verdict runWithProgress() throws TestException, InterruptedException, IOException {
        String problem = options.network().etcd() == null ? null : ScratchStore.problem(options.network().etcd());
        if (problem != null) {
            throw new TestException("No member of etcd answers: " + problem + ".");
        }
        TestDirectory store = TestDirectory.create(directory, TestOptions.WORKLOAD, Instant.now());
        TestDirectory.announce(store.directory(), console::line);
        long origin = System.nanoTime();
        Map<String, String> environment = options.nodes().jvm().environment(options.nodes().bin());
        environment.putAll(NodeBuild.skippedChecks(options.nodes().bin(), options.nodes().arguments()));
        Conditions conditions = Conditions.of(options.nodes().bin(), options.nodes().jvm(), System.getenv());
        try (Recorder recorder = new Recorder(options.nodes().bin(), environment, options.nodes().profile());
             Conductor conductor = new Conductor(options, () -> System.nanoTime() - origin, inbox, cluster, console);
             LiveFile file = new LiveFile(store.directory(), options.command(), ResultsJson.tree(options.results()));
             Progress progress = new Progress(console, file, conductor::latest)) {
            running = conductor;
            if (interrupted) { // before there was a conductor to interrupt
                throw new InterruptedException();
            }
            try {
                conduct(conductor, store, recorder);
            } catch (TestException e) {
                awaitSignal(conductor.recorded());
                printStderr(conductor.recorded().nodes().crash(), store);
                file.failed(e.getMessage());
                link(store);
                logFailure(store, e.getMessage());
                throw e;
            }
            if (!conductor.isDone()) {
                awaitSignal(conductor.recorded());
            }
            // Before stdin closes, because many programs answer that with an error that would mislead.
            List<String> nodes = options.nodes().names();
            Map<String, ByteSource> stderr = Maps.toMap(nodes, node -> cluster.stderr(nodes.indexOf(node)));
            Conditions observed = cluster.withEffects(conditions);
            cluster.stop(recorder.grace(Cluster.GRACE));
            progress.over();
            String missing = recorder.collect(nodes, store.profiles());
            if (!missing.isEmpty()) {
                console.line(missing);
            }
            TestRecord recorded = conductor.recorded();
            Verdict valid = checkAndReport(recorded, stderr, observed, store);
            if (recorded.timing().interrupted()) {
                throw new InterruptedException();
            }
            return valid;
        } catch (Recorder.UnsupportedException e) {
            throw new TestException(e.getMessage());
        }
    }

    /** Gets the workbench ready, and only then starts the nodes, so that they are cold when the clock starts. */
    private void conduct(Conductor conductor, TestDirectory store, Recorder recorder)
            throws TestException, InterruptedException {
        TestOptions.Load load = options.load();
        CompilerLimit limit = CompilerLimit.during(load.rate(), load.timeLimit());
        try (limit) {
            new TestRehearsal(options).runBefore(load.rate());
            if (interrupted) {
                throw new InterruptedException();
            }
            startNodes(store, recorder);
            conductor.run();
        }
    }

    private void startNodes(TestDirectory store, Recorder recorder) throws TestException {
        List<String> command = new ArrayList<>(List.of(options.nodes().bin().toString()));
        command.addAll(options.nodes().arguments());
        for (String node : options.nodes().names()) {
            try {
                cluster.start(node, command, recorder.environment(node), store.nodeLog(node),
                        options.output().logStderr() ? line -> console.line(node + ": " + line) : null,
                        options.demands().rules() == RuleSet.MAELSTROM);
            } catch (IOException e) {
                throw new TestException("Node " + node + " could not be started: " + e.getMessage() + ".");
            }
        }
    }

    /**
     * Gives the shutdown hook time to report a signal.
     *
     * @throws InterruptedException if a signal ended the test before any operation completed
     */
    private void awaitSignal(TestRecord recorded) throws InterruptedException {
        Thread.sleep(SIGNAL_MILLIS);
        if (interrupted && recorded.history().ended() == 0) {
            throw new InterruptedException();
        }
    }

    /** Prints the end of a crashed node's stderr, for a test that gets no summary. */
    private void printStderr(NodesResult.Crash crash, TestDirectory store) {
        if (!interrupted && crash != null) {
            String log = store.directory().resolve("node-logs").resolve(crash.node() + ".log").toString();
            cluster.killAndAwait(); // a node that has missed a deadline still runs, and may have written more since
            List<String> stderr = cluster.lastStderr(options.nodes().names().indexOf(crash.node()));
            console.line(stderr.isEmpty() ? "Node " + crash.node() + " wrote nothing to stderr (" + log + ")."
                    : "The end of node " + crash.node() + "'s stderr, from " + log + ":\n  "
                            + String.join("\n  ", stderr));
        }
    }

    private void logFailure(TestDirectory store, String reason) {
        try {
            JepsenLog.writeFailure(store.directory(), options.command(), reason);
        } catch (IOException e) {
            console.line("jepsen.log can't be written: " + FileErrors.describe(e) + ".");
        }
    }

    /** Points {@code store/latest} at this test, even if no node started. A failure does not change the verdict. */
    private void link(TestDirectory store) {
        try {
            store.becomeLatest();
        } catch (IOException e) {
            console.line("store/latest does not lead to this test: " + e.getMessage() + ".");
        }
    }

    /** Stores the results. It does not throw, so that the verdict is printed even if the disk is full. */
    private void save(TestRecord recorded, Evaluation evaluation, TestResults results, TestDirectory store) {
        try {
            evaluation.latencies().write(store.latencies());
            store.writeResults(results);
            HistoryFile.write(recorded.history(), options.nodes().names(), store.history());
            MaelstromResults.write(results, store.directory());
            JepsenLog.write(store.directory(), recorded.timing().began(), options.command(), recorded.history(),
                    results, evaluation.reason());
        } catch (IOException e) {
            console.line("Not everything could be stored: " + FileErrors.describe(e) + ".");
        }
    }

    /** Runs the checks, stores the results, prints the summary, and writes the report. */
    private Verdict checkAndReport(TestRecord recorded, Map<String, ByteSource> stderr, Conditions conditions,
                                   TestDirectory store) throws IOException, InterruptedException {
        Evaluation evaluation = new Evaluation(recorded, options, conditions);
        TestResults results =
                CauseSearch.addCause(evaluation.results(), recorded, stderr, options.arguments(), console);
        save(recorded, evaluation, results, store);
        link(store);
        stored = true;
        if (options.output().printResults()) {
            out.println(ResultsJson.text(results) + "\n");
        }
        new Summary(evaluation, results, options.output().report(), store).lines().forEach(out::println);
        out.flush();
        if (options.output().report() || options.output().keptMessages() > 0) {
            ReportWriter.write(options, recorded, evaluation, results, store, console);
        }
        return results.valid();
    }
}
