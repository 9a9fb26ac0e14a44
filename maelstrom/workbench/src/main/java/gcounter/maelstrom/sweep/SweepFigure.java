package gcounter.maelstrom.sweep;

import gcounter.lab.measurement.Quantity;
import gcounter.maelstrom.report.ResultFigure;
import java.util.EnumSet;

/**
 * The figures of a sweep. Each constant is a column of the CSV file and of the JSON file, and of one table. The
 * constants' names are the keys of the ratios in {@code sweep.json}.
 *
 * <p>Latencies of adds get verdicts. Those of all operations don't, because most operations are reads from memory.
 */
enum SweepFigure {
    THROUGHPUT(ResultFigure.THROUGHPUT, "achieved", "achieved/s", Table.MAIN, true),
    ADD_P50(ResultFigure.ADD_P50, "add-p50", "add p50 ms", Table.MAIN, true),
    ADD_P99(ResultFigure.ADD_P99, "add-p99", "add p99 ms", Table.MAIN, true),
    READ_P50(ResultFigure.READ_P50, "read-p50", "read p50 ms", Table.MAIN, false),
    READ_P99(ResultFigure.READ_P99, "read-p99", "read p99 ms", Table.MAIN, false),
    MESSAGE_RATE(ResultFigure.MESSAGE_RATE, "messages-per-second", "messages/s", Table.MAIN, false),
    CORES(ResultFigure.CORES, "cores-per-node", "cores/node", Table.MAIN, true),
    WARM_THROUGHPUT(ResultFigure.WARM_THROUGHPUT, "achieved-after-warm-up", "after warm-up/s", Table.DETAILS, true),
    P50(ResultFigure.P50, "p50", "all p50 ms", Table.DETAILS, false),
    P99(ResultFigure.P99, "p99", "all p99 ms", Table.DETAILS, false),
    CPU(ResultFigure.NODE_CPU, "node-cpu-us-per-op", "node CPU µs/op", Table.DETAILS, true),
    COLD_CPU(ResultFigure.COLD_CPU, "cold-cpu-us-per-op", "cold CPU µs/op", Table.DETAILS, true),
    WARM_CPU(ResultFigure.WARM_CPU, "warm-cpu-us-per-op", "warm CPU µs/op", Table.DETAILS, true),
    MESSAGES(ResultFigure.MESSAGES, "messages-per-operation", "messages/op", Table.DETAILS, true);

    /** The tables of a sweep. All columns in one would not fit on a screen. */
    enum Table { MAIN, DETAILS }

    private final ResultFigure figure;
    private final String key;
    private final String heading;
    private final Table table;
    private final boolean getsVerdict;

    SweepFigure(ResultFigure figure, String key, String heading, Table table, boolean getsVerdict) {
        this.figure = figure;
        this.key = key;
        this.heading = heading;
        this.table = table;
        this.getsVerdict = getsVerdict;
    }

    ResultFigure figure() {
        return figure;
    }

    /** The name of its values in {@code sweep.csv} and {@code sweep.json}. */
    String key() {
        return key;
    }

    /** The name above its column, with the unit. */
    String heading() {
        return heading;
    }

    Table table() {
        return table;
    }

    boolean getsVerdict() {
        return getsVerdict;
    }

    boolean isLatency() {
        return EnumSet.of(ADD_P50, ADD_P99, READ_P50, READ_P99, P50, P99).contains(this);
    }

    Quantity quantity() {
        // A sentence names the phase separately.
        boolean isCpu = this == CPU || this == COLD_CPU || this == WARM_CPU;
        String noun = isCpu ? "CPU per operation" : figure.noun();
        return new Quantity(noun, figure.better() == ResultFigure.Better.MORE);
    }
}
