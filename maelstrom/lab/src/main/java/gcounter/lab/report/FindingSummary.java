package gcounter.lab.report;

import com.google.common.collect.Multimaps;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.document.text.ShortList;
import gcounter.lab.measurement.Figure;
import gcounter.lab.report.SummaryRows.Row;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.Samples;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts findings into words: as sentences, as the rows of a table, and as a count of verdicts. Immutable. */
public record FindingSummary(Findings findings) {
    private static final Comparator<Finding> CONFIRMED_FIRST =
            Comparator.comparing((Finding finding) -> !finding.differs()).thenComparing(Finding.LARGEST_FIRST);

    /** Returns all rows, and then those of the answers, so that few answers are shown whole among many figures. */
    public List<List<Row>> parts() {
        return List.of(worstFirst(findings), worstFirst(findings.only(FindingSummary::isAnswer)));
    }

    List<Row> worstFirst(Findings some) {
        return some.all().stream().map(this::row).sorted(SummaryRows.WORST_FIRST).toList();
    }

    Row row(Finding finding) {
        return new Row(findings.label(finding.pair()), RatioLabel.of(finding), "", finding.counts());
    }

    /** Returns whether a finding answers its experiment: the decisive figure, or the cost of cold or warm nodes. */
    public static boolean isAnswer(Finding finding) {
        Comparison comparison = finding.comparison();
        if (finding.isDecisive()) {
            return comparison.hasBothSides();
        }
        return comparison.phase().isPart() && comparison.isMeasured();
    }

    /** Returns a sentence on each wanted finding. That on the decisive figure of a pair comes last. */
    public List<String> sentences(Predicate<Finding> isWanted) {
        boolean hasOneCase = findings.all().stream().map(one -> one.pair().inCase()).distinct().count() == 1;
        return Section.of(findings.all()).stream().flatMap(FindingSummary::decisiveLast).filter(isWanted)
                .map(one -> RatioLabel.of(one).line(hasOneCase ? "" : findings.label(one.pair())))
                .toList();
    }

    private static Stream<Finding> decisiveLast(Section section) {
        return Multimaps.index(section.findings(), Finding::pair).asMap().values().stream()
                .flatMap(ofPair -> ofPair.stream().sorted(Comparator.comparing(Finding::isDecisive)));
    }

    /** Counts the verdicts, against the threshold if there is one. */
    String tally() {
        if (!findings.gate().hasThreshold()) {
            return count(RatioVerdict.WORSE) + " worse, " + count(RatioVerdict.BETTER) + " better, "
                    + count(RatioVerdict.EQUAL) + " equal, " + count(RatioVerdict.UNDECIDED) + " can't tell.";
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
        Comparator<Finding> worstFirst = Comparator.comparing(this::row, SummaryRows.WORST_FIRST);
        return switch (findings.outcome()) {
            case SLOWER -> first(findings.counted(RatioVerdict.SLOWER), worstFirst,
                    "The largest confirmed loss is in ");
            case UNDECIDED -> first(findings.counted(RatioVerdict.UNDECIDED), worstFirst, "There is no verdict on ");
            case NOT_SLOWER -> first(findings.only(FindingSummary::mayLead).all(), CONFIRMED_FIRST,
                    "Nothing fails the gate. The largest change is in ");
        };
    }

    private static boolean mayLead(Finding finding) {
        return finding.differs() || (finding.counts() && finding.comparison().isLarge());
    }

    private Optional<String> first(List<Finding> some, Comparator<Finding> order, String start) {
        return some.stream().min(order).map(one -> start + describe(one) + ".");
    }

    private String describe(Finding finding) {
        String label = findings.label(finding.pair());
        return finding.pair().isComplete() ? RatioLabel.of(finding).line(label) : label;
    }

    private int count(RatioVerdict verdict) {
        return findings.only(one -> one.counts() && one.comparison().shownVerdict() == verdict).all().size();
    }

    /** Names the figures that got worse but don't count, if the verdict would be different with them. */
    Optional<String> uncountedLosses() {
        List<Finding> losses = findings.largestFirst().stream()
                .filter(finding -> !finding.counts() && !isAnswer(finding))
                .filter(finding -> finding.verdict().isLoss() && finding.comparison().isLarge()).toList();
        if (losses.isEmpty() || findings.outcome() == OverallVerdict.SLOWER) {
            return Optional.empty();
        }
        List<String> nouns = losses.stream().map(loss -> loss.comparison().noun()).distinct().toList();
        String selectors = losses.stream().map(loss -> loss.pair().selectors(loss.figure()).getFirst()).distinct()
                .collect(Collectors.joining(","));
        String verb = nouns.size() == 1 ? "counts" : "count";
        return Optional.of("The " + ShortList.of(nouns) + " got worse, but " + verb + " only with --fail-on "
                + selectors + ".");
    }

    /** Explains the shown rows that look like clear wins, but only pass. */
    Optional<String> heldBackGains(SummaryRows rows) {
        List<String> labels = rows.shownOf(worstFirst(findings.only(Finding::isHeldBackGain))).stream()
                .map(row -> (row.caseName() + " " + row.comparison().noun()).strip()).distinct().toList();
        if (labels.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Holm's correction for the number of comparisons holds a gain back, so that it only passes: "
                + ShortList.of(labels) + ". More forks or fewer benchmarks would decide it.");
    }

    /** Returns a table with the range of each side's forks. If all rows have the same sides, the head names them. */
    public static List<Block> table(List<Row> shown) {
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
        for (Row row : shown) {
            List<String> sides = haveTheSameSides ? List.of("", "") : sides(row);
            Comparison comparison = row.comparison();
            Samples samples = comparison.samples();
            rows.add(List.of(row.caseName(), sides.get(0), sides.get(1), comparison.noun(), row.ratio().cell(),
                    samples.reference(), samples.variant(), Figure.unitText(comparison.unit())));
        }
        return ForkPlots.withFootnote(new DataTable(head, rows).withoutEmptyColumns());
    }

    private static List<String> sides(Row row) {
        return List.of(row.comparison().variant().name(), row.comparison().reference().name());
    }
}
