package gcounter.lab.comparison;

import gcounter.lab.measurement.Coordinates;
import gcounter.lab.stats.RatioVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that the gate has found. The exit status and all forms of the report come from this. Immutable.
 *
 * @param all          in the order of their pairs
 * @param labels       names the cases
 * @param remarks      sentences on the conditions, and on what could not be compared
 * @param areFlagsUsed whether each of the gate's flags selects a figure. If not, the user may have mistyped it
 */
public record Findings(QualityGate gate, List<Finding> all, Function<Coordinates, String> labels, List<String> remarks,
        boolean areFlagsUsed) {
    public Findings withRemarks(Collection<String> more) {
        List<String> together = Stream.concat(remarks.stream(), more.stream()).distinct().toList();
        return new Findings(gate, all, labels, together, areFlagsUsed);
    }

    /** Drops the remark on how to get the open verdicts, for a report that gives its own advice. */
    public Findings withoutAdvice() {
        List<String> others = new ArrayList<>(remarks);
        Advice.on(all).ifPresent(others::remove);
        return new Findings(gate, all, labels, List.copyOf(others), areFlagsUsed);
    }

    /** Returns some of the findings, with all remarks. */
    public Findings only(Predicate<Finding> wanted) {
        return new Findings(gate, all.stream().filter(wanted).toList(), labels, remarks, areFlagsUsed);
    }

    public List<Finding> largestFirst() {
        return all.stream().sorted(Finding.LARGEST_FIRST).toList();
    }

    /** Returns the findings that enter the outcome and have this verdict. */
    public List<Finding> counted(RatioVerdict verdict) {
        return only(finding -> finding.counts() && finding.verdict() == verdict).all();
    }

    public String label(Pair pair) {
        return labels.apply(pair.inCase().coordinates());
    }

    /** One slowdown decides. Otherwise each finding has to rule one out, and there has to be at least one. */
    public OverallVerdict outcome() {
        if (!counted(RatioVerdict.SLOWER).isEmpty()) {
            return OverallVerdict.SLOWER;
        }
        boolean isClear = all.stream().anyMatch(Finding::counts) && counted(RatioVerdict.UNDECIDED).isEmpty();
        return isClear && areFlagsUsed ? OverallVerdict.NOT_SLOWER : OverallVerdict.UNDECIDED;
    }
}
