package gcounter.lab.report;

import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Figure;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.Samples;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Presents findings in brief: it counts them, picks those that matter, and puts them into one table. Immutable. */
public record FindingSummary(Findings findings) {
    /** More rows would bury the rest of a pull request. */
    public static final int MAX_ROWS = 20;
    /** So many open findings are always shown, because a collapse may hide behind too few forks. */
    private static final int SUSPECTS = 3;

    /** Counts the verdicts, against the threshold if there is one. */
    String tally() {
        if (!findings.gate().hasThreshold()) {
            return countPlain(RatioVerdict.WORSE) + " worse, " + countPlain(RatioVerdict.BETTER) + " better, "
                    + countPlain(RatioVerdict.EQUAL) + " equal, " + countPlain(RatioVerdict.UNDECIDED)
                    + " can't tell.";
        }
        if (findings.all().stream().noneMatch(finding -> finding.pair().isComplete())) {
            return "The sides have no benchmark in common: can't tell.";
        }
        return count(RatioVerdict.SLOWER) + " slower, " + count(RatioVerdict.FASTER) + " faster, "
                + count(RatioVerdict.NOT_SLOWER) + " not slower by more than "
                + Numbers.format(findings.gate().threshold().orElseThrow()) + " %, " + count(RatioVerdict.UNDECIDED)
                + " can't tell.";
    }

    /** Names the finding that decides the exit status, or the largest change if all pass; empty without a threshold. */
    Optional<String> headline() {
        if (!findings.gate().hasThreshold()) {
            return Optional.empty();
        }
        return switch (findings.outcome()) {
            case SLOWER -> first(findings.counted(RatioVerdict.SLOWER), "The largest confirmed loss is in ");
            case UNDECIDED -> first(findings.counted(RatioVerdict.UNDECIDED), "There is no verdict on ");
            case NOT_SLOWER -> first(largestChanges(), "Nothing fails the gate. The largest change is in ");
        };
    }

    private List<Finding> largestChanges() {
        Comparator<Finding> decidedFirst = Comparator.comparing(finding -> !finding.differs());
        return leading().stream().sorted(decidedFirst.thenComparing(Finding.LARGEST_FIRST)).toList();
    }

    private Optional<String> first(List<Finding> some, String start) {
        return some.stream().findFirst().map(one -> start + describe(one) + ".");
    }

    private String describe(Finding finding) {
        String label = findings.label(finding.pair());
        return finding.pair().isComplete() ? new RatioLabel(finding.comparison()).line(label) : label;
    }

    private int count(RatioVerdict verdict) {
        return findings.counted(verdict).size();
    }

    /** Counts a verdict that ignores the threshold. */
    private long countPlain(RatioVerdict verdict) {
        return findings.all().stream().filter(one -> one.counts() && one.comparison().verdict() == verdict).count();
    }

    /** Returns the large changes that don't count, if they are decided, clear losses or striking. */
    List<Finding> notable() {
        return findings.only(finding -> !finding.counts() && finding.isLarge() && standsOut(finding)).largestFirst();
    }

    private static boolean standsOut(Finding finding) {
        return finding.differs() || finding.isClearLoss() || finding.isStriking();
    }

    /** Returns the findings that stand out, the worst open ones and the notable ones. */
    List<Finding> leading() {
        return leading(Integer.MAX_VALUE);
    }

    /** @param limit the most changes. Wins are cut first, and the worst open results never */
    private List<Finding> leading(int limit) {
        Stream<Finding> clear = findings.all().stream().filter(finding -> finding.counts() && standsOut(finding));
        Comparator<Finding> lossesFirst = Comparator.comparing(finding -> !finding.leansToALoss());
        Stream<Finding> changes = Stream.concat(clear, notable().stream())
                .sorted(lossesFirst.thenComparing(Finding.FAILURES_FIRST)).limit(limit);
        List<Finding> open = findings.counted(RatioVerdict.UNDECIDED);
        Stream<Finding> openLosses = open.stream().filter(Finding::isClearLoss).limit(limit);
        Stream<Finding> suspects = open.stream().filter(finding -> !finding.isClearLoss()).limit(SUSPECTS);
        return Streams.concat(changes, openLosses, suspects).distinct().sorted(Finding.FAILURES_FIRST).toList();
    }

