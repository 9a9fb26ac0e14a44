package gcounter.maelstrom.sweep;

import gcounter.lab.measurement.Quantity;
import gcounter.maelstrom.report.ResultFigure;

/**
 * The figures in which a sweep compares its series. Each constant is a column of the tables, the page, the CSV file
 * and the JSON file. The constants' names are the keys of the ratios in {@code sweep.json}.
 */
enum SweepFigure {
    THROUGHPUT(ResultFigure.THROUGHPUT, "achieved"),
    P50(ResultFigure.P50, "p50"),
    P99(ResultFigure.P99, "p99"),
    CPU(ResultFigure.NODE_CPU, "node-cpu-us-per-op"),
    COLD_CPU(ResultFigure.COLD_CPU, "cold-cpu-us-per-op"),
    WARM_CPU(ResultFigure.WARM_CPU, "warm-cpu-us-per-op"),
    MESSAGES(ResultFigure.MESSAGES, "messages-per-operation");

    private final ResultFigure figure;
    private final String key;

    SweepFigure(ResultFigure figure, String key) {
        this.figure = figure;
        this.key = key;
    }

    ResultFigure figure() {
        return figure;
    }

    /** The name of its values in {@code sweep.csv} and {@code sweep.json}. */
    String key() {
        return key;
    }

    Quantity quantity() {
        // A sentence names the phase separately.
        boolean isCpu = this == CPU || this == COLD_CPU || this == WARM_CPU;
        String noun = isCpu ? "CPU per operation" : figure.noun();
        return new Quantity(noun, figure.better() == ResultFigure.Better.MORE);
    }
}
