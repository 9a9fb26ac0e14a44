package gcounter.lab.comparison;

import gcounter.lab.document.text.ShortList;
import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Figure;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Collects what a reader has to know beside the verdicts: gaps, different conditions and odd rounds. One thread. */
final class Remarks {
    private static final String UNPAIRED = "The sides did not run in the same rounds, so Welch's test compares their"
            + " forks. A drift of the machine may look like a difference.";

    private final Function<Coordinates, String> labels;
    private final Set<String> sentences = new LinkedHashSet<>();
    /** The labels of cases, by the remark that they share. */
    private final Map<String, Set<String>> cases = new LinkedHashMap<>();

    private Remarks(Function<Coordinates, String> labels) {
        this.labels = labels;
    }

    /** @param unmatched the flags that select no figure */
    static List<String> on(List<Pair> pairs, List<Finding> findings, List<String> unmatched,
            Function<Coordinates, String> labels) {
        Remarks remarks = new Remarks(labels);
        pairs.forEach(remarks::add);
        findings.stream().filter(finding -> finding.pair().isComparable()).forEach(remarks::add);
        remarks.cases.forEach((remark, names) -> remarks.sentences.add(remark + ": " + ShortList.of(names) + "."));
        if (findings.stream().anyMatch(Remarks::lacksRounds)) {
            remarks.sentences.add(UNPAIRED);
        }
        Advice.on(findings).ifPresent(remarks.sentences::add);
        unmatched.forEach(flag -> remarks.sentences.add(flag + " selects no figure of these results: can't tell."));
        return List.copyOf(remarks.sentences);
    }

    /** Nobody expects two runs to share rounds. */
    private static boolean lacksRounds(Finding finding) {
        Comparison comparison = finding.comparison();
        boolean isOfRuns = finding.pair().inCase().axis().isOfRuns();
        return !isOfRuns && comparison.ratio().hasInterval() && !comparison.samples().isPaired();
    }

    private void add(Pair pair) {
        Pair.Member variant = pair.variant();
        Pair.Member reference = pair.reference();
        if (pair.isAddition()) {
            list(pair, "Only in the " + variant.name() + " run");
        } else if (reference.isMissing()) {
            list(pair, "Missing for " + reference.name() + ", the reference");
        }
        if (variant.isMissing()) {
            list(pair, "Missing for " + variant.name());
        }
        if (pair.isComplete()) {
            sentences.addAll(reference.measurement().conditions()
                    .contrast(reference.name(), variant.measurement().conditions(), variant.name()));
        }
        pair.essentialDifference()
                .ifPresent(condition -> list(pair, "Not compared, because the sides differ in " + condition));
    }

    private void list(Pair pair, String remark) {
        list(remark, labels.apply(pair.inCase().coordinates()));
    }

    private void list(String remark, String label) {
        cases.computeIfAbsent(remark, unseen -> new LinkedHashSet<>()).add(label);
    }

    private void add(Finding finding) {
        Pair pair = finding.pair();
        String label = finding.label(labels);
        Comparison comparison = finding.comparison();
        if (!comparison.hasBothSides() && finding.counts()) {
            sentences.add(label + " can't be compared: " + reason(pair, finding.figure()) + ".");
        }
        boolean hasTicks = comparison.reference().values().tick() > 0;
        boolean passesByATick = finding.verdict() == RatioVerdict.NOT_SLOWER && comparison.isBelowResolution();
        if (hasTicks && passesByATick && !finding.gain().isWithin(Ratio.MARGIN)) {
            list("Too small to count, because the difference is one tick of the timer at most", label);
        }
        boolean restsOnIterations = comparison.quantity().isExact() && comparison.ratio().rounds() == 1;
        if (restsOnIterations && finding.counts() && finding.needsForks()) {
            list("The iterations of the only fork disagree", label);
        }
        if (pair.isOfVariants() && finding.isOpenAmongMany()) {
            list("Significant alone, but not after Holm's correction for the number of comparisons", label);
        }
        if (finding.counts()) {
            comparison.outliers().forEach(sentence -> sentences.add(label + ": " + sentence));
        }
    }

    private static String reason(Pair pair, String figure) {
        Figure own = pair.variant().figure(figure);
        Figure theirs = pair.reference().figure(figure);
        if (own.isMeasured() && theirs.isMeasured()) {
            return pair.reference().name() + " is in " + theirs.unitText() + ", and " + pair.variant().name()
                    + " is in " + own.unitText();
        }
        if (!own.isMeasured() && !theirs.isMeasured()) {
            return "neither side has a value for it, so we can't tell";
        }
        return (own.isMeasured() ? pair.reference() : pair.variant()).name() + " has no value for it";
    }
}
