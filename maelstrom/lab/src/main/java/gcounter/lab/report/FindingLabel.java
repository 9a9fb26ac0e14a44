package gcounter.lab.report;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.RatioVerdict;
import java.util.List;

/**
 * The words and the colour with which tables and plots show a {@link Finding}: its verdict against the threshold, or
 * without one whether it is better, equal or worse. Immutable.
 */
record FindingLabel(Finding finding) {
    private RatioLabel ratio() {
        Comparison comparison = finding.comparison();
        if (comparison.standard().threshold().isEmpty()) {
            return RatioLabel.of(comparison);
        }
        return new RatioLabel(finding.verdict(), finding.gain(), comparison.statedQuantity().moreIsBetter());
    }

    /** An allocation is given in bytes, because it often starts from 0. */
    private boolean isInBytes() {
        Comparison comparison = finding.comparison();
        return comparison.quantity().equals(Quantity.ALLOCATION) && comparison.hasBothSides();
    }

    private String bytes() {
        if (finding.comparison().isBelowResolution() && finding.verdict() != RatioVerdict.UNDECIDED) {
            return "the same";
        }
        double growth = finding.comparison().growth();
        String doubt = finding.verdict() == RatioVerdict.UNDECIDED ? "can't tell: " : "";
        return doubt + Numbers.format(Math.abs(growth)) + " B/op " + (growth > 0 ? "more" : "less");
    }

    DotPlot.Row row(String label) {
        DotPlot.Row row = ratio().row(label);
        return !isInBytes() ? row
                : new DotPlot.Row(label, row.color(), row.low(), row.value(), row.high(), List.of(), bytes(), "");
    }

    DataTable.Mark cell() {
        return new DataTable.Mark(toString(), ratio().color(), finding.gain().value());
    }

    @Override
    public String toString() {
        return isInBytes() ? bytes() : ratio().toString();
    }
}
