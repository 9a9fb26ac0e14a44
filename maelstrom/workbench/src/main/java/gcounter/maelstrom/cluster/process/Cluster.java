package gcounter.maelstrom.cluster.process;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.CpuClock;
import gcounter.lab.program.Interpreter;
import gcounter.services.message.JsonBuffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Starts, kills, restarts and pauses the node processes of a test. The test's thread starts and stops the cluster. In
 * between, the conductor calls all other methods. A shutdown hook may call {@link #kill()} at any time.
 *
 * <p>Starting a process or listing its children takes milliseconds, which would stall the conductor. So these orders
 * run in sequence on another thread, and a restart is reported through the {@link Inbox}.
 */
public final class Cluster {
    /** The usual time that a node may take to exit. */
    public static final Duration GRACE = Duration.ofMillis(500);
    /** The start of the line that separates two processes in a node's log. */
    public static final String RESTART_MARK = "---- killed, and started again";

    private static final int LARGEST_BACKLOG = 1 << 26;
    private static final int STDERR_BYTES = 1 << 14;
    private static final int STDERR_LINES = 32;
    /** A baseline writes this to its stderr. */
    private static final Pattern IGNORED = Pattern.compile("-node: ignores the options (.*)");

    /** Set on the orders' thread, read on the conductor's. */
    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final ExecutorService orders = Executors.newSingleThreadExecutor(work -> thread("orders", work));
    /** A separate thread, because a measurement that waited behind orders would cover the wrong period. */
    private final ExecutorService measurements = Executors.newSingleThreadExecutor(work -> thread("CPU meter", work));
    private final CpuMeter meter = new CpuMeter(nodes);
    private final Inbox inbox;
    private volatile boolean killed;

    public Cluster(Inbox inbox) {
        this.inbox = inbox;
    }

    static Thread thread(String name, Runnable work) {
        return Thread.ofPlatform().name(name).daemon().unstarted(work);
    }

    /**
     * Starts the next node.
     *
     * @param environment additional environment variables
     * @param console     receives each line of stderr; null to write only the log
     * @param isTolerant  whether to accept the flawed lines that Maelstrom accepts
     */
    public synchronized void start(String name, List<String> command, Map<String, String> environment, Path logFile,
                                   Consumer<String> console, boolean isTolerant) throws IOException {
        if (!killed) {
            NodeProgram program =
                    new NodeProgram(nodes.size(), name, command, environment, logFile, console, isTolerant);
            add(program, program.start());
        }
    }

    /** Makes a running process the next node. It has no log, and must not be paused or restarted. */
    public synchronized void adopt(String name, Process process) {
        Path noLog = ProcessBuilder.Redirect.DISCARD.file().toPath();
        add(new NodeProgram(nodes.size(), name, List.of(), Map.of(), noLog, null, false), process);
    }

    private void add(NodeProgram program, Process started) {
        NodeProcess process = new NodeProcess(program, started, 0, 0, inbox);
        nodes.add(process);
        process.listen();
    }

    /**
     * Kills a node's process. Unread output is lost. The exit is not reported as a crash.
     *
     * @return false if the process had already exited; that exit is still reported
     */
    public boolean kill(int node) {
        NodeProcess process = nodes.get(node);
        if (!process.isAlive()) {
            return false;
        }
        process.dismiss();
        orders.execute(() -> {
            process.kill();
            process.stdin().close();
        });
        return true;
    }

    /**
     * Restarts a killed node. The inbox then receives a {@link NodeEvent.Started} or a {@link NodeEvent.NotStarted}.
     *
     * @param mark a line for its log
     */
    public void restart(int node, String mark) {
        orders.execute(() -> {
            try {
                startAgain(node, mark);
            } catch (IOException e) {
                inbox.put(new NodeEvent.NotStarted(node, nodes.get(node).incarnation(), e.getMessage()));
            }
        });
    }

    private void startAgain(int node, String mark) throws IOException {
        NodeProcess before = nodes.get(node);
        Files.writeString(before.program().logFile(), mark + "\n", StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        NodeProcess process;
        synchronized (this) {
            if (killed) {
                return;
            }
            process = before.next();
            nodes.set(node, process);
        }
        inbox.put(new NodeEvent.Started(node, process.incarnation()));
        process.listen();
    }

    /** Returns whether an event comes from the node's current process, and not from a killed one. */
    public boolean isCurrent(NodeEvent event) {
        NodeProcess process = nodes.get(event.node());
        return event instanceof NodeEvent.NotStarted
                || event.incarnation() == process.incarnation() && !process.isDismissed();
    }

    /** Pauses a node and its child processes until {@link #resume}. */
    public void pause(int node) {
        orders.execute(nodes.get(node)::pause);
    }

    public void resume(int node) {
        orders.execute(nodes.get(node)::resume);
    }

    /** The buffer to which messages for a node are appended. */
    public JsonBuffer stdin(int node) {
        return nodes.get(node).stdin().current();
    }

    /** Sends the buffered messages. Returns a node whose backlog is too large, or -1. */
    public int flush() {
        int overwhelmed = -1;
        for (int i = 0; i < nodes.size(); i++) {
            nodes.get(i).stdin().flush();
            if (stdin(i).length() > LARGEST_BACKLOG) {
                overwhelmed = i;
            }
        }
        return overwhelmed;
    }

    /** Returns whether messages are waiting because the node has not read earlier ones. */
    public boolean hasBacklog(int node) {
        return stdin(node).length() > 0;
    }

    /** Returns the node's output since its last line feed, or null if it has printed nothing. */
    public String unfinishedLine(int node) {
        return node < nodes.size() ? nodes.get(node).unfinishedLine() : null;
    }

    /** Returns whether the node has used or awaited a processor since the last call. Takes milliseconds. */
    public boolean isWorking(int node) {
        return nodes.get(node).isWorking();
    }

    public void startCpuMeter() {
        measurements.execute(meter::start);
    }

    /** @param weight how much the conductor's waits for a processor since the last call matter; 0 if it had none */
    public void endCpuWindow(double weight) {
        measurements.execute(() -> meter.endWindow(weight));
    }

    /** @param weight as for {@link #endCpuWindow} */
    public void stopCpuMeter(double weight) {
        measurements.execute(() -> meter.stop(weight));
    }

    /** Reads the CPU time of all nodes in the background. The consumer is not called if a node has been killed. */
    public void readCpuClocks(Consumer<CpuClock.Reading> consumer) {
        measurements.execute(() -> {
            List<CpuClock.Reading> readings = nodes.stream().flatMap(node -> node.readCpuClocks().stream()).toList();
            if (readings.size() == nodes.size()) {
                consumer.accept(readings.stream().reduce(CpuClock.Reading.ZERO, CpuClock.Reading::plus));
            }
        });
    }

    /** The CPU use between {@link #startCpuMeter} and {@link #stopCpuMeter}. Valid after {@link #stop}. */
    public CpuUse cpuUse() {
        return meter.use();
    }

    /**
     * The CPU time of each node over all its restarts, in seconds. It is NaN if the node crashed or the system does not
     * report it. Valid after {@link #stop}.
     */
    public List<Double> cpuSeconds() {
        return nodes.stream().map(NodeProcess::cpuSeconds).toList();
    }

    /** Adds what the first node has made of its settings: its JVM or interpreter, and its ignored arguments. */
    public Conditions withEffects(Conditions conditions) throws IOException {
        Matcher ignored = IGNORED.matcher(stderr(0).slice(0, STDERR_BYTES).asCharSource(StandardCharsets.UTF_8).read());
        return conditions.with(Conditions.JAVA, nodes.getFirst().java())
                .with(Conditions.INTERPRETER, Interpreter.among(nodes.getFirst().processes()))
                .with(Conditions.IGNORED, ignored.find() ? ignored.group(1) : "");
    }

    /** The last lines of the node's stderr. */
    public List<String> lastStderr(int node) {
        try {
            ByteSource log = stderr(node);
            List<String> lines = log.slice(Math.max(0, log.size() - STDERR_BYTES), STDERR_BYTES)
                    .asCharSource(StandardCharsets.UTF_8).readLines();
            return lines.subList(Math.max(0, lines.size() - STDERR_LINES), lines.size());
        } catch (IOException e) {
            return List.of("(its log can't be read: " + e.getMessage() + ")");
        }
    }

    /** What the node has written to stderr until now. */
    public ByteSource stderr(int node) {
        Path log = nodes.get(node).program().logFile();
        return MoreFiles.asByteSource(log).slice(0, log.toFile().length());
    }

    /** Records the node's child processes, so that they can be killed after the node has exited. */
    public void noteDescendants(int node) {
        orders.execute(nodes.get(node)::noteDescendants);
    }

    /** Closes the nodes' stdin, and kills the nodes that have not exited after the grace period. */
    public void stop(Duration grace) throws InterruptedException {
        inbox.close();
        orders.shutdown();
        measurements.shutdown();
        orders.awaitTermination(GRACE.toNanos(), TimeUnit.NANOSECONDS);
        measurements.awaitTermination(GRACE.toNanos(), TimeUnit.NANOSECONDS);
        nodes.forEach(NodeProcess::noteDescendants);
        nodes.forEach(NodeProcess::readCpu);
        nodes.forEach(node -> node.stdin().close());
        long deadline = System.nanoTime() + grace.toNanos();
        for (NodeProcess node : nodes) {
            node.hasExited(Math.max(0, deadline - System.nanoTime()));
        }
        killAndAwait();
    }

    /** Kills all nodes, and waits until their logs are complete. */
    public void killAndAwait() {
        kill();
        nodes.forEach(NodeProcess::join);
    }

    /** Kills all nodes and their child processes, and prevents further starts. */
    public synchronized void kill() {
        killed = true;
        inbox.close();
        nodes.forEach(NodeProcess::kill);
    }
}
