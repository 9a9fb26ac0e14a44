package gcounter.bench.readme;

import gcounter.bench.catalog.PictureRow;
import gcounter.bench.report.ChartData;
import gcounter.bench.report.Overview;
import gcounter.bench.report.RatioLabel;
import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Drawing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Draws the README's picture: one ratio for each {@link PictureRow}, whether it is a win or a loss. Stateless. */
final class SpeedPicture {
    private SpeedPicture() {}

    /** @throws IOException if a row was not measured */
    static Drawing of(List<Score> scores) throws IOException {
        DotPlot plot = Overview.emptyPlot();
        for (PictureRow row : PictureRow.ALL) {
            plot.add(row.heading(), ratio(row, scores).row(row.label()));
        }
        return plot;
    }

    /** Returns the same figures in words, for readers who can't see the picture. */
    static String alternativeText(List<Score> scores) throws IOException {
        List<String> sentences = new ArrayList<>();
        for (PictureRow row : PictureRow.ALL) {
            sentences.add(row.heading() + ".");
            sentences.add(row.label() + ": " + ratio(row, scores) + ".");
        }
        return sentences.stream().distinct().collect(Collectors.joining(" "));
    }

    private static RatioLabel ratio(PictureRow row, List<Score> scores) throws IOException {
        List<Score> sides = scores.stream().filter(score -> row.needs(score.key())).toList();
        ChartData chart = new ChartData(row.question(), ScoreGroup.of(sides));
        if (chart.variants().size() <= row.rivals().size()) {
            throw FigureTable.SPEED.missing(row.label() + ", against " + String.join(" and ", row.rivals()));
        }
        return RatioLabel.of(chart.againstBest(chart.headline()).orElseThrow());
    }
}
