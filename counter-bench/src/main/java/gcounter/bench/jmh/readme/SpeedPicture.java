package gcounter.bench.jmh.readme;

import gcounter.bench.jmh.catalog.PictureRow;
import gcounter.bench.jmh.report.Overview;
import gcounter.bench.jmh.results.Score;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Html;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A picture in a page of the manual: one ratio for each row, whether it is a win or a loss. Immutable.
 *
 * @param table the marker that it stands under
 * @param id    its file name, without the extension
 */
record SpeedPicture(FigureTable table, String id, List<PictureRow> rows) {
    static final SpeedPicture LARGE = new SpeedPicture(FigureTable.SPEED, Overview.ID, PictureRow.ALL);
    static final SpeedPicture SMALL = new SpeedPicture(FigureTable.IDEAS, "ideas", PictureRow.HEADLINES);

    /** @throws IOException if a row was not measured */
    void write(List<Score> scores, Path plots) throws IOException {
        DotPlot plot = Overview.emptyPlot();
        for (PictureRow row : rows) {
            plot.add(row.step().heading(), table.ratio(row, scores).row(row.label()));
        }
        Overview.write(plot, plots, id);
    }

    /** Returns the HTML that shows the picture in a page, and its caption. */
    String markdown(List<Score> scores, Path plots) throws IOException {
        return Html.of("""
                <picture>
                <source media="(max-width: 700px)" srcset="%1$s-narrow.svg">
                <img src="%1$s.svg" alt="%2$s">
                </picture>

                A bar is a 95 %% confidence interval. Each row has %3$s rounds.
                """, plots.resolve(id), alternativeText(scores), rounds(scores).range()).text();
    }

    /** Returns the same figures in words, for readers who can't see the picture. */
    private String alternativeText(List<Score> scores) throws IOException {
        List<String> sentences = new ArrayList<>();
        for (PictureRow row : rows) {
            String heading = row.step().heading() + ".";
            if (!sentences.contains(heading)) {
                sentences.add(heading);
            }
            sentences.add(table.ratio(row, scores).after(row.label()) + ".");
        }
        return String.join(" ", sentences);
    }

    /** Returns the number of rounds behind each row. */
    private ForkValues rounds(List<Score> scores) throws IOException {
        double[] rounds = new double[rows.size()];
        for (int i = 0; i < rounds.length; i++) {
            rounds[i] = table.ratio(rows.get(i), scores).comparison().ratio().rounds();
        }
        return new ForkValues(rounds);
    }
}
