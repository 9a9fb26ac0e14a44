package gcounter.bench.jmh.report;

import gcounter.bench.jmh.results.Change;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.RatioVerdict;
import java.util.List;

/**
 * The words and the colour with which tables and plots show a {@link Change}: its verdict against the threshold, or
 * without one whether it is better, equal or worse. Immutable.
 */
record ChangeLabel(Change change) {
    private RatioLabel ratio() {
        boolean hasThreshold = change.comparison().standard().threshold().isPresent();
        return hasThreshold ? new RatioLabel(change.verdict(), change.gain()) : RatioLabel.of(change.comparison());
    }

    /** An allocation is given in bytes, because it often starts from 0. */
    private boolean isInBytes() {
        return change.isAllocation() && Double.isFinite(change.growth());
    }

    private String bytes() {
        double growth = Math.rint(change.growth());
        if (growth == 0) {
            return "the same";
        }
        String doubt = change.verdict() == RatioVerdict.UNDECIDED ? "can't tell: " : "";
        return doubt + Numbers.format(Math.abs(growth)) + " B/op " + (growth > 0 ? "more" : "less");
    }

    DotPlot.Row row(String label) {
        DotPlot.Row row = ratio().row(label);
        return !isInBytes() ? row
                : new DotPlot.Row(label, row.color(), row.low(), row.value(), row.high(), List.of(), bytes(), "");
    }

    DataTable.Mark cell() {
        return new DataTable.Mark(toString(), ratio().color(), change.gain().value());
    }

    @Override
    public String toString() {
        return isInBytes() ? bytes() : ratio().toString();
    }
}
