package gcounter.lab.report;

import com.google.common.collect.Multimaps;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Selects the findings that answer an experiment, and gives each a line. Stateless. */
public final class Sentences {
    private Sentences() {}

    /** Returns the sentences. That on the decisive figure of a pair comes last. */
    public static List<String> of(Findings findings) {
        return of(findings, Sentences::isStated);
    }

    /** Returns the same, and a sentence on each other figure that differs or is a clear loss. */
    public static List<String> withAllDifferences(Findings findings) {
        return of(findings, one -> isStated(one) || one.differs() || one.isClearLoss());
    }

    private static List<String> of(Findings findings, Predicate<Finding> isWanted) {
        boolean hasOneCase = findings.all().stream().map(one -> one.pair().inCase()).distinct().count() == 1;
        return Section.of(findings.all()).stream().flatMap(section -> stated(section, isWanted))
                .map(one -> new RatioLabel(one.comparison()).line(hasOneCase ? "" : findings.label(one.pair())))
                .toList();
    }

    /** Returns whether a finding gets a sentence. A gap gets a remark instead. */
    static boolean isStated(Finding finding) {
        Comparison comparison = finding.comparison();
        if (finding.isDecisive()) {
            return comparison.hasBothSides();
        }
        return comparison.phase().isPart() && comparison.isMeasured();
    }

    private static Stream<Finding> stated(Section section, Predicate<Finding> isWanted) {
        List<Finding> stated = section.findings().stream().filter(isWanted).toList();
        return Multimaps.index(stated, Finding::pair).asMap().values().stream()
                .flatMap(ofPair -> ofPair.stream().sorted(Comparator.comparing(Finding::isDecisive)));
    }
}
