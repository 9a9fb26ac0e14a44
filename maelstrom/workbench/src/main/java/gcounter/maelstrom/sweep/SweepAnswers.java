package gcounter.maelstrom.sweep;

import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.Pair;
import gcounter.lab.comparison.QualityGate;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.report.ComparisonReport;
import gcounter.lab.report.FindingSummary;
import gcounter.lab.report.SummaryRows;
import gcounter.lab.stats.StoppingRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Judges the comparisons of a sweep, and puts the verdicts into sentences. Stateless. */
final class SweepAnswers {
    private SweepAnswers() {}

    /** One round gives no interval, so the valid comparisons that have only one share a sentence. */
    static ComparisonReport of(List<SeriesComparison> comparisons, List<Explanation> explanations) {
        List<Pair> pairs = comparisons.stream().map(SeriesComparison::pair).toList();
        Findings findings = QualityGate.USUAL.judge(pairs, SeriesComparison::label);
        Set<Pair> lackRounds = comparisons.stream().filter(one -> one.rounds() == 1 && one.valid())
                .map(SeriesComparison::pair).collect(Collectors.toSet());
        Findings withIntervals = findings.only(one -> !lackRounds.contains(one.pair()));
        List<String> sentences =
                new ArrayList<>(new FindingSummary(withIntervals).sentences(SweepAnswers::hasSentence));
        SummaryRows all = new SummaryRows(new FindingSummary(findings).parts(), SummaryRows.UNLIMITED);
        if (lackRounds.isEmpty()) {
            return new ComparisonReport(findings, all, sentences, explanations);
        }
        sentences.add("Can't tell from one round whether the variants differ: add --resume, and --repeat "
                + StoppingRule.RELIABLE_ROUNDS + " or --budget 5m.");
        return new ComparisonReport(findings.withoutAdvice(), all, sentences, explanations);
    }

    /** The table has all ratios. The sentences repeat these, and are the {@code answers} of {@code sweep.json}. */
    private static boolean hasSentence(Finding finding) {
        return FindingSummary.isAnswer(finding) || finding.differs() || finding.comparison().isClearLoss();
    }
}
