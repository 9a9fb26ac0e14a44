package gcounter.bench.readme;

import gcounter.bench.catalog.Catalog;
import gcounter.bench.report.ChartData;
import gcounter.bench.report.Overview;
import gcounter.bench.results.Environment;
import gcounter.bench.results.Results;
import gcounter.bench.results.Score;
import gcounter.bench.runner.Calibration;
import gcounter.bench.stats.ForkValues;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.Html;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The list of the tables that the READMEs quote. Each names the benchmarks it needs and turns them into Markdown. */
public enum FigureTable {
    /** A picture in place of a table. */
    SPEED("wholenode.(Cold|Node|OneAdd)Benchmark"),
    ADD_PATH("AddPathBenchmark"),
    QUESTIONS("gcounter.bench"),
    WORKBENCH(WorkbenchRuns.TEST),
    DAEMON(WorkbenchRuns.LOAD),
    CALIBRATION(Calibration.NAME);

    /** A pattern for the benchmarks that it needs. */
    private final String benchmarks;

    FigureTable(String benchmarks) {
        this.benchmarks = benchmarks;
    }

    /** Its name in a README's marker, and for {@code --table}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isIn(Results results) {
        return results.scores().stream().map(Score::benchmark).anyMatch(Pattern.compile(benchmarks).asPredicate());
    }

    /** The JMH runs that measure it. More combinations would leave too little time for each comparison. */
    public List<String> selections() {
        return switch (this) {
            case ADD_PATH -> List.of("AddPathBenchmark -p burst=1");
            case SPEED, QUESTIONS -> List.of("AddPathBenchmark -p burst=1", "AddPathBenchmark.handlers4 -p burst=64",
                    "NodeBenchmark -p window=4096 -p mix=adds",
                    "NodeBenchmark -p window=4096 -p mix=mixed -p node=counter,mutex,locked",
                    "NodeBenchmark -p window=64 -p mix=adds -p node=counter,mutex,locked",
                    "StoreBenchmark -p storeMicros=1000", "OneAddBenchmark", "ColdBenchmark -p requests=3000",
                    "IdleBenchmark");
            case WORKBENCH, DAEMON, CALIBRATION -> List.of();
        };
    }

    /** All scores of the runs that have its benchmarks. */
    List<Score> scores(List<Results> results) {
        return results.stream().filter(this::isIn).flatMap(run -> run.scores().stream()).toList();
    }

    /**
     * The table, followed by the date, command and machine of its runs.
     *
     * @param plots the directory of the pictures, relative to the README
     * @throws IOException if a figure is missing; says which
     */
    String markdown(List<Results> results, Path plots) throws IOException {
        List<Score> scores = scores(results);
        String table = switch (this) {
            case SPEED -> picture(ChartData.of(scores), plots);
            case ADD_PATH -> table(ranges(new ChartData(Catalog.ADD_PATH, scores)));
            case QUESTIONS -> table(headlines(ChartData.of(scores)));
            case WORKBENCH -> table(WorkbenchRuns.testRows(scores));
            case DAEMON -> table(WorkbenchRuns.daemonRows(scores));
            case CALIBRATION -> table(Calibration.rows(scores));
        };
        return table + (table.contains("†") ? "\n" + ForkValues.FOOTNOTE + "\n" : "") + results.stream()
                .filter(this::isIn).map(run -> "\n" + origin(run.environment()) + "\n").collect(Collectors.joining());
    }

    /** @param lines the headings, and then the rows; an empty cell is a missing figure */
    private String table(List<List<String>> lines) throws IOException {
        List<String> head = lines.get(0);
        List<List<String>> rows = lines.subList(1, lines.size());
        if (rows.isEmpty()) {
            throw new IOException("there are no figures for the table " + this + " in these results");
        }
        for (List<String> row : rows) {
            if (row.contains("")) {
                throw missing(row.get(0) + ", " + head.get(row.indexOf("")));
            }
        }
        return new DataTable(row(head.get(0), head.stream().skip(1).map(name -> "#" + name)), rows).markdown();
    }

    private String picture(List<ChartData> charts, Path plots) throws IOException {
        for (String benchmark : List.of("NodeBenchmark", "OneAddBenchmark", "ColdBenchmark")) {
            if (charts.stream().noneMatch(chart -> chart.question().benchmark().equals(benchmark)
                    && chart.variants().containsAll(List.of("counter", "mutex", "cas_per_add", "floor")))) {
                throw missing(benchmark + ", for one of counter, mutex, cas_per_add and floor");
            }
        }
        return Html.of("""
                %1$s

                <picture>
                <source media="(max-width: 700px)" srcset="%2$s-narrow.svg">
                <img src="%2$s.svg" alt="The counter's ratios to its baselines">
                </picture>

                %3$s
                """, String.join("\n", new Overview(charts).sentences()), plots.resolve(Overview.ID), Overview.CAPTION)
                .text();
    }

    private IOException missing(String figure) {
        return new IOException("the table " + this + " lacks a figure: " + figure
                + "; measure it with 'bench readme --table " + this + "'");
    }

    private static List<List<String>> ranges(ChartData chart) {
        List<List<String>> rows = new ArrayList<>(List.of(row("adds/µs", chart.cases().stream())));
        chart.variants().forEach(variant -> rows.add(row(variant,
                chart.cases().stream().map(name -> Objects.toString(chart.forks(variant, name), "")))));
        return rows;
    }

    private static List<List<String>> headlines(List<ChartData> charts) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("question", "ours is", "against", "ours", "theirs", "unit"));
        charts.forEach(chart -> chart.againstBest(chart.headline())
                .filter(pair -> pair.variant().equals(chart.question().baselines().ours()))
                .ifPresent(pair -> rows.add(row(chart.question().heading()
                        + (chart.headline().isEmpty() ? "" : ": " + chart.headline()), Stream.of(pair.advantage(),
                        "`" + pair.baseline() + "`", pair.variantForks(), pair.baselineForks(), chart.unit())))));
        return rows;
    }

    private static List<String> row(String first, Stream<?> others) {
        return Stream.concat(Stream.of(first), others.map(Object::toString)).toList();
    }

    private static String origin(Environment run) {
        if (run == null) {
            return "Nobody has noted when and where this was measured.";
        }
        String flags = run.flags().isEmpty() ? "" : ", `" + String.join(" ", run.flags()) + "`";
        return ("Measured on " + run.date().replaceFirst("T.*", "") + " by `counter-bench/" + run.command()
                + "` at commit " + run.commit() + ": " + run.machine() + flags + ". "
                + String.join(" ", run.disturbances())).strip();
    }
}
