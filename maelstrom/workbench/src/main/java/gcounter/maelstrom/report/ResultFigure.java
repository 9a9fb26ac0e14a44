package gcounter.maelstrom.report;

import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.results.CpuResult;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.TestResults;
import java.util.Optional;
import java.util.function.Function;

/**
 * The figures by which tests are listed and compared. Tables, comparisons and pages take a figure's names, its unit and
 * its place in the results from here.
 */
public enum ResultFigure {
    ASKED_RATE("requested rate", "asked", "/s", Better.NEITHER, TestResults::rate, RateResult::asked),
    THROUGHPUT("throughput", "throughput", "/s", Better.MORE, TestResults::rate, RateResult::achieved),
    WARM_THROUGHPUT("throughput after the warm-up", "after the warm-up", "/s", Better.MORE,
            TestResults::rate, RateResult::afterWarmUp),
    P50("median latency of adds and reads", "all p50", "ms", Better.LESS,
            TestResults::latency, latency -> latency.all().orNaN().p50()),
    P99("99th percentile latency of adds and reads", "all p99", "ms", Better.LESS,
            TestResults::latency, latency -> latency.all().orNaN().p99()),
    ADD_P50("median latency of adds", "add p50", "ms", Better.LESS,
            TestResults::latency, latency -> latency.add().orNaN().p50()),
    ADD_P99("99th percentile latency of adds", "add p99", "ms", Better.LESS,
            TestResults::latency, latency -> latency.add().orNaN().p99()),
    READ_P50("median latency of reads", "read p50", "ms", Better.LESS,
            TestResults::latency, latency -> latency.read().orNaN().p50()),
    READ_P99("99th percentile latency of reads", "read p99", "ms", Better.LESS,
            TestResults::latency, latency -> latency.read().orNaN().p99()),
    CORES("cores per node", "cores/node", "", Better.LESS, TestResults::nodeCpu, CpuResult::coresPerNode),
    NODE_CPU("node CPU per operation", "node CPU/op", "µs", Better.LESS, TestResults::nodeCpu, CpuResult::usPerOp),
    COLD_CPU("cold node CPU per operation", "cold CPU/op", "µs", Better.LESS,
            TestResults::nodeCpu, CpuResult::coldUsPerOp),
    WARM_CPU("warm node CPU per operation", "warm CPU/op", "µs", Better.LESS,
            TestResults::nodeCpu, CpuResult::warmUsPerOp),
    MESSAGES("messages per operation", "messages/op", "", Better.LESS,
            TestResults::net, net -> net.servers() == null ? null : net.servers().msgsPerOp()),
    MESSAGE_RATE("messages per second", "messages", "/s", Better.LESS,
            TestResults::net, net -> net.servers() == null ? null : net.servers().msgsPerSecond());

    /** The direction in which a figure improves. */
    public enum Better { MORE, LESS, NEITHER }

    private final String noun;
    private final String heading;
    private final String unit;
    private final Better better;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<TestResults, Optional<Double>> reader;

    /** Either function may return null, if the test did not measure the figure. */
    <P> ResultFigure(String noun, String heading, String unit, Better better, Function<TestResults, P> part,
               Function<P, Double> value) {
        this.noun = noun;
        this.heading = heading;
        this.unit = unit;
        this.better = better;
        this.reader = results -> Optional.of(results).map(part).map(value);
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
    public double of(TestResults results) {
        return reader.apply(results).orElse(Double.NaN);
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
