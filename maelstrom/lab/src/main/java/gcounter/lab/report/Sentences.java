package gcounter.lab.report;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.Sentence;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.StoppingRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;

/** Puts findings into words: a sentence for each pair, or one for all pairs along a scale. Stateless. */
public final class Sentences {
    /** With more steps that are not neighbours, a sentence only counts them. */
    private static final int NAMED_STEPS = 4;

    /** The findings along a scale that share a clause. */
    private record Clause(String variant, String reference, Quantity quantity, RatioVerdict verdict,
            boolean hasInterval) {
        static Clause of(Finding finding) {
            Comparison comparison = finding.comparison();
            boolean hasThreshold = comparison.standard().threshold().isPresent();
            boolean passes = hasThreshold && finding.verdict() == RatioVerdict.NOT_SLOWER;
            RatioVerdict verdict = comparison.verdict();
            return new Clause(comparison.variant().name(), comparison.reference().name(), comparison.statedQuantity(),
                    passes && verdict == RatioVerdict.UNDECIDED ? RatioVerdict.NOT_SLOWER : verdict,
                    finding.gain().hasInterval());
        }
    }

    private Sentences() {}

    /** Returns the sentences. That on the decisive figure comes after those on the parts of a node's life. */
    public static List<String> of(Findings findings) {
        List<Section> sections = Section.of(findings.all());
        List<String> sentences = new ArrayList<>();
        for (Section section : sections) {
            boolean needsLabel = sections.size() > 1 || section.hasScale();
            String context = needsLabel ? section.label(findings.labels()) + ": " : "";
            List<Finding> stated = stated(section);
            if (section.hasScale()) {
                Multimaps.asMap(Multimaps.index(stated, finding -> finding.comparison().phase()))
                        .forEach((phase, ofPhase) -> sentences.add(context + phase.prefix() + trend(section, ofPhase)));
            } else {
                stated.forEach(finding -> sentences.add(context + finding.comparison().sentence()));
            }
        }
        return sentences;
    }

    /** Returns whether a finding gets a sentence. A gap gets a remark instead. */
    static boolean isStated(Finding finding) {
        Comparison comparison = finding.comparison();
        if (finding.isDecisive()) {
            return comparison.hasBothSides();
        }
        return comparison.phase().isPart() && comparison.isMeasured();
    }

    private static List<Finding> stated(Section section) {
        List<Finding> stated = section.findings().stream().filter(Sentences::isStated).toList();
        return Multimaps.index(stated, Finding::pair).asMap().values().stream()
                .flatMap(ofPair -> ofPair.stream().sorted(Comparator.comparing(Finding::isDecisive))).toList();
    }

    /** Has a clause for each variant and verdict, and names the steps unless a verdict holds at all of them. */
    private static String trend(Section section, List<Finding> findings) {
        List<String> clauses = new ArrayList<>();
        ListMultimap<String, Finding> byVariant = Multimaps.index(findings, one -> one.pair().variant().name());
        for (String variant : byVariant.keySet()) {
            List<Finding> decidedFirst = byVariant.get(variant).stream()
                    .sorted(Comparator.comparing(one -> Clause.of(one).verdict == RatioVerdict.UNDECIDED)).toList();
            Multimaps.asMap(Multimaps.index(decidedFirst, Clause::of)).forEach((clause, alike) -> {
                List<String> steps = alike.stream().map(one -> section.step(one.pair().inCase())).toList();
                clauses.add(words(clause, alike) + where(section, steps));
            });
        }
        return String.join("; ", clauses) + "." + advice(findings);
    }

    /** With fewer rounds, a remark has the advice for all sentences. */
    private static String advice(List<Finding> findings) {
        boolean needsRounds = findings.stream().filter(one -> Clause.of(one).verdict == RatioVerdict.UNDECIDED)
                .anyMatch(one -> one.gain().rounds() >= StoppingRule.RELIABLE_ROUNDS);
        return needsRounds ? " More rounds may decide it." : "";
    }

    private static String words(Clause clause, List<Finding> alike) {
        String noun = clause.quantity.name();
        if (clause.verdict == RatioVerdict.EQUAL) {
            return clause.variant + " has the same " + noun + " as " + clause.reference;
        }
        if (clause.verdict == RatioVerdict.NOT_SLOWER) {
            return clause.variant + " is within the threshold";
        }
        DoubleSummaryStatistics ratios = alike.stream().mapToDouble(one -> one.comparison().statedRatio().value())
                .summaryStatistics();
        if (clause.verdict == RatioVerdict.UNDECIDED) {
            String factors = Sentence.factors(clause.quantity, ratios.getMin(), ratios.getMax(), clause.reference);
            return clause.hasInterval ? "can't tell for " + clause.variant + ", which measured " + factors
                    : Sentence.withoutInterval(clause.variant, factors);
        }
        if (ratios.getMin() == 0 || Double.isInfinite(ratios.getMax())) {
            return clause.variant + (clause.verdict.isWin() ? " is better than " : " is worse than ") + clause.reference
                    + " in " + noun;
        }
        return clause.variant + " "
                + Sentence.difference(clause.quantity, ratios.getMin(), ratios.getMax(), clause.reference);
    }

    private static String where(Section section, List<String> steps) {
        List<String> all = section.cases().stream().map(section::step).toList();
        String at = " at " + section.scale().name() + "=";
        if (steps.equals(all)) {
            return "";
        }
        if (steps.size() > 2 && Collections.indexOfSubList(all, steps) >= 0) {
            return at + steps.get(0) + " to " + steps.get(steps.size() - 1);
        }
        return steps.size() <= NAMED_STEPS ? at + String.join(", ", steps)
                : " in " + steps.size() + " of " + all.size() + " cases";
    }
}
