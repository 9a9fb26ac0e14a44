package gcounter.bench.tool.catalog;

import gcounter.bench.tool.catalog.Description.Kind;
import java.util.List;
import java.util.Optional;

/** The descriptions of our benchmarks. Stateless. */
public final class Catalog {
    private static final String ROOT = "gcounter.bench.";
    private static final AuxCounter NODE_CPU = AuxCounter.microsPerRequest(AuxCounter.NODE_CPU, "CPU time per request");
    private static final AuxCounter P50 = AuxCounter.percentile(Description.P50);

    static final Description CONTENTION = part("addpath", "ContentionBenchmark", Baselines.CONTENDED_PATHS);
    public static final Description ADD_PATH = part("addpath", "AddPathBenchmark", Baselines.PATHS);
    static final Description DELAY = part("addpath", "DelayBenchmark", Baselines.PATHS);
    static final Description PARSER = part("parser", "ParserBenchmark", Baselines.PARSERS);
    public static final Description FLOOD = node("FloodBenchmark", Kind.DRIVEN_NODE, Baselines.NODES,
            NODE_CPU,
            AuxCounter.microsPerRequest("driverCpu", "driver's CPU time per request"));
    static final Description NODE = node("NodeBenchmark", Kind.DRIVEN_NODE, Baselines.NODES,
            NODE_CPU,
            AuxCounter.mean(AuxCounter.COLD_CPU, "CPU time per request", "us/op"));
    static final Description STORE = node("StoreBenchmark", Kind.DRIVEN_NODE, Baselines.NODES);
    static final Description ONE_ADD = node("OneAddBenchmark", Kind.DRIVEN_NODE, Baselines.NODES);
    static final Description ARRIVAL = node("ArrivalBenchmark", Kind.PACED_NODE, Baselines.NODES,
            P50,
            AuxCounter.percentile(Description.P99));
    static final Description COLD = node("ColdBenchmark", Kind.PACED_NODE, Baselines.NODES,
            AuxCounter.mean(AuxCounter.CPU, "CPU time per request", "us/op"),
            AuxCounter.mean(AuxCounter.STARTED, "CPU time including the start", "us/op"),
            AuxCounter.mean(AuxCounter.START, "CPU time until init_ok", "ms"),
            P50);
    static final Description WAKE_UP = node("IdleBenchmark.add", Kind.DRIVEN_NODE, Baselines.IDLE_STRATEGIES);
    public static final Description NAP = node("IdleBenchmark.nap", Kind.PACED_NODE, Baselines.IDLE_STRATEGIES,
            AuxCounter.mean(AuxCounter.CPU, "idle CPU time", AuxCounter.CORES));

    private static final List<Description> ALL =
            List.of(CONTENTION, ADD_PATH, DELAY, PARSER, FLOOD, NODE, STORE, ONE_ADD, ARRIVAL, COLD, WAKE_UP, NAP);

    /** {@code bench full} stores the daemon's figures in JMH's format. */
    private static final Description LOAD = new Description("", "maelstrom.load", Kind.IN_PROCESS, Baselines.NONE,
            List.of(AuxCounter.mean(AuxCounter.CPU, "CPU time per operation", "us/op")));
    /** A new benchmark of whole nodes can run before it has a description. */
    private static final Description OTHER_NODE = node("", Kind.DRIVEN_NODE, Baselines.NONE);
    private static final Description FOREIGN = new Description("", "", Kind.FOREIGN, Baselines.NONE, List.of());

    private Catalog() {}

    /** @param benchmark package, class and method */
    public static Description describe(String benchmark) {
        if (benchmark.equals(LOAD.name())) {
            return LOAD;
        }
        boolean isWholeNode = benchmark.startsWith(OTHER_NODE.packageName() + ".");
        return find(benchmark).orElse(isWholeNode ? OTHER_NODE : FOREIGN);
    }

    /** Returns a benchmark's name of today, because ours have moved between packages. */
    public static String currentName(String benchmark) {
        return find(benchmark).map(ours -> ours.packageName() + "." + ResultKey.withoutPackage(benchmark))
                .orElse(benchmark);
    }

    /** Returns whether a benchmark is in one of this module's packages, with or without a description. */
    public static boolean isInThisModule(String benchmark) {
        return benchmark.startsWith(ROOT);
    }

    private static Optional<Description> find(String benchmark) {
        if (!isInThisModule(benchmark)) {
            return Optional.empty();
        }
        String name = ResultKey.withoutPackage(benchmark);
        return ALL.stream().filter(one -> name.equals(one.name()) || name.startsWith(one.name() + ".")).findFirst();
    }

    private static Description part(String subpackage, String name, Baselines baselines) {
        return new Description(ROOT + subpackage, name, Kind.IN_PROCESS, baselines, List.of());
    }

    private static Description node(String name, Kind kind, Baselines baselines, AuxCounter... counters) {
        return new Description(ROOT + "wholenode", name, kind, baselines, List.of(counters));
    }
}