    /** Returns the table of the {@link #leading} findings for a terminal. A gate's is never cut off. */
    List<Block> leadingTable() {
        boolean isGate = findings.gate().hasThreshold();
        List<Finding> rows = isGate ? leading() : leading(MAX_ROWS);
        List<Finding> wanted = isGate ? findings.counted(RatioVerdict.UNDECIDED) : findings.all();
        int hidden = Sets.difference(Set.copyOf(wanted), Set.copyOf(rows)).size();
        List<Block> blocks = new ArrayList<>(table(rows));
        if (hidden > 0) {
            String leftOut = isGate ? "Can't tell for " + hidden + " more" : "Comparisons left out: " + hidden;
            blocks.add(new Block.Paragraph(leftOut + "; --all lists them."));
        }
        return blocks;
    }

    /** Names the figures that got worse but don't count, if the verdict would be different with them. */
    Optional<String> uncountedLosses() {
        List<String> selectors = notable().stream().filter(finding -> finding.verdict().isLoss())
                .filter(finding -> finding.pair().isOfVariants() && !Sentences.isStated(finding))
                .map(finding -> finding.pair().selectors(finding.figure()).get(0)).distinct().toList();
        if (selectors.isEmpty() || findings.outcome() == OverallVerdict.SLOWER) {
            return Optional.empty();
        }
        return Optional.of("Worse, but counted only with --fail-on " + String.join(",", selectors) + ".");
    }

    /** Returns a table with the range of each side's forks. If all rows have the same sides, the head names them. */
    List<Block> table(List<Finding> shown) {
        if (shown.isEmpty()) {
            return List.of();
        }
        Comparison first = shown.get(0).comparison();
        boolean haveTheSameSides = shown.stream().map(FindingSummary::sides).distinct().count() == 1;
        List<String> head = haveTheSameSides
                ? List.of("benchmark", "", "", "quantity", first.sides(), "#" + first.reference().name(),
                        "#" + first.variant().name(), "unit")
                : List.of("benchmark", "variant", "against", "quantity", "ratio", "#reference", "#variant", "unit");
        List<List<?>> rows = new ArrayList<>();
        for (Finding finding : shown) {
            List<String> sides = haveTheSameSides ? List.of("", "") : sides(finding);
            Comparison comparison = finding.comparison();
            Samples samples = comparison.samples();
            rows.add(List.of(findings.label(finding.pair()), sides.get(0), sides.get(1), comparison.noun(),
                    new RatioLabel(comparison).cell(), samples.reference(), samples.variant(),
                    Figure.unitText(finding.unit())));
        }
        return ForkPlots.withFootnote(new DataTable(head, rows).withoutEmptyColumns());
    }

    private static List<String> sides(Finding finding) {
        return List.of(finding.pair().variant().name(), finding.pair().reference().name());
    }

    /** Returns a short table of the findings that count or are large. A slowdown is never cut off for anything else. */
    public List<Block> shortTable() {
        boolean countsNone = findings.all().stream().noneMatch(Finding::counts);
        List<Finding> wanted = findings.only(one -> countsNone || one.counts() || one.isLarge()).failuresFirst();
        List<Finding> shown = wanted.stream().limit(MAX_ROWS).toList();
        List<Block> blocks = new ArrayList<>(table(shown));
        if (wanted.size() > shown.size()) {
            blocks.add(moreRows(wanted.size() - shown.size()));
        }
        uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        return blocks;
    }

    public static Block moreRows(int count) {
        return new Block.Paragraph("Rows left out: " + count + ". The HTML page has all.");
    }
}
