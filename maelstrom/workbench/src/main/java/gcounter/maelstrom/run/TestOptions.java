package gcounter.maelstrom.run;

import gcounter.lab.profile.Profile;
import gcounter.lab.program.NodeJvm;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.net.Latency;
import gcounter.maelstrom.results.TestSettings;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.shell.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The validated options of a test. Immutable.
 *
 * @param seed      decides all random choices
 * @param arguments those of the command line, as typed
 */
public record TestOptions(Nodes nodes, Load load, Network network, Demands demands, Output output, long seed,
                          List<String> arguments) {
    public String command() {
        return Launcher.WORKBENCH.command(arguments);
    }

    /**
     * The cluster.
     *
     * @param bin         the node's binary, by its canonical path
     * @param jvm         the JDK and the extra options for the nodes' JVMs
     * @param profile     the kind of flame graph to draw, or null
     * @param initTimeout seconds that a node may take to answer init
     */
    public record Nodes(Path bin, List<String> arguments, List<String> names, NodeJvm jvm, Profile profile,
                        long initTimeout) {
    }

    /**
     * The operations that clients send.
     *
     * @param rate         operations per second over the whole cluster; 0 for none before the final reads
     * @param concurrency  how many clients
     * @param timeLimit    seconds of operations
     * @param largeDeltas  whether to use large deltas instead of Maelstrom's small ones
     * @param warmUp       seconds at the start that are left out of the latencies
     * @param recoveryTime seconds from the end of the faults to the final reads
     */
    public record Load(double rate, int concurrency, long timeLimit, boolean largeDeltas, double warmUp,
                       double recoveryTime) {
    }

    /**
     * The network, its faults and the services.
     *
     * @param nemesisInterval the mean duration of a fault, and of the gap until the next, in seconds
     * @param loss            the fraction of messages that the loss fault drops
     * @param duplicate       the fraction of messages that the duplicate fault delivers twice
     * @param kv              the value of {@code --kv}
     * @param etcd            the etcd behind the services, or null if they run in memory
     */
    public record Network(Latency latency, Set<FaultKind> nemesis, double nemesisInterval, double loss,
                          double duplicate, String kv, EtcdOptions etcd) {
    }

    /**
     * The conditions for a valid test.
     *
     * @param rules        the checks to run
     * @param availability the fraction of operations that has to succeed, or null
     */
    public record Demands(RuleSet rules, Double availability) {
    }

    /**
     * The output of a test besides its verdict.
     *
     * @param report       whether to make a report
     * @param printResults whether to print all results
     * @param keptMessages how many messages the journal keeps, from the first one on
     */
    public record Output(boolean report, boolean printResults, boolean logStderr, boolean logNetSend,
                         boolean logNetRecv, int keptMessages) {
    }

    /** The only workload. */
    public static final String WORKLOAD = "g-counter";

    private static final double MIB = 1 << 20;
    private static final double GIB = 1 << 30;
    /** The measured heap use, plus a margin. */
    private static final double BYTES_PER_OPERATION = 60;
    private static final double FOR_THE_REST = 64 * MIB;

    /**
     * Warns if the history may not fit into the heap. This is not an error, because the nodes may not reach the rate.
     *
     * @param heap the maximum heap size, in bytes
     * @return a sentence; empty when all fits
     */
    public Optional<String> memoryWarning(long heap) {
        double operations = load.rate * load.timeLimit;
        double needed = FOR_THE_REST + operations * BYTES_PER_OPERATION;
        return needed <= heap ? Optional.empty() : Optional.of(String.format(Locale.ROOT, "The history of %,.0f "
                + "operations takes %.1f GiB of heap, and there are %.1f: if the nodes reach that rate, the test "
                + "will run out of memory; MAELSTROM_JAVA_OPTS=-Xmx%.0fg would do.", operations, needed / GIB,
                heap / GIB, Math.ceil(needed / GIB)));
    }

    /** The options, by the names of their flags. */
    public TestSettings results() {
        String deltas = load.largeDeltas ? "large" : "small";
        String checks = demands.rules == RuleSet.MAELSTROM ? "maelstrom" : "all";
        boolean checkFresh = demands.rules == RuleSet.ALL_AND_FRESH;
        return new TestSettings(WORKLOAD, nodes.bin.toString(), nodes.arguments, nodes.names,
                load.rate, load.concurrency, load.timeLimit,
                network.latency.mean(), network.latency.shape(),
                List.copyOf(network.nemesis), network.nemesisInterval, network.loss, network.duplicate,
                deltas, checks, checkFresh, demands.availability,
                load.recoveryTime, load.warmUp, network.kv, seed);
    }
}
