package gcounter.maelstrom.sweep;

import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Lays out the figures of a sweep, with a row for each series at each rate. Main thread.
 *
 * @param measured    the figures that some test measured
 * @param repetitions the largest number of tests of one series at one rate
 */
record StepTable(Grid grid, List<Curve> curves, List<SweepFigure> measured, int repetitions) {
    /** One series at one rate. */
    record Row(Curve curve, RateStep step) {}

    /** @param cell returns a cell as {@link DataTable} describes it */
    record Column(String heading, Function<Row, Object> cell) {}

    /** Returns the table that answers a tuner's questions: rate, latencies, messages, cores and validity. */
    DataTable main() {
        return main(List.of());
    }

    /** @param more columns that follow the variant's name */
    DataTable main(List<Column> more) {
        List<Column> columns = columns(SweepFigure.Table.MAIN);
        columns.addAll(1, more);
        columns.add(new Column("limit", row -> row.step.limit()));
        columns.add(new Column("verdict", row -> verdict(row.step)));
        columns.add(new Column("remark", this::knee));
        return table(columns);
    }

    /** Returns the latencies of adds and reads together, and the costs per operation. */
    DataTable details() {
        return table(columns(SweepFigure.Table.DETAILS));
    }

    /** Returns a sentence for each knee that a search has found. */
    List<String> knees() {
        return curves.stream().filter(curve -> curve.says() != null)
                .map(curve -> curve.label() + " " + curve.says() + ".").toList();
    }

    private List<Column> columns(SweepFigure.Table table) {
        List<Column> columns = new ArrayList<>();
        columns.add(new Column("variant", row -> row.curve.label()));
        columns.add(new Column("#asked/s", row -> Numbers.format(row.step.rate())));
        for (SweepFigure figure : measured.stream().filter(one -> one.table() == table).toList()) {
            columns.add(new Column("#" + figure.heading(), row -> Numbers.format(row.step.median(figure))));
            if (figure == SweepFigure.ADD_P99 && repetitions > 1) {
                columns.add(new Column("#add p99 range", row -> range(row.step, figure)));
            }
        }
        return columns;
    }

    private DataTable table(List<Column> columns) {
        List<List<Object>> cells = curves.stream()
                .flatMap(curve -> curve.steps().stream().map(step -> new Row(curve, step)))
                .map(row -> columns.stream().map(column -> column.cell.apply(row)).toList()).toList();
        return new DataTable(columns.stream().map(Column::heading).toList(), cells).withoutEmptyColumns();
    }

    private static String range(RateStep step, SweepFigure figure) {
        double least = step.least(figure);
        double most = step.most(figure);
        String end = Double.isInfinite(most) ? "∞" : Numbers.format(most);
        return Double.isFinite(least) ? Numbers.format(least) + " – " + end : "";
    }

    private static Object verdict(RateStep step) {
        boolean isValid = step.valid() == Verdict.VALID;
        return new DataTable.Mark(step.verdict(), isValid ? "" : "red", -step.valid().ordinal());
    }

    private String knee(Row row) {
        if (grid.hasOneRate() || !row.step.equals(row.curve.kneeStep())) {
            return "";
        }
        return row.curve.isLowerBound() ? "knee or more" : "knee";
    }
}
