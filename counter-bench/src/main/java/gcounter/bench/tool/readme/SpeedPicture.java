package gcounter.bench.tool.readme;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.report.Overview;
import gcounter.bench.tool.results.Score;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Html;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A picture in a page of the manual: one ratio for each row, whether it is a win or a loss. The results of an
 * older release lack some rows. The picture then has the others, and its caption says so. Immutable.
 *
 * @param table the marker that it stands under
 * @param id    its file name, without the extension
 */
record SpeedPicture(FigureTable table, String id, List<PictureRow> rows) {
    static final SpeedPicture LARGE = new SpeedPicture(FigureTable.SPEED, Overview.ID, PictureRow.ALL);
    static final SpeedPicture SMALL = new SpeedPicture(FigureTable.IDEAS, "ideas", PictureRow.HEADLINES);

    private record Measured(PictureRow row, RatioLabel ratio) {}

    void write(List<Score> scores, Path plots) throws IOException {
        DotPlot plot = Overview.emptyPlot();
        for (Measured one : measured(scores)) {
            plot.add(one.row.step().heading(), one.ratio.row(one.row.label()));
        }
        Files.createDirectories(plots);
        for (Map.Entry<Path, String> picture : Overview.pictures(plot, plots, id).entrySet()) {
            Files.writeString(picture.getKey(), picture.getValue());
        }
    }

    /** Returns the HTML that shows the picture in a page, and its caption. */
    String markdown(List<Score> scores, Path plots) throws IOException {
        List<Measured> shown = measured(scores);
        return Html.of("""
                <picture>
                <source media="(max-width: 700px)" srcset="%1$s-narrow.svg">
                <img src="%1$s.svg" alt="%2$s">
                </picture>

                %3$s
                """, plots.resolve(id), alternativeText(shown), caption(shown)).text();
    }

    List<PictureRow> missingRows(List<Score> scores) {
        return rows.stream().filter(row -> Cells.ratio(row, scores).isEmpty()).toList();
    }

    /** @throws IOException if no row was measured */
    private List<Measured> measured(List<Score> scores) throws IOException {
        List<Measured> measured = new ArrayList<>();
        for (PictureRow row : rows) {
            Cells.ratio(row, scores).ifPresent(ratio -> measured.add(new Measured(row, ratio)));
        }
        if (measured.isEmpty()) {
            throw table.missing(rows.getFirst().describe());
        }
        measured.sort(Comparator.comparing(one -> !one.ratio.comparison().quantity().moreIsBetter())); // as drawn
        return measured;
    }

    /** Returns the same figures in words, for readers who can't see the picture. */
    private static String alternativeText(List<Measured> shown) {
        List<String> sentences = new ArrayList<>();
        String heading = "";
        for (Measured one : shown) {
            if (!one.row.step().heading().equals(heading)) {
                heading = one.row.step().heading();
                sentences.add(heading + ".");
            }
            sentences.add(one.ratio.after(one.row.label()) + ".");
        }
        return String.join(" ", sentences);
    }

    private String caption(List<Measured> shown) {
        double[] rounds = shown.stream().mapToDouble(one -> one.ratio.comparison().ratio().rounds()).toArray();
        String caption = "A bar is a 95 %% confidence interval. Each row has %s rounds."
                .formatted(new ForkValues(rounds).range());
        int missing = rows.size() - shown.size();
        return missing == 0 ? caption : caption + " These results lack " + missing + " of " + rows.size() + " rows.";
    }
}
