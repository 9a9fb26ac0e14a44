package gcounter.maelstrom.cluster.process;

import gcounter.maelstrom.cluster.net.ByteBuilder;
import java.io.IOException;
import java.io.InputStream;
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

/**
 * All nodes of a test. The thread that runs the test starts and stops them, the conductor writes to them in
 * between, kills, restarts and pauses them, and the thread of a shutdown may {@link #kill()} them all at any
 * moment, the moment of their start included.
 *
 * <p>To start a process or to look for its children takes the system milliseconds, for which the conductor has
 * no time. So its orders are carried out one after the other on a thread of their own, and that a node has been
 * started again comes by the inbox.
 */
public final class Cluster {
    /** For nodes with nothing to do but to end. */
    public static final Duration GRACE = Duration.ofMillis(500);

    private static final int LARGEST_BACKLOG = 1 << 26;
    private static final int STDERR_BYTES = 1 << 14;
    private static final int STDERR_LINES = 32;

    /** Set on the orders' thread, read on the conductor's. */
    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final ExecutorService orders = Executors.newSingleThreadExecutor(work -> thread("orders", work));
    /** Apart from the orders, because a measurement that waits for a hundred of them covers another time. */
    private final ExecutorService measurements = Executors.newSingleThreadExecutor(work -> thread("CPU meter", work));
    private final CpuMeter meter = new CpuMeter(nodes);
    private final Inbox inbox;
    private volatile boolean killed;

    public Cluster(Inbox inbox) {
        this.inbox = inbox;
    }

    private static Thread thread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Starts the next node.
     *
     * @param environment what to add to the process's environment
     * @param console     takes each line of its stderr; null when nobody wants to see them
     */
    public synchronized void start(String name, List<String> command, Map<String, String> environment, Path logFile,
                                   Consumer<String> console) throws IOException {
        if (!killed) {
            NodeProgram program = new NodeProgram(nodes.size(), name, command, environment, logFile, console);
            NodeProcess process = new NodeProcess(program, 0, 0, inbox);
            nodes.add(process);
            process.listen();
        }
    }

    /**
     * For the conductor: kills a node's process. What it wrote and nobody has read yet is lost, and its end
     * is not reported as that of one who ended by itself is.
     *
     * @return whether there was a process to kill; one that has ended by itself is left to be reported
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
     * For the conductor: starts a node again that was killed. Comes back by the inbox as {@link
     * NodeEvent.Started} or {@link NodeEvent.NotStarted}.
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

    /** Whether an event comes from the process that the node is now, and not from one that it was. */
    public boolean isCurrent(NodeEvent event) {
        NodeProcess process = nodes.get(event.node());
        return event instanceof NodeEvent.NotStarted
                || event.incarnation() == process.incarnation() && !process.isDismissed();
    }

    /** For the conductor: stops a node's processes, until it is resumed. */
    public void pause(int node) {
        orders.execute(nodes.get(node)::pause);
    }

    /** For the conductor: lets the processes go on that were paused. */
    public void resume(int node) {
        orders.execute(nodes.get(node)::resume);
    }

    /** For the conductor: the bytes to which messages for a node are appended. */
    public ByteBuilder stdin(int node) {
        return nodes.get(node).stdin().current();
    }

    /** For the conductor: sends what was appended; answers a node that has left too much unread, or -1. */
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

    /** For the conductor: whether messages wait because a node has not read those before them. */
    public boolean hasBacklog(int node) {
        return stdin(node).length() > 0;
    }

    /** What the node has printed since the last line feed; null when it has not printed anything, or never started. */
    public String unfinishedLine(int node) {
        return node < nodes.size() ? nodes.get(node).unfinishedLine() : null;
    }

    /** For the conductor: whether the node has used or awaited a processor since the last look. Takes milliseconds. */
    public boolean isWorking(int node) {
        return nodes.get(node).isWorking();
    }

    /** For the conductor: measures the use of the processors from now on. */
    public void startCpuMeter() {
        measurements.execute(meter::start);
    }

    /** For the conductor: measures the use of the processors to here. */
    public void stopCpuMeter() {
        measurements.execute(meter::stop);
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

    /** The use of the processors as it was measured, once the nodes are stopped. */
    public CpuUse cpuUse() {
        return meter.use();
    }

    /**
     * The processor time that each node has had, in seconds, from the start of its first process to the end of its
     * last; NaN for one of which that is not known, because the system does not tell or a process has ended by
     * itself. Once the nodes are stopped.
     */
    public List<Double> cpuSeconds() {
        return nodes.stream().map(NodeProcess::cpuSeconds).toList();
    }

    /** The end of what the node has written to stderr. */
    public List<String> lastStderr(int node) {
        Path log = nodes.get(node).program().logFile();
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - STDERR_BYTES));
            List<String> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
            return lines.subList(Math.max(0, lines.size() - STDERR_LINES), lines.size());
        } catch (IOException e) {
            return List.of("(its log can't be read: " + e.getMessage() + ")");
        }
    }

    /** For the conductor: notes what processes the node has started. */
    public void noteDescendants(int node) {
        orders.execute(nodes.get(node)::noteDescendants);
    }

    /** Closes the nodes' stdin, gives them so much time to end by themselves, and then ends them. */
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
        kill();
        nodes.forEach(NodeProcess::join);
    }

    /** Ends all nodes at once, with all that they have started; from now on none can be started. */
    public synchronized void kill() {
        killed = true;
        inbox.close();
        nodes.forEach(NodeProcess::kill);
    }
}
