package gcounter.bench.jmh.readme;

import gcounter.bench.jmh.catalog.Baselines;
import gcounter.bench.jmh.catalog.PictureRow;
import gcounter.bench.jmh.catalog.Questions;
import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.bench.jmh.report.ChartData;
import gcounter.bench.jmh.results.Axes;
import gcounter.bench.jmh.results.Criteria;
import gcounter.bench.jmh.results.Results;
import gcounter.bench.jmh.results.Score;
import gcounter.bench.jmh.runner.Calibration;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Phase;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.run.Environment;
import gcounter.lab.stats.ForkValues;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables that the manual can quote. Each names the benchmarks that it needs, and turns them into Markdown. */
public enum FigureTable {
    /** A picture in place of a table. */
    SPEED("gcounter.bench"),
    ADD_PATH("AddPathBenchmark"),
    /** The product against the best of its usual baselines, which leave out the queues and the minimal nodes. */
    QUESTIONS("gcounter.bench"),
    /** The product against itself in another mode. */
    OPTIONS("gcounter.bench"),
    WORKBENCH(WorkbenchRuns.TEST),
    DAEMON(WorkbenchRuns.LOAD),
    CALIBRATION(Calibration.NAME),
    /** The manual's picture, which has some of the rows of {@link #SPEED}. */
    IDEAS("gcounter.bench"),
    /** Our add path against its baselines, with each sink. */
    SINKS("AddPathBenchmark"),
    /** The whole node against {@code mutex-node}. */
    MUTEX("gcounter.bench.wholenode"),
    /** Our add path against all others, with handlers that parse. */
    CONTENTION("ContentionBenchmark");

    private static final String FLOOD = "FloodBenchmark -p cores=all -p mix=mixed -p node=counter,locked,queue,mutex";
    private static final String C2_FLOOD = FLOOD + " -p compiler=c2";
    private static final String ONE_CORE_FLOOD = "FloodBenchmark -p cores=one -p mix=mixed -p node=counter,mutex";
    private static final String PATHS =
            "AddPathBenchmark.handlers(1|4)$ -p path=node," + String.join(",", PathTable.SINK_BASELINES);
    private static final String CONTENDED_ADDS = "ContentionBenchmark -p burst=1";
    private static final String CONTENDED_BURSTS = "ContentionBenchmark.handlers2 -p burst=64";

    /** A pattern for the benchmarks that it needs. */
    private final String benchmarks;

    FigureTable(String benchmarks) {
        this.benchmarks = benchmarks;
    }

    /** Its name in a page's marker, and for {@code --table}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private boolean isIn(Results results) {
        Pattern pattern = Pattern.compile(benchmarks);
        return results.scores().stream().anyMatch(score -> pattern.matcher(score.key().benchmark()).find());
    }

    /** Returns whether these runs are meant for this table. Of the picture's benchmarks, the flood stands for all. */
    public boolean isIn(List<Results> results) {
        if (this == SPEED || this == IDEAS) {
            return scores(results).stream().map(Score::key).anyMatch(FigureTable::isPicturedFlood);
        }
        if (this == MUTEX) {
            return mutexRows(scores(results)).stream().allMatch(row -> ratio(row, scores(results)).isPresent());
        }
        if (this == CONTENTION) {
            return PathTable.hasContention(scores(results));
        }
        if (this == SINKS) {
            return scores(results).stream().map(Score::key).anyMatch(Questions.CHECKSUM::asks);
        }
        if (this == OPTIONS) {
            return comparisons(scores(results), FigureTable::againstOwnOptions).size() > 1; // the first is the head
        }
        return results.stream().anyMatch(this::isIn);
    }

    private static boolean isPicturedFlood(ResultKey key) {
        return Questions.FLOOD.asks(key) && PictureRow.isSide(key);
    }

