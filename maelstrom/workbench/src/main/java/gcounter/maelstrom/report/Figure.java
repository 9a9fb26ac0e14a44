package gcounter.maelstrom.report;

import gcounter.maelstrom.plot.Numbers;

/**
 * The figures by which tests are listed and compared. Tables, comparisons and pages take a figure's names, its unit and
 * its place in {@code results.json} from here.
 */
public enum Figure {
    ASKED_RATE("requested rate", "asked", "/s", "/rate/asked", Better.NEITHER),
    THROUGHPUT("throughput", "throughput", "/s", "/rate/achieved", Better.MORE),
    P50("median latency", "p50", "ms", "/latency/all/p50", Better.LESS),
    P99("99th percentile latency", "p99", "ms", "/latency/all/p99", Better.LESS),
    ADD_P50("median latency of adds", "add p50", "ms", "/latency/add/p50", Better.LESS),
    ADD_P99("99th percentile latency of adds", "add p99", "ms", "/latency/add/p99", Better.LESS),
    READ_P99("99th percentile latency of reads", "read p99", "ms", "/latency/read/p99", Better.LESS),
    NODE_CPU("node CPU per operation", "node CPU/op", "µs", "/node-cpu/us-per-op", Better.LESS),
    COLD_CPU("cold node CPU per operation", "cold CPU/op", "µs", "/node-cpu/cold-us-per-op", Better.LESS),
    WARM_CPU("warm node CPU per operation", "warm CPU/op", "µs", "/node-cpu/warm-us-per-op", Better.LESS),
    MESSAGES("messages per operation", "messages/op", "", "/net/servers/msgs-per-op", Better.LESS);

    /** The direction in which a figure improves. */
    public enum Better { MORE, LESS, NEITHER }

    private final String noun;
    private final String heading;
    private final String unit;
    private final String pointer;
    private final Better better;

    Figure(String noun, String heading, String unit, String pointer, Better better) {
        this.noun = noun;
        this.heading = heading;
        this.unit = unit;
        this.pointer = pointer;
        this.better = better;
    }

    /** The name in a sentence. */
    public String noun() {
        return noun;
    }

    /** The short name above a column, without the unit. */
    public String heading() {
        return heading;
    }

    /** The unit, or an empty string for a plain count. */
    public String unit() {
        return unit;
    }

    public Better better() {
        return better;
    }

    /** Reads this figure from a test's results. Returns NaN if the test did not measure it. */
    public double of(StoredResults results) {
        return results.figure(pointer);
    }

    /** Formats a value with its unit, such as "1.5 ms" or "100/s". */
    public String text(double value) {
        return Double.isFinite(value) ? withUnit(Numbers.format(value)) : Numbers.format(value);
    }

    /** Appends the unit to a number or a heading. */
    public String withUnit(String text) {
        return unit.isEmpty() || unit.startsWith("/") ? text + unit : text + " " + unit;
    }
}
