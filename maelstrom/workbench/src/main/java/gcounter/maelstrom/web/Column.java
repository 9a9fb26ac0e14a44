package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.report.ResultFigure;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * A column of the list of tests, with its cells and its sort order.
 *
 * @param name  identifies the column in links
 * @param css   the CSS class of its cells
 * @param cell  returns a cell's content, as text or {@link Html}
 * @param order the ascending order, or null if the list can't be sorted by this column
 */
record Column(String name, String heading, String css, Function<Row, Object> cell, Comparator<Entry> order) {
    private static final String NUMBER = "n";

    /** All columns, from left to right. */
    static final List<Column> ALL = List.of(
            new Column("time", "began (UTC)", "", Column::link, Comparator.comparing(Entry::time)),
            new Column("verdict", "verdict", "state", Column::verdict, Comparator.comparing(Entry::state)),
            text("node", Entry::node),
            new Column("options", "unusual options", "options", Row::unusualOptions, null),
            figure("asked", ResultFigure.ASKED_RATE),
            figure("achieved", ResultFigure.THROUGHPUT),
            new Column("over-time", "over time", "", Row::sparkline, null),
            figure("p50", ResultFigure.ADD_P50),
            figure("p99", ResultFigure.ADD_P99),
            text("faults", Entry::faults),
            figure("messages", ResultFigure.MESSAGES),
            new Column("files", "files", "files", Row::files, null));

    /** A test, with the cells that are computed only for the visible rows. */
    record Row(Entry entry, String unusualOptions, Html sparkline, List<Html> files) {
    }

    private static Column text(String name, Function<Entry, String> text) {
        return new Column(name, name, name, row -> text.apply(row.entry), Comparator.comparing(text));
    }

    private static Column figure(String name, ResultFigure figure) {
        return new Column(name, figure.withUnit(figure.heading()), NUMBER,
                row -> Double.isNaN(row.entry.figure(figure)) ? "" : Numbers.format(row.entry.figure(figure)),
                Comparator.comparingDouble(entry -> entry.figure(figure)));
    }

    private static Html link(Row row) {
        return Html.of("<a href=\"%s\">%s</a>", row.entry.link(), row.entry.time());
    }

    /** The verdict and the first sentence of the remark. The test's page has the rest. */
    private static Html verdict(Row row) {
        String remark = row.entry.remark().replaceFirst("(?s)\\. .*", "");
        return Html.of("%s%s", row.entry.state().label(),
                remark.isEmpty() ? "" : Html.of("<span class=\"quiet\">: %s</span>", remark));
    }

    boolean isNumeric() {
        return css.equals(NUMBER);
    }

    /** Renders a cell. A number carries its heading as a label, because narrow screens hide the headings. */
    Html html(Row row) {
        return Html.of("<td class=\"%s\"%s>%s</td>", css, isNumeric() ? Html.of(" data-label=\"%s\"", heading) : "",
                cell.apply(row));
    }

    /** Sorts by the named column. An unknown name leaves the order unchanged. */
    static List<Entry> sort(List<Entry> entries, String name, boolean descending) {
        return ALL.stream().filter(column -> column.name.equals(name) && column.order != null).findFirst()
                .map(column -> entries.stream()
                        .sorted(descending ? column.order.reversed() : column.order).toList())
                .orElse(entries);
    }
}