    /** The JMH runs that measure it. More combinations would leave too little time for each comparison. */
    public List<String> selections() {
        return switch (this) {
            case ADD_PATH -> List.of("AddPathBenchmark -p burst=1");
            case SPEED, IDEAS -> List.of("StoreBenchmark -p storeMicros=1000 -p node=mutex,no_groups,cas_per_add",
                    "ArrivalBenchmark -p node=counter,one_slot",
                    "AddPathBenchmark.handlers4$ -p burst=1 -p path=node,adder+queue",
                    "DelayBenchmark -p path=node,striped",
                    FLOOD, C2_FLOOD, ONE_CORE_FLOOD,
                    "ColdBenchmark -p requests=3000 -p node=counter,own_thread,mutex");
            case QUESTIONS -> List.of(CONTENDED_ADDS, CONTENDED_BURSTS, "AddPathBenchmark -p burst=1",
                    "AddPathBenchmark -p burst=1 -p path=disruptor-rings",
                    "AddPathBenchmark.handlers(1|4)$ -p burst=64",
                    "DelayBenchmark -p path=node,striped", FLOOD, C2_FLOOD, ONE_CORE_FLOOD, "ArrivalBenchmark",
                    "NodeBenchmark -p window=64 -p mix=adds -p node=counter,mutex,locked",
                    "StoreBenchmark -p storeMicros=1000", "OneAddBenchmark -p node=counter,mutex,floor",
                    "ColdBenchmark -p requests=3000", "ParserBenchmark", "IdleBenchmark");
            case OPTIONS -> List.of("ArrivalBenchmark -p node=counter,one_slot",
                    "ColdBenchmark -p requests=3000 -p node=counter,own_thread", "ParserBenchmark", "IdleBenchmark");
            case SINKS -> List.of(PATHS, PATHS + " -p sink=checksum");
            case CONTENTION -> List.of(CONTENDED_ADDS, CONTENDED_BURSTS);
            case MUTEX -> List.of(FLOOD, C2_FLOOD, ONE_CORE_FLOOD, "ArrivalBenchmark -p node=counter,mutex",
                    "NodeBenchmark -p window=64 -p mix=adds -p node=counter,mutex",
                    "OneAddBenchmark -p node=counter,mutex", "ColdBenchmark -p requests=3000 -p node=counter,mutex");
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
     * @param plots the directory of the pictures, relative to the page
     * @throws IOException if a figure is missing; says which
     */
    String markdown(List<Results> results, Path plots) throws IOException {
        List<Score> scores = scores(results);
        String table = switch (this) {
            case SPEED -> SpeedPicture.LARGE.markdown(scores, plots);
            case IDEAS -> SpeedPicture.SMALL.markdown(scores, plots);
            case ADD_PATH -> table(ranges(ChartData.of(Questions.ADD_PATH, scores)));
            case QUESTIONS -> table(comparisons(scores, FigureTable::againstBestBaseline));
            case OPTIONS -> table(comparisons(scores, FigureTable::againstOwnOptions));
            case SINKS -> table(PathTable.sinks(scores));
            case CONTENTION -> table(PathTable.contention(scores));
            case MUTEX -> table(againstMutex(scores));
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

    /** Returns nothing if a side of the row was not measured. */
    static Optional<RatioLabel> ratio(PictureRow row, List<Score> scores) {
        List<Score> sides = scores.stream().filter(score -> row.needs(score.key())).toList();
        String variant = row.step().variant();
        String reference = row.step().reference();
        return Axes.cases(sides, Criteria.USUAL).stream()
                .map(one -> one.pair(variant, reference).compare(row.figure()).in(Phase.UNNAMED))
                .filter(Comparison::hasBothSides).findFirst().map(RatioLabel::new);
    }

    private List<List<String>> againstMutex(List<Score> scores) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("load", "figure", "our node", "`mutex-node`", "ours divided by theirs", "rounds"));
        for (PictureRow row : mutexRows(scores)) {
            RatioLabel ratio = ratio(row, scores).orElseThrow(() -> missing(row.describe()));
            Comparison comparison = ratio.comparison();
            String ours = mean(comparison.samples().variant(), comparison.unit());
            String theirs = mean(comparison.samples().reference(), comparison.unit());
            rows.add(row(row.label(), Stream.of(comparison.noun(), ours, theirs, ratio, comparison.ratio().rounds())));
        }
        return rows;
    }

    /** Runs from before version 1.7 may lack the flood with the optimising compiler. */
    private static List<PictureRow> mutexRows(List<Score> scores) {
        return PictureRow.AGAINST_MUTEX.stream()
                .filter(row -> !row.question().equals(Questions.C2_FLOOD) || ratio(row, scores).isPresent()).toList();
    }

    private static String mean(ForkValues forks, String unit) {
        return Numbers.brief(forks.mean()) + " " + Figure.unitText(unit);
    }

    IOException missing(String figure) {
        return new IOException("the table " + this + " lacks a figure: " + figure
                + "; measure it" + (this == MUTEX ? " on Linux" : "") + " with: "
                + Launcher.BENCH.command("readme", "--table", toString()));
    }

    private static List<List<String>> ranges(ChartData chart) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row("adds/µs", Stream.concat(chart.cases().stream(), Stream.of("rounds"))));
        chart.variants().forEach(variant -> rows.add(rangeRow(chart, variant)));
        return rows;
    }

