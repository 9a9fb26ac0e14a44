package gcounter.maelstrom.cli;

import gcounter.lab.flags.JvmFlags;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.net.Latency;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.run.TestOptions;
import gcounter.maelstrom.run.TestOptions.Demands;
import gcounter.maelstrom.run.TestOptions.Load;
import gcounter.maelstrom.run.TestOptions.Network;
import gcounter.maelstrom.run.TestOptions.Nodes;
import gcounter.maelstrom.run.TestOptions.Output;
import gcounter.services.flags.NetworkFlags;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.OptionSections.Section;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The flags of {@code maelstrom test}: Maelstrom's own with their defaults, and a few more. Main thread. */
final class TestFlags {
    /** One of the flags that have no effect and take a value. */
    static final String IGNORED = "--topology";
    /** One of the flags that have no effect and take none. */
    static final String IGNORED_SWITCH = "--no-ssh";

    /** The sections of the help. Every flag has to be in one. */
    static final List<Section> SECTIONS = List.of(
            Section.of("The cluster:", "--bin", "--node-count", "--nodes", "--node", "--nodes-file"),
            Section.of("Operations:", "--workload", "--rate", "--concurrency", "--time-limit", "--deltas"),
            Section.of("The network and its faults:", "--latency", "--latency-dist", "--nemesis", "--nemesis-interval",
                    "--loss", "--duplicate", "--recovery-time", "--kv"),
            Section.of("Checks:", "--checks", "--check-fresh", "--availability"),
            Section.of("Execution:", "--seed", "--test-count", "--warm-up", "--init-timeout", "--jdk",
                    "--java-opts"),
            Section.of("Output:", "--report", "--open", "--profile", "--print-results", "--log-stderr",
                    "--log-net-send", "--log-net-recv", "--keep-messages"),
            Section.of("Other:", IGNORED, IGNORED_SWITCH, "--help", "--version"));

    private static final double MOST_MILLIS = 1e6;
    /** From this many operations a second on, keeping messages would slow the test down. */
    private static final double HIGH_RATE = 20_000;
    private static final double PART = 0.1;

    /** The values of {@code --checks}. */
    private enum Checks { all, maelstrom }

    /** The values of {@code --deltas}. */
    enum DeltaSize { small, large }

    @Option(names = "--bin", paramLabel = "PATH", required = true,
            description = "The node's program. Required.")
    private Path bin;

    @Option(names = "--node-count", paramLabel = "N",
            description = "Run nodes n0 to n<N-1>. Overrides --node and --nodes. Default: not given")
    private Integer nodeCount;

    @Option(names = "--nodes", paramLabel = "NAMES", split = ",", hideParamSyntax = true,
            description = "The nodes' names, separated by commas. Default: n1,n2,n3,n4,n5")
    private List<String> nodes = List.of();

    @Option(names = {"-n", "--node"}, paramLabel = "NAME", preprocessor = OneDash.class,
            description = "The name of one node. Repeat the flag for more. Default: the names in --nodes")
    private List<String> node = List.of();

    @Option(names = "--nodes-file", paramLabel = "FILE",
            description = "A file with one node name per line. Default: none")
    private Path nodesFile;

    @Option(names = {"-w", "--workload"}, paramLabel = "NAME", defaultValue = TestOptions.WORKLOAD,
            preprocessor = OneDash.class,
            description = "The workload. Only g-counter is available. Default: ${DEFAULT-VALUE}")
    private String workload;

    @Option(names = "--rate", paramLabel = "RATE", defaultValue = "5",
            description = "Operations per second over the whole cluster. With 0, only the final reads run. Default: "
                + "${DEFAULT-VALUE}")
    private double rate;

    @Option(names = "--concurrency", paramLabel = "N[n]", defaultValue = "1n",
            description = "Number of clients; 4n means four per node. Client i talks to node i mod n. Default: "
                + "${DEFAULT-VALUE}")
    private String concurrency;

    @Option(names = "--time-limit", paramLabel = "SECONDS", defaultValue = "60",
            description = "How long clients send operations and faults are injected. Default: ${DEFAULT-VALUE}")
    private long timeLimit;

    @Option(names = "--deltas", paramLabel = "SIZE", defaultValue = "small",
            description = "The size of deltas. small: 0 to 4, as in Maelstrom. large: random, up to 2^40, so that a "
                + "lost or doubled add can't hide behind adds in doubt, as long as at most 35 adds are in doubt "
                + "(\"chance-to-hide\" in the results). Tests of more than 4096 adds use smaller ones, to keep the "
                + "sum below 2^52. A node needs numbers of 64 bits for them. Default: ${DEFAULT-VALUE}")
    private DeltaSize deltas;

    @Option(names = "--latency", paramLabel = "MILLIS", defaultValue = "0",
            description = "Mean latency of messages between nodes, and between nodes and services. Messages to and "
                + "from clients have none. Default: ${DEFAULT-VALUE}")
    private long latency;

    @Option(names = "--latency-dist", paramLabel = "TYPE", defaultValue = "constant",
            description = "constant, uniform or exponential. Default: ${DEFAULT-VALUE}")
    private Latency.Shape latencyDist;

