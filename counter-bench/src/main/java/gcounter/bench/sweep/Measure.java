package gcounter.bench.sweep;

import gcounter.bench.experiment.Quantity;
import gcounter.maelstrom.plot.Numbers;

/** The figures of a test in which the setups of a sweep are compared, in the order of the table's columns. */
enum Measure {
    THROUGHPUT("throughput", "/s"), P50("p50", " ms"), P99("p99", " ms"), CPU("node CPU/op", " µs"),
    MESSAGES("messages/op", "");

    private final String heading;
    private final String unit;

    Measure(String heading, String unit) {
        this.heading = heading;
        this.unit = unit;
    }

    String heading() {
        return heading;
    }

    double of(Outcome outcome) {
        return switch (this) {
            case THROUGHPUT -> outcome.achieved();
            case P50 -> outcome.p50();
            case P99 -> outcome.p99();
            case CPU -> outcome.nodeCpu();
            case MESSAGES -> outcome.messages();
        };
    }

    /** The median of several tests. */
    double of(Step step) {
        return switch (this) {
            case THROUGHPUT -> step.achieved();
            case P50 -> step.p50();
            case P99 -> step.p99();
            case CPU -> step.nodeCpu();
            case MESSAGES -> step.messages();
        };
    }

    /** A value with its unit. */
    String text(double value) {
        return Numbers.format(value) + unit;
    }

    /** The words for a difference. */
    Quantity quantity() {
        return switch (this) {
            case THROUGHPUT -> quantity("throughput", "has", true);
            case P50 -> quantity("median latency", "has", false);
            case P99 -> quantity("99th percentile latency", "has", false);
            case CPU -> quantity("CPU per operation", "takes", false);
            case MESSAGES -> quantity("messages per operation", "sends", false);
        };
    }

    private static Quantity quantity(String name, String verb, boolean moreIsBetter) {
        return new Quantity(name, verb, "more " + name, "less " + name, moreIsBetter);
    }
}
