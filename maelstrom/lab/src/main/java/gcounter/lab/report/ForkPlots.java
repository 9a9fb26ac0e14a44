package gcounter.lab.report;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Samples;
import java.util.List;

/** The parts that all plots and tables of single forks share. Stateless. */
public final class ForkPlots {
    public static final String CAPTION = "Each pale point is a fork. The dots are their means.";
    /** The heading over {@link #sharedMeans}. */
    public static final String SHARED_MEANS = "#means in shared rounds";

    private static final List<String> COLORS = List.of("blue", "orange", "purple", "teal", "ochre", "slate", "ink");

    private ForkPlots() {}

    public static String title(String noun, String unit, Quantity quantity) {
        return noun + " in " + unit + (quantity.moreIsBetter() ? ", more is better" : ", less is better");
    }

    /** @param place that of a variant, from 0 on */
    public static String color(int place) {
        return COLORS.get(place % COLORS.size());
    }

    /** Returns the forks as points around their mean. */
    public static DotPlot.Row row(ForkValues forks, String label, String color) {
        double mean = forks.mean();
        String text = Numbers.brief(mean);
        return new DotPlot.Row(label, color, Double.NaN, mean, Double.NaN, forks.points(), text);
    }

    /** Returns the means behind a verdict, if a side has further forks. The machine may have drifted during those. */
    public static String sharedMeans(Comparison comparison) {
        Samples shared = comparison.samples();
        boolean areAllShared = shared.variant().forks() == comparison.variant().values().forks()
                && shared.reference().forks() == comparison.reference().values().forks();
        return areAllShared ? ""
                : Numbers.brief(shared.variant().mean()) + " against " + Numbers.brief(shared.reference().mean());
    }

    /** Returns a table, followed by the footnote on forks that lie far apart if it has any. */
    public static List<Block> withFootnote(DataTable table) {
        Block rows = new Block.Table(table);
        return table.text().contains("†") ? List.of(rows, new Block.Footnote(ForkValues.FOOTNOTE)) : List.of(rows);
    }
}
