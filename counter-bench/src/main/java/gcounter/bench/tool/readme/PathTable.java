package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.results.Score;
import gcounter.lab.report.RatioLabel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lays out the ratios of our add path to its baselines. Immutable. */
record PathTable(FigureTable table, List<String> baselines, List<Score> scores) {
    static final List<String> SINK_BASELINES =
            List.of("disruptor", "disruptor-rings", "adder+queue", "striped", "lock");

    private static final List<Load> SINGLE_ADDS = List.of(new Load(1, 1), new Load(2, 1), new Load(4, 1));
    /** Those whose handlers share a buffer come first. */
    private static final List<String> CONTENTION_BASELINES =
            List.of("lock", "synchronized", "adder+queue", "disruptor", "striped", "disruptor-rings");
    private static final List<Load> CONTENTION_LOADS =
            List.of(new Load(1, 1), new Load(2, 1), new Load(4, 1), new Load(2, 64));
    /** Runs of earlier releases lack these paths, so their table lacks the columns. */
    private static final List<String> OPTIONAL = List.of("disruptor", "disruptor-rings");

    private record Load(int handlers, int burst) {
        PictureRow against(String baseline) {
            return PictureRow.ofContention(baseline, handlers, burst);
        }
    }

    /** Returns whether the scores have every cell of {@link #contention}. */
    static boolean hasContention(List<Score> scores) {
        return hasCells(CONTENTION_LOADS, CONTENTION_BASELINES, scores);
    }

    /** Returns whether the scores have every cell of {@link #handlers}. */
    static boolean hasHandlers(List<Score> scores) {
        return hasCells(SINGLE_ADDS, PictureRow.RIVALS.keySet(), scores);
    }

    private static boolean hasCells(List<Load> loads, Collection<String> baselines, List<Score> scores) {
        return loads.stream().flatMap(load -> baselines.stream().map(load::against))
                .allMatch(cell -> Cells.ratio(cell, scores).isPresent());
    }

    /** Returns the head and the rows for {@code ContentionBenchmark}. */
    static List<List<String>> contention(List<Score> scores) throws IOException {
        PathTable table = new PathTable(FigureTable.CONTENTION, CONTENTION_BASELINES, scores);
        List<List<String>> lines = new ArrayList<>();
        lines.add(table.head("handlers, burst"));
        for (Load load : CONTENTION_LOADS) {
            lines.add(table.row(load::against));
        }
        return lines;
    }

    /** Returns the head and a row for each rival, with a column for each number of handlers. */
    static List<List<String>> handlers(List<Score> scores) throws IOException {
        PathTable table = new PathTable(FigureTable.HANDLERS, List.copyOf(PictureRow.RIVALS.keySet()), scores);
        List<List<String>> lines = new ArrayList<>();
        lines.add(List.of("our speed divided by that of", "1 handler", "2 handlers", "4 handlers", "rounds"));
        for (String rival : table.baselines) {
            String label = PictureRow.RIVALS.get(rival) + " (`" + rival + "`)";
            lines.add(table.row(label, SINGLE_ADDS.stream().map(load -> load.against(rival)).toList()));
        }
        return lines;
    }

    /** Returns the head and the rows for {@code AddPathBenchmark}. */
    static List<List<String>> sinks(List<Score> scores) throws IOException {
        List<String> measured = scores.stream().filter(score -> Questions.CHECKSUM.asks(score.key()))
                .map(score -> score.param("path")).toList();
        List<String> baselines =
                SINK_BASELINES.stream().filter(path -> measured.contains(path) || !OPTIONAL.contains(path)).toList();
        PathTable table = new PathTable(FigureTable.SINKS, baselines, scores);
        List<List<String>> lines = new ArrayList<>();
        lines.add(table.head("handlers, burst, sink"));
        for (int handlers : List.of(1, 4)) {
            for (int burst : List.of(1, 64)) {
                lines.add(table.row(baseline -> PictureRow.ofAddPath(baseline, handlers, burst, "replies")));
                lines.add(table.row(baseline -> PictureRow.ofAddPath(baseline, handlers, burst, "checksum")));
            }
        }
        return lines;
    }

    private List<String> head(String cases) {
        return Cells.row(cases, Stream.concat(baselines.stream(), Stream.of("rounds")));
    }

    private List<String> row(Function<String, PictureRow> cellOfBaseline) throws IOException {
        List<PictureRow> cells = baselines.stream().map(cellOfBaseline).toList();
        return row(cells.getFirst().label(), cells);
    }

    private List<String> row(String label, List<PictureRow> cells) throws IOException {
        List<RatioLabel> ratios = new ArrayList<>();
        for (PictureRow cell : cells) {
            RatioLabel ratio = Cells.ratio(cell, scores).orElseThrow(() -> table.missing(cell.describe()));
            ratios.add(RatioLabel.ofOurs(ratio.comparison()));
        }
        int rounds = ratios.stream().mapToInt(ratio -> ratio.comparison().ratio().rounds()).min().orElseThrow();
        return Cells.row(label, Stream.concat(ratios.stream(), Stream.of(rounds)));
    }
}
