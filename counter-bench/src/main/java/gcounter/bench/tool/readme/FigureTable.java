package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.bench.tool.runner.Calibration;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The tables that the manual can quote. Each names the benchmarks that it needs. */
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
    CONTENTION("ContentionBenchmark"),
    /** The main part of {@link #CONTENTION}: single adds, against the locks and the Disruptor. */
    HANDLERS("ContentionBenchmark");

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

    boolean isIn(Results results) {
        Pattern pattern = Pattern.compile(benchmarks);
        return results.scores().stream().anyMatch(score -> pattern.matcher(score.key().benchmark()).find());
    }

    /** Returns whether these runs are meant for this table. Of the picture's benchmarks, the flood stands for all. */
    public boolean isIn(List<Results> results) {
        List<Score> scores = scores(results);
        return switch (this) {
            case SPEED, IDEAS -> scores.stream().map(Score::key).anyMatch(FigureTable::isPicturedFlood);
            case MUTEX -> MutexTable.isIn(scores);
            case CONTENTION -> PathTable.hasContention(scores);
            case HANDLERS -> PathTable.hasHandlers(scores);
            case SINKS -> scores.stream().map(Score::key).anyMatch(Questions.CHECKSUM::asks);
            case OPTIONS -> QuestionTable.ofOwnOptions(scores).size() > 1; // the first line is the head
            case ADD_PATH, QUESTIONS, WORKBENCH, DAEMON, CALIBRATION -> !scores.isEmpty();
        };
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
            case HANDLERS -> List.of(CONTENDED_ADDS + " -p path=node," + String.join(",", PictureRow.RIVALS.keySet()));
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

    IOException missing(String figure) {
        return new IOException("the table " + this + " lacks a figure: " + figure
                + "; measure it" + (this == MUTEX ? " on Linux" : "") + " with: "
                + Launcher.BENCH.command("readme", "--table", toString()));
    }
}
