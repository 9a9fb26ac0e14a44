package gcounter.bench.jmh.readme;

import gcounter.bench.jmh.catalog.PictureRow;
import gcounter.bench.jmh.report.Overview;
import gcounter.bench.jmh.results.Axes;
import gcounter.bench.jmh.results.Criteria;
import gcounter.bench.jmh.results.Score;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Draws the README's picture: one ratio for each {@link PictureRow}, whether it is a win or a loss. Stateless. */
final class SpeedPicture {
    private SpeedPicture() {}

    /** @throws IOException if a row was not measured */
    static Drawing of(List<Score> scores) throws IOException {
        DotPlot plot = Overview.emptyPlot();
        for (PictureRow row : PictureRow.ALL) {
            plot.add(row.step().heading(), ratio(row, scores).row(row.label()));
        }
        return plot;
    }

    /** Returns the same figures in words, for readers who can't see the picture. */
    static String alternativeText(List<Score> scores) throws IOException {
        List<String> sentences = new ArrayList<>();
        for (PictureRow row : PictureRow.ALL) {
            String heading = row.step().heading() + ".";
            if (!sentences.contains(heading)) {
                sentences.add(heading);
            }
            sentences.add(row.label() + ": " + ratio(row, scores) + ".");
        }
        return String.join(" ", sentences);
    }

    /** Returns the number of rounds behind each row. */
    static ForkValues rounds(List<Score> scores) throws IOException {
        double[] rounds = new double[PictureRow.ALL.size()];
        for (int i = 0; i < rounds.length; i++) {
            rounds[i] = ratio(PictureRow.ALL.get(i), scores).gain().rounds();
        }
        return new ForkValues(rounds);
    }

    private static RatioLabel ratio(PictureRow row, List<Score> scores) throws IOException {
        List<Score> sides = scores.stream().filter(score -> row.needs(score.key())).toList();
        String variant = row.step().variant();
        String reference = row.step().reference();
        return Axes.cases(sides, Criteria.USUAL).stream()
                .map(one -> one.pair(variant, reference).compare(row.figure()))
                .filter(Comparison::hasBothSides).findFirst().map(RatioLabel::of)
                .orElseThrow(() -> FigureTable.SPEED.missing(row.label() + ", " + variant + " against " + reference));
    }
}
