package gcounter.bench.tool.catalog;

/**
 * A figure that one of our benchmarks measures beside JMH's score. Less is better in all of them. Immutable.
 *
 * @param name    the field in the benchmark
 * @param meaning a noun, for sentences and tables
 * @param unit    spelled as JMH spells units; JMH itself has none for counters
 */
public record AuxCounter(String name, String meaning, String unit, Combination combination) {
    /** CPU time, in benchmarks that measure it in place of JMH's score. */
    public static final String CPU = "cpu";
    /** The same, with the node's start spread over the requests. */
    public static final String STARTED = "started";
    /** The CPU time until a node has answered init. */
    public static final String START = "start";
    /** The CPU time that a warm node takes for a request. */
    public static final String NODE_CPU = "nodeCpu";
    /** The same over the first requests of a node, its start included. */
    public static final String COLD_CPU = "coldCpu";
    /** The number of requests in an iteration: the weight for {@link Combination#PER_REQUEST}. */
    public static final String ANSWERED = "answered";
    /** The number of latencies behind a {@link Combination#CUMULATIVE} percentile. */
    public static final String SAMPLES = "samples";
    /** The unit of CPU time divided by elapsed time. */
    public static final String CORES = "cores";

    /** The way in which the iterations of a fork combine. Each one counts, because a cost may come in bursts. */
    public enum Combination {
        /** The iterations have equal weights. */
        MEAN,
        /** The total cost divided by all requests. An iteration with a pause has few requests, and weighs less. */
        PER_REQUEST,
        /**
         * Each iteration reports a percentile of all samples so far, so the last one counts. A run without
         * {@link #SAMPLES} is older: it has a percentile of each iteration alone, and these can only be averaged.
         */
        CUMULATIVE
    }

    static AuxCounter mean(String name, String meaning, String unit) {
        return new AuxCounter(name, meaning, unit, Combination.MEAN);
    }

    static AuxCounter percentile(String name) {
        return new AuxCounter(name, name + " latency", "us", Combination.CUMULATIVE);
    }

    static AuxCounter microsPerRequest(String name, String meaning) {
        return new AuxCounter(name, meaning, "us/op", Combination.PER_REQUEST);
    }
}
