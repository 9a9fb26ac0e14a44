package gcounter.bench.tool.results;

import com.google.common.primitives.Doubles;
import gcounter.lab.document.text.Spreadsheet;
import gcounter.lab.stats.ForkValues;
import gcounter.services.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.Aggregator;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.WorkloadParams;
import org.openjdk.jmh.util.ListStatistics;
import tools.jackson.databind.JsonNode;

/**
 * Writes stored results in JMH's formats csv, scsv, text and latex, with JMH's own formatters and the scores of the
 * JSON. A sample is a fork, and the error is JMH's usual 99.9 % one, as its heading says. Stateless.
 */
public final class JmhTables {
    private JmhTables() {}

    /** A figure as JMH's formatters read it. */
    private static final class StoredFigure extends Result<StoredFigure> {
        private static final long serialVersionUID = 1;

        private final double score;

        StoredFigure(String label, JmhMetric metric, ForkValues forks) {
            super(ResultRole.PRIMARY, label, new ListStatistics(Doubles.toArray(forks.points())), metric.scoreUnit(),
                    AggregationPolicy.AVG);
            this.score = metric.score();
        }

        @Override
        public double getScore() {
            return score;
        }

        /** The error of the forks' mean says nothing about a score that is their sum. */
        @Override
        public double getScoreError() {
            boolean isAmongForks = statistics.getMin() <= score && score <= statistics.getMax();
            return isAmongForks ? super.getScoreError() : Double.NaN;
        }

        @Override
        protected Aggregator<StoredFigure> getThreadAggregator() {
            throw new UnsupportedOperationException("a stored figure is already aggregated");
        }

        @Override
        protected Aggregator<StoredFigure> getIterationAggregator() {
            return getThreadAggregator();
        }
    }

    /** An entry as JMH's formatters read it. */
    @SuppressWarnings("rawtypes") // as in the methods of JMH that it overrides
    private static final class StoredResult extends RunResult {
        private static final long serialVersionUID = 1;

        private final StoredFigure primary;
        private final TreeMap<String, Result> secondary = new TreeMap<>();

        StoredResult(JmhEntry entry, Score score, UnaryOperator<String> asCell) {
            super(params(entry, asCell), List.of());
            primary = new StoredFigure("", entry.primaryMetric(), score.values(JmhCorrections.primaryFigure(score)));
            entry.secondaryMetrics().forEach((name, metric) ->
                    secondary.put(name, new StoredFigure(name, metric, score.values(name))));
        }

        @Override
        public Result getPrimaryResult() {
            return primary;
        }

        @Override
        public Map<String, Result> getSecondaryResults() {
            return secondary;
        }
    }

    /** @param results a file that {@code bench} has written */
    public static String text(Path results, ResultFormatType format) throws IOException {
        boolean isForSpreadsheets = format == ResultFormatType.CSV || format == ResultFormatType.SCSV;
        UnaryOperator<String> asCell = isForSpreadsheets ? JmhTables::cell : UnaryOperator.identity();
        List<RunResult> entries = new ArrayList<>();
        for (JsonNode entry : Json.MAPPER.readTree(Files.readAllBytes(results))) {
            entries.add(new StoredResult(JmhEntry.parse(entry), JmhEntry.read(entry), asCell));
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(text, false, StandardCharsets.UTF_8)) {
            ResultFormatFactory.getInstance(format, out).writeOut(entries);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    /** JMH's parameters have no types, so one that looks like a number is a number. */
    private static String cell(String param) {
        return Doubles.tryParse(param) == null ? Spreadsheet.text(param) : param;
    }

    /** The formatters read only the benchmark, its mode, its threads and its parameters. */
    private static BenchmarkParams params(JmhEntry entry, UnaryOperator<String> asCell) {
        WorkloadParams params = new WorkloadParams();
        entry.params().forEach((name, value) -> params.put(name, asCell.apply(value), 0));
        return new BenchmarkParams(entry.benchmark(), "", false, entry.threads(), new int[0], List.of(), 0, 0, null,
                null, Mode.deepValueOf(entry.mode()), params, TimeUnit.SECONDS, 1, "", List.of(), "", "", "", "", null);
    }
}