    @Option(names = "--nemesis", paramLabel = "FAULTS", split = ",", hideParamSyntax = true,
            converter = FaultName.class,
            description = "Faults to inject, separated by commas: ${COMPLETION-CANDIDATES}. Maelstrom 0.2.4 has "
                + "only the first. Default: none")
    private List<FaultKind> nemesis = List.of();

    @Option(names = "--nemesis-interval", paramLabel = "SECONDS", defaultValue = "10",
            description = "Mean duration of a fault, and mean time until the next one. Default: ${DEFAULT-VALUE}")
    private double nemesisInterval;

    @Option(names = "--loss", paramLabel = "PART",
            description = "The fraction of messages that the loss fault drops, from 0 to 1. Default: 0.1")
    private Double loss;

    @Option(names = "--duplicate", paramLabel = "PART",
            description = "The fraction of messages that the duplicate fault delivers twice, from 0 to 1. Default: 0.1")
    private Double duplicate;

    @Option(names = "--recovery-time", paramLabel = "SECONDS", defaultValue = "10",
            description = "Time between the last fault and the final reads (always 10 in Maelstrom). Default: "
                + "${DEFAULT-VALUE}")
    private double recoveryTime;

    @Option(names = "--kv", paramLabel = "STORE", defaultValue = "memory", hideParamSyntax = true,
            description = "Where seq-kv and the other services run. memory: in this process, with the same weak "
                + "consistency as Maelstrom's. etcd=http://HOST:PORT,...: only seq-kv and lin-kv, both linearizable, "
                + "on etcd with these members (not in Maelstrom). The test deletes its keys at the end. "
                + "Default: ${DEFAULT-VALUE}")
    private String kv;

    @Option(names = "--checks", paramLabel = "RULES", defaultValue = "all",
            description = "Which checks decide the verdict. all: the checks below. maelstrom: only Maelstrom's own. "
                + "Default: ${DEFAULT-VALUE}")
    private Checks checks;

    @Option(names = "--check-fresh",
            description = "Require each read to include every add that any node acknowledged before the read began. "
                + "Default: off")
    private boolean checkFresh;

    @Option(names = "--availability", paramLabel = "PART",
            description = "The fraction of operations that must succeed: total, or a number from 0 to 1. The measured "
                + "fraction is rounded to single precision, as in Maelstrom, so 9 of 10 is less than 0.9. Default: "
                + "none")
    private String availability;