    private static List<String> rangeRow(ChartData chart, String variant) {
        List<ForkValues> cells = chart.cases().stream().map(name -> chart.forks(variant, name)).toList();
        double[] rounds = cells.stream().filter(Objects::nonNull).mapToDouble(ForkValues::forks).toArray();
        Stream<String> ranges = cells.stream().map(forks -> Objects.toString(forks, ""));
        return row(variant, Stream.concat(ranges, Stream.of(new ForkValues(rounds).range())));
    }

    /** @param select picks the comparisons of a chart's case */
    private static List<List<String>> comparisons(List<Score> scores,
            BiFunction<ChartData, String, Stream<Comparison>> select) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("question", "ours divided by theirs", "against", "ours", "rounds"));
        for (ChartData chart : ChartData.of(scores)) {
            if (chart.question().equals(Questions.CHECKSUM)) {
                continue; // it has only some of the baselines, and the table of the sinks shows them
            }
            String ours = chart.question().baselines().ours();
            for (String caseName : chart.mainCases()) {
                select.apply(chart, caseName).filter(comparison -> comparison.variant().name().equals(ours))
                        .forEach(comparison -> rows.add(comparisonRow(chart, caseName, comparison)));
            }
        }
        return rows;
    }

    private static Stream<Comparison> againstBestBaseline(ChartData chart, String caseName) {
        return chart.againstBest(caseName).filter(best -> !Baselines.isOwnOption(best.reference().name())).stream();
    }

    private static Stream<Comparison> againstOwnOptions(ChartData chart, String caseName) {
        return chart.comparisons(caseName).stream().filter(one -> Baselines.isOwnOption(one.reference().name()));
    }

    private static List<String> comparisonRow(ChartData chart, String caseName, Comparison comparison) {
        String question = chart.question().heading();
        if (!caseName.isEmpty()) {
            question += ": " + caseName;
        }
        int rounds = Math.min(comparison.variant().values().forks(), comparison.reference().values().forks());
        String ratio = new RatioLabel(comparison).after("");
        return row(question, Stream.of(ratio, "`" + comparison.reference().name() + "`",
                comparison.variant().values() + " " + chart.unit(), rounds));
    }

    static List<String> row(String first, Stream<?> others) {
        return Stream.concat(Stream.of(first), others.map(Object::toString)).toList();
    }

    private static String origin(Environment run) {
        if (run == null) {
            return "Nobody has noted when and where this was measured.";
        }
        return ("Measured on " + run.date().replaceFirst("T.*", "") + " by `counter-bench/" + run.command()
                + "` at commit " + run.commit() + ": " + run.machine() + ". "
                + String.join(" ", run.disturbances())).strip();
    }
}
