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

/**
 * Collects the warnings that stand beside the verdicts: missing results, different conditions and odd rounds. No remark
 * changes a verdict. One thread.
 *
 * <p>Say that {@code impl=new} is compared with {@code impl=old} at three sizes. Each size is a <em>case</em>, and its
 * two results are a {@link Pair}. Each figure of a pair, such as time or allocation, is a {@link Finding}. If
 * {@code new} crashed at two sizes, and had a slow round at the third, the remarks include:
 *
 * <pre>
 * Map.get size=1: In round 5, the ratio of new to old is 10 times its median.
 * Missing for new: Map.get size=10, Map.get size=100.
 * </pre>
 *
 * <p>The first is a sentence on one finding. The second is shared, and lists its cases.
 */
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
        pairs.forEach(remarks::notePair);
        findings.stream().filter(finding -> finding.pair().isComparable()).forEach(remarks::noteFinding);
        remarks.cases.forEach((remark, names) -> remarks.sentences.add(remark + ": " + ShortList.of(names) + "."));
        if (findings.stream().anyMatch(Remarks::isUnexpectedlyUnpaired)) {
            remarks.sentences.add(UNPAIRED);
        }
        Advice.on(findings).ifPresent(remarks.sentences::add);
        unmatched.forEach(flag -> remarks.sentences.add(flag + " selects no figure of these results: can't tell."));
        return List.copyOf(remarks.sentences);
    }

    /** Variants in one file should have run in turn. Nobody expects that of two separate runs. */
    private static boolean isUnexpectedlyUnpaired(Finding finding) {
        Comparison comparison = finding.comparison();
        boolean areSeparateRuns = finding.pair().inCase().axis().isOfRuns();
        return !areSeparateRuns && comparison.ratio().hasInterval() && !comparison.samples().isPaired();
    }

    private void notePair(Pair pair) {
        Pair.Member variant = pair.variant();
        Pair.Member reference = pair.reference();
        if (pair.isAddition()) {
            list("Only in the " + variant.name() + " run", pair);
        } else if (reference.isMissing()) {
            list("Missing for " + reference.name() + ", the reference", pair);
        }
        if (variant.isMissing()) {
            list("Missing for " + variant.name(), pair);
        }
        if (pair.isComplete()) {
            sentences.addAll(reference.measurement().conditions()
                    .contrast(reference.name(), variant.measurement().conditions(), variant.name()));
        }
        pair.essentialDifference()
                .ifPresent(condition -> list("Not compared, because the sides differ in " + condition, pair));
    }

    private void list(String remark, Pair pair) {
        list(remark, labels.apply(pair.inCase().coordinates()));
    }

    private void list(String remark, String label) {
        cases.computeIfAbsent(remark, _ -> new LinkedHashSet<>()).add(label);
    }

    private void noteFinding(Finding finding) {
        String label = finding.label(labels);
        Comparison comparison = finding.comparison();
        if (passesOnlyByATick(finding)) {
            list("Too small to count, because the difference is one tick of the timer at most", label);
        }
        boolean affectsExitStatus = finding.counts();
        if (affectsExitStatus && isAllocationOfOneFork(comparison) && finding.needsForks()) {
            list("The iterations of the only fork disagree", label);
        }
        // Our node's ratios to its baselines, such as mutex-node, are not of variants. They fail no gate.
        if (finding.pair().isOfVariants() && finding.isSignificantOnlyAlone()) {
            list("Significant alone, but not after Holm's correction for the number of comparisons", label);
        }
        if (affectsExitStatus) {
            if (!comparison.hasBothSides()) {
                sentences.add(label + " can't be compared: " + reason(finding.pair(), finding.figure()) + ".");
            }
            for (Comparison.Side side : List.of(comparison.variant(), comparison.reference())) {
                if (side.values().infiniteForks() > 0) {
                    sentences.add(label + " is infinite in " + side.values().infiniteForks() + " of the forks of "
                            + side.name() + ". The ratio leaves those out, so it can't rule out a loss.");
                }
            }
            comparison.outliers().forEach(sentence -> sentences.add(label + ": " + sentence));
        }
    }

    /** For example, a p50 of 200 ns against 100 ns looks like a loss, but passes if the timer ticks every 100 ns. */
    private static boolean passesOnlyByATick(Finding finding) {
        Comparison comparison = finding.comparison();
        boolean isWithinATick = comparison.reference().values().tick() > 0 && comparison.isBelowResolution();
        boolean looksDifferent = !finding.gain().isWithin(Ratio.MARGIN);
        return isWithinATick && looksDifferent && finding.verdict() == RatioVerdict.NOT_SLOWER;
    }

    /** Allocation is the only figure that gets a verdict from the iterations of a single fork. */
    private static boolean isAllocationOfOneFork(Comparison comparison) {
        return comparison.quantity().isExact() && comparison.ratio().rounds() == 1;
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
