package gcounter.bench.jmh.report;

import gcounter.bench.jmh.results.Change;
import gcounter.bench.jmh.results.Criteria;
import gcounter.bench.jmh.results.Figure;
import gcounter.bench.jmh.results.Verdicts;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.Block;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.Samples;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Presents {@link Verdicts} in brief, for a terminal and for a pull request. Immutable. */
public record VerdictSummary(Verdicts verdicts) {
    /** More rows would bury the rest of a pull request. */
    static final int MAX_ROWS = 20;

    /** Returns the outcome in a few words. */
    String headline() {
        return switch (verdicts.outcome()) {
            case SLOWER -> "Slower";
            case NOT_SLOWER -> "Not slower";
            case UNDECIDED -> "Can't tell";
        };
    }

    /** Counts the verdicts against the threshold. */
    public String tally() {
        return count(RatioVerdict.SLOWER) + " slower, " + count(RatioVerdict.FASTER) + " faster, "
                + count(RatioVerdict.NOT_SLOWER) + " not slower by more than "
                + Numbers.format(verdicts.standard().threshold().orElseThrow()) + " %, "
                + count(RatioVerdict.UNDECIDED) + " can't tell.";
    }

    private int count(RatioVerdict verdict) {
        return verdicts.counted(verdict).size();
    }

    /** Names the figures that got worse but don't count, and the flag that makes them count. */
    public Optional<String> uncountedLosses() {
        List<String> figures = verdicts.notable().stream().filter(change -> change.verdict().isLoss())
                .filter(change -> change.isAllocation() || change.key().description().isForeign())
                .map(change -> change.isAllocation() ? Criteria.ALLOCATION : change.figure()).distinct().toList();
        return figures.isEmpty() ? Optional.empty()
                : Optional.of("Worse, but counted only with --fail-on " + String.join(",", figures) + ".");
    }

    /** Returns a table of variants against their references, with the means of the forks that were compared. */
    public static DataTable table(List<Change> changes) {
        List<String> head = List.of("benchmark", "variant", "#mean", "reference", "#mean", "unit", "the variant is");
        return new DataTable(head, changes.stream().map(VerdictSummary::row).toList());
    }

    private static List<?> row(Change change) {
        Comparison comparison = change.comparison();
        Samples samples = comparison.samples();
        return List.of(change.label(), comparison.variant().name(), Numbers.format(samples.variant().mean()),
                comparison.reference().name(), Numbers.format(samples.reference().mean()),
                Figure.unitText(change.unit()), new ChangeLabel(change).cell());
    }

    /** Returns a short table of the changes that count or are large. A slowdown is never cut off for anything else. */
    List<Block> briefTable(Function<List<Change>, DataTable> table) {
        boolean countsNone = verdicts.counted().isEmpty();
        List<Change> changes = verdicts.changes().stream()
                .filter(change -> countsNone || change.counts() || change.isLarge()).toList();
        List<Change> shown = changes.stream()
                .sorted(Comparator.comparing(change -> !(change.counts() && change.verdict().isLoss())))
                .limit(MAX_ROWS).sorted(Change.LARGEST_FIRST).toList();
        List<Block> blocks = new ArrayList<>(List.of(new Block.Table(table.apply(shown))));
        if (changes.size() > shown.size()) {
            blocks.add(moreRows(changes.size() - shown.size()));
        }
        uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        return blocks;
    }

    static Block moreRows(int count) {
        return new Block.Paragraph("Rows left out: " + count + ". The HTML page has all.");
    }
}
