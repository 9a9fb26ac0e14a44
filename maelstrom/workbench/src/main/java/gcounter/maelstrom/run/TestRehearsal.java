package gcounter.maelstrom.run;

import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.net.Latency;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.cluster.process.Inbox;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.rehearsal.StandInProcess;
import gcounter.maelstrom.rehearsal.WorkbenchRehearsal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The rehearsal for a test: a test of two stand-ins, with the same kinds of messages and faults. Main thread. */
final class TestRehearsal extends WorkbenchRehearsal<TestRecord> {
    private static final List<String> NODES = List.of("n0", "n1");
    private static final double NEMESIS_INTERVAL = 0.1;

    private final TestOptions test;

    TestRehearsal(TestOptions test) {
        this.test = test;
    }

    @Override
    protected TestRecord run() throws IOException, InterruptedException {
        Inbox inbox = new Inbox();
        Cluster cluster = new Cluster(inbox);
        Console silent = new Console(new PrintWriter(Writer.nullWriter()));
        long origin = System.nanoTime();
        try (Conductor conductor = new Conductor(options(), () -> System.nanoTime() - origin, inbox, cluster, silent)) {
            cluster.adopt(NODES.get(0), new StandInProcess(NODES.get(0), NODES.get(1)));
            cluster.adopt(NODES.get(1), new StandInProcess(NODES.get(1), NODES.get(0)));
            conductor.run();
            return conductor.recorded();
        } catch (TestException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            cluster.stop(Duration.ZERO);
        }
    }

    private TestOptions options() {
        TestOptions.Nodes nodes = test.nodes();
        return new TestOptions(
                new TestOptions.Nodes(nodes.bin(), List.of(), NODES, nodes.jvm(), null, nodes.initTimeout()),
                new TestOptions.Load(RATE, CLIENTS, SECONDS, test.load().largeDeltas(), 0, 0),
                network(), test.demands(), test.output(), test.seed(), test.arguments());
    }

    /** The test's network, with the store in memory, and without the faults that need a real process. */
    private TestOptions.Network network() {
        TestOptions.Network network = test.network();
        Set<FaultKind> faults = EnumSet.complementOf(EnumSet.of(FaultKind.KILL, FaultKind.PAUSE));
        faults.retainAll(network.nemesis());
        Latency brief = new Latency(network.latency().shape(), Math.min(1, network.latency().mean()));
        return new TestOptions.Network(brief, faults, NEMESIS_INTERVAL, network.loss(), network.duplicate(),
                network.kv(), null);
    }
}
