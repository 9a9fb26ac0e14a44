package gcounter.bench.wholenode;

import gcounter.bench.AbstractBenchmark;
import gcounter.bench.BadParameterException;
import gcounter.bench.Processors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * A benchmark of whole nodes with their drivers. The nodes of a fork take turns, one iteration each. The iterations are
 * short, so that whatever slows the machine down for a while slows all nodes down alike. In the end, each node must
 * have counted every add.
 *
 * <p>Nodes that share a fork are <em>pinned</em>: they get one half of the processors, and their driver gets the other
 * half (see {@code Processors}). A node that runs alone is not pinned. In {@link FloodBenchmark}, the parameter
 * {@code cores} decides instead.
 */
@Warmup(iterations = 5, time = 200, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 10, time = 100, timeUnit = TimeUnit.MILLISECONDS)
public abstract class DrivenBenchmark extends AbstractBenchmark {
    /** Options of {@code counter}, separated by spaces. The other nodes get none. */
    @Param("")
    public String options;

    private final List<Driver> drivers = new ArrayList<>();
    private int turns;

    /** The driver of the node whose turn it is. */
    Driver driver;

    abstract Driver start(NodeSettings settings) throws IOException;

    /** Measures short-lived processes of the nodes, before the ones for the iterations start. */
    void measureStarts(List<NodeSettings> nodes) throws IOException, InterruptedException {}

    /** Returns the message that rejects another number of threads. */
    public static String needsOneThread(int threads) {
        String given = threads == Threads.MAX ? "max" : Integer.toString(threads);
        return "one thread drives a whole node, so -t must be 1, not " + given
                + "; in NodeBenchmark and FloodBenchmark, -p window sets the number of requests in flight";
    }

    @Setup
    public void startNodes(BenchmarkParams params) throws IOException, InterruptedException {
        if (params.getThreads() != 1) { // plain JMH has not checked it
            throw new BadParameterException(needsOneThread(params.getThreads()));
        }
        List<NodeSettings> nodes = NodeSettings.ofThisJvm(options);
        measureStarts(nodes);
        for (NodeSettings settings : nodes) {
            drivers.add(start(settings));
        }
        assignProcessors(drivers.stream().map(Driver::pid).toList());
        for (Driver each : drivers) {
            warmUp(each.ready());
        }
    }

    /** @param nodes their process ids */
    void assignProcessors(List<Long> nodes) throws IOException {
        if (nodes.size() > 1) { // a node that runs alone may need several processors
            Processors.separate(nodes);
        }
    }

    /** Warms up code for which JMH's warm-up is too short. */
    void warmUp(Driver ready) {}

    /** Sends the first requests of an iteration, in benchmarks that keep a fixed number under way. */
    void fillWindow() {}

    /** Returns the index of the node whose turn it is. */
    int currentNode() {
        return drivers.indexOf(driver);
    }

    /** Fills the window, so that the iteration starts in a steady state. */
    @Setup(Level.Iteration)
    public void beginTurn() {
        driver = drivers.get(turns++ % drivers.size());
        fillWindow();
    }

    /** Leaves the node with nothing to do while others have their turns. */
    @TearDown(Level.Iteration)
    public void endTurn() {
        driver.awaitAll();
    }

    @TearDown
    public void stopNodes() throws IOException, InterruptedException {
        for (Driver each : drivers) {
            each.finish();
        }
        drivers.clear();
    }
}