    @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "0",
            description = "Leave the first seconds out of the latencies (not in Maelstrom). Their operations are "
                + "still checked. Default: ${DEFAULT-VALUE}")
    private double warmUp;

    @Option(names = "--init-timeout", paramLabel = "SECONDS", defaultValue = "10",
            description = "How long a node may take to answer init (always 10 in Maelstrom). A node that is using "
                + "the processor gets more time. Default: ${DEFAULT-VALUE}")
    private long initTimeout;

    @Option(names = "--seed", paramLabel = "NUMBER",
            description = "Repeat the random choices of a test: its operations, faults and latencies (not in "
                + "Maelstrom). Default: a new seed each time")
    Long seed;

    @Option(names = "--report", negatable = true, defaultValue = "true", fallbackValue = "true",
            description = "Write report.html after the verdict. Default: --report")
    private boolean report;

    @Option(names = "--print-results",
            description = "Print the whole results map before the summary, as in results.json. Default: off")
    private boolean printResults;

    @Option(names = "--log-stderr", description = "Show what nodes write to stderr. Default: off")
    private boolean logStderr;

    @Option(names = "--log-net-send", description = "Show every message as it is sent. Default: off")
    private boolean logNetSend;

    @Option(names = "--log-net-recv", description = "Show every message as it is received. Default: off")
    private boolean logNetRecv;

    @Option(names = "--keep-messages", paramLabel = "N",
            description = "Keep the first N messages, to find the cause of a verdict and for lamport (not in "
                + "Maelstrom). Default: 50000, but 0 with --no-report or a --rate of 20,000 or more")
    private Integer keepMessages;

    @Mixin
    private final JvmFlags jvms = new JvmFlags();

    /** Accepted so that command lines copied from Maelstrom work. */
    @Option(names = {IGNORED, "--consistency-models", "--key-count", "--max-txn-length", "--max-writes-per-key",
        "--username", "--password", "--ssh-private-key"}, arity = "0..1", paramLabel = "X",
            description = "Flags of Maelstrom for other workloads, and of Jepsen for other machines: accepted, and "
                + "without effect. Default: not given")
    private List<String> ignored = List.of();

    @Option(names = {IGNORED_SWITCH, "--strict-host-key-checking", "--leave-db-running", "--logging-json"}, arity = "0",
            description = "More of them, which take no value. Default: off")
    private List<Boolean> unusedSwitches = List.of();

    @Parameters(paramLabel = "ARGUMENTS", arity = "0..*",
            description = "Arguments for the node; those that begin with a dash have to come after a --.")
    private List<String> arguments = List.of();

    /**
     * Validates the flags, and returns them as options.
     *
     * @param typed the arguments of the command line
     * @throws OptionRules.InvalidOptionException if a flag is invalid
     */
    TestOptions options(List<String> typed) {
        List<String> names = nodeNames();
        OptionRules.require(workload.equals(TestOptions.WORKLOAD), "--workload is '" + workload + "', but "
                + TestOptions.WORKLOAD + " is the only one that this workbench knows");
        OptionRules.requireRange("--rate", rate, 0, 1e9);
        OptionRules.requireRange("--time-limit", timeLimit, 1, OptionRules.MOST_SECONDS);
        OptionRules.requireRange("--latency", latency, 0, MOST_MILLIS);
        OptionRules.requireRange("--nemesis-interval", nemesisInterval, 0.001, OptionRules.MOST_SECONDS);
        OptionRules.requireRange("--recovery-time", recoveryTime, 0, OptionRules.MOST_SECONDS);
        OptionRules.requireRange("--warm-up", warmUp, 0, timeLimit);
        OptionRules.requireRange("--init-timeout", initTimeout, 1, OptionRules.MOST_SECONDS);
        OptionRules.require(!checkFresh || checks == Checks.all,
                "--check-fresh is not one of Maelstrom's checks: it needs --checks all");
        Set<FaultKind> faults = EnumSet.noneOf(FaultKind.class);
        faults.addAll(nemesis);
        RuleSet all = checkFresh ? RuleSet.ALL_AND_FRESH : RuleSet.ALL;
        return new TestOptions(
                new Nodes(OptionRules.program("--bin", bin), List.copyOf(arguments), names, jvms.jvm(),
                        jvms.profile(), initTimeout),
                new Load(rate, OptionRules.clients(concurrency, names.size()), timeLimit, deltas == DeltaSize.large,
                        warmUp, recoveryTime),
                new Network(new Latency(latencyDist, latency), faults, nemesisInterval,
                        part("--loss", loss, FaultKind.LOSS, faults),
                        part("--duplicate", duplicate, FaultKind.DUPLICATE, faults), kv,
                        NetworkFlags.kv(kv)),
                new Demands(checks == Checks.all ? all : RuleSet.MAELSTROM, OptionRules.availability(availability)),
                new Output(report, printResults, logStderr, logNetSend, logNetRecv, keptMessages()),
                seed == null ? new SplittableRandom().nextLong() : seed, typed);
    }

    /** The fraction of messages that a fault affects. Its flag is valid only together with the fault. */
    private static double part(String flag, Double part, FaultKind fault, Set<FaultKind> faults) {
        if (part == null) {
            return PART;
        }
        String given = flag + " is " + OptionRules.plain(part);
        OptionRules.require(part > 0 && part <= 1, given + ", but has to be above 0 and at most 1");
        OptionRules.require(faults.contains(fault), given + ", but --nemesis has no " + fault);
        return part;
    }

    private int keptMessages() {
        if (keepMessages != null) {
            OptionRules.requireRange("--keep-messages", keepMessages, 0, MessageLog.MAX_KEPT);
            return keepMessages;
        }
        return report && rate < HIGH_RATE ? MessageLog.DEFAULT_KEPT : 0;
    }

    /**
     * The words before {@code --} that belong to no flag. They become arguments of the node, which may be a mistake.
     *
     * @param typed the whole command line
     * @throws OptionRules.InvalidOptionException if one of them names a fault, as in {@code --nemesis kill pause}
     */
    List<String> strayWords(List<String> typed) {
        int end = typed.indexOf("--");
        List<String> stray = arguments.subList(0, arguments.size() - (end < 0 ? 0 : typed.size() - end - 1));
        for (String word : stray) {
            boolean fault = Arrays.stream(word.split(",")).allMatch(part -> FaultKind.named(part).isPresent());
            OptionRules.require(!fault || nemesis.isEmpty(), "'" + word + "' belongs to no flag: --nemesis takes its "
                    + "faults in one word, as in --nemesis " + nemesis.stream().map(FaultKind::toString)
                    .collect(Collectors.joining(",")) + "," + word + ", and the node's arguments go after a --");
        }
        return stray;
    }

    private List<String> nodeNames() {
        List<String> names = new ArrayList<>();
        if (nodesFile != null) {
            names.addAll(OptionRules.lines("--nodes-file", nodesFile));
            OptionRules.require(!names.isEmpty(), "--nodes-file is '" + nodesFile + "', which is empty: put one node's "
                    + "name on each line");
        }
        nodes.forEach(name -> names.add(name.strip()));
        return OptionRules.nodes(nodeCount, names, node);
    }

    /** Parses the name of a fault. */
    private static final class FaultName implements ITypeConverter<FaultKind> {
        @Override
        public FaultKind convert(String text) {
            return FaultKind.named(text.strip())
                    .orElseThrow(() -> new TypeConversionException("expected one of "
                            + Arrays.toString(FaultKind.values()) + " (case-sensitive) but was '" + text + "'"));
        }
    }
}
