package gcounter.maelstrom.sweep;

import gcounter.lab.experiment.Variant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the report on a made-up sweep of two nodes, with every column that a sweep can have. */
final class SampleSweep {
    private SampleSweep() {}

    static void write(Path directory) throws IOException {
        Grid grid = new Grid(Stream.of("counter", "cas-per-add-node")
                .map(name -> new Series(Path.of(name), name, List.of(), "", 1, 0, "4n", Variant.NONE)).toList(),
                List.of(20_000.0), 3, Double.NaN, List.of(), null);
        SweepDirectory store = new SweepDirectory(directory);
        Map<Point, TestFigures> tests = new LinkedHashMap<>();
        for (Point point : grid.points()) {
            boolean isFirst = point.series().equals(grid.series().get(0));
            Path test = Files.createDirectories(store.begin(point).resolve("store/latest"));
            Files.writeString(test.resolve("results.json"), """
                    {"valid?": true, "rate": {"asked": 20000, "achieved": 20000, "missing": 0},
                     "latency": {"all": {"count": 9, "p50": %1$s, "p99": %2$s},
                                 "add": {"count": 3, "p50": 7, "p99": %2$s},
                                 "read": {"count": 6, "p50": 0.25, "p99": 1.5}}, "stats": {"ok-count": 9},
                     "net": {"servers": {"msgs-per-op": 0.5, "msgs-per-second": 10000}},
                     "test": {"warm-up": 4, "time-limit": 5},
                     "node-cpu": {"us-per-op": %1$s, "cold-us-per-op": %2$s, "warm-us-per-op": %1$s,
                                  "cores-per-node": 0.125}}
                    """.formatted(isFirst ? 1 : 2.69, isFirst ? 10 : 61 + point.repetition()));
            tests.put(point, store.end(point));
        }
        FakeFigures.report(grid, tests).write(directory, "maelstrom/maelstrom sweep");
    }
}
