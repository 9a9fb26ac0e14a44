package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.results.JmhConditions;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Figure;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lays out the figures of the whole node beside those of {@code mutex-node}. Stateless. */
final class MutexTable {
    private MutexTable() {}

    /** Returns whether the scores have every row. */
    static boolean isIn(List<Score> scores) {
        return expectedRows(scores).stream().allMatch(row -> Cells.ratio(row, scores).isPresent());
    }

    /** Returns the head and the rows. */
    static List<List<String>> lines(List<Score> scores) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("load", "figure", "our node", "`mutex-node`", "ours divided by theirs", "rounds"));
        for (PictureRow row : expectedRows(scores)) {
            RatioLabel ratio = Cells.ratio(row, scores).orElseThrow(() -> FigureTable.MUTEX.missing(row.describe()));
            Comparison comparison = ratio.comparison();
            String ours = mean(comparison.samples().variant(), comparison.unit());
            String theirs = mean(comparison.samples().reference(), comparison.unit());
            int rounds = comparison.ratio().rounds();
            rows.add(Cells.row(label(row, scores), Stream.of(comparison.noun(), ours, theirs, ratio, rounds)));
        }
        return rows;
    }

    private static String label(PictureRow row, List<Score> scores) {
        Score side = scores.stream().filter(score -> row.needs(score.key())).findFirst().orElseThrow();
        return JmhConditions.withPinning(row.label(), side.conditions(), row.figure());
    }

    /** Runs from before version 1.7 may lack the flood with the optimising compiler. */
    private static List<PictureRow> expectedRows(List<Score> scores) {
        return PictureRow.AGAINST_MUTEX.stream()
                .filter(row -> !row.question().equals(Questions.C2_FLOOD) || Cells.ratio(row, scores).isPresent())
                .toList();
    }

    private static String mean(ForkValues forks, String unit) {
        return Numbers.brief(forks.mean()) + " " + Figure.unitText(unit);
    }
}
