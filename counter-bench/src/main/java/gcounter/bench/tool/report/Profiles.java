package gcounter.bench.tool.report;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Case;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Pair;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.measurement.Phase;
import gcounter.lab.profile.Profile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the flame graphs that explain the differences in a run. Stateless. */
final class Profiles {
    private static final String NO_FIGURE = "";

    private Profiles() {}

    /** @param directory the report's directory */
    static List<Explanation> explain(ComparedResults compared, Path directory) throws IOException {
        List<Explanation> explanations = new ArrayList<>();
        for (Case<Score> one : compared.cases()) {
            String context = compared.cases().size() > 1 ? compared.labels().of(one.coordinates()) + ": " : "";
            for (Pair pair : pairs(one)) {
                String title = context + pair.variant().name() + " against " + pair.reference().name();
                for (Profile profile : Profile.values()) {
                    explain(title, pair, profile, directory).ifPresent(explanations::add);
                }
            }
        }
        return explanations;
    }

    /** The graph of a baseline shows what it does beyond the product. */
    private static List<Pair> pairs(Case<Score> one) {
        if (one.hasVariants()) {
            return one.pairs().stream().filter(Pair::isComplete).toList();
        }
        return one.measurements().stream().skip(1)
                .map(baseline -> one.pair(one.axis().valueOf(baseline), one.axis().valueOf(one.first()))).toList();
    }

    private static Optional<Explanation> explain(String title, Pair pair, Profile profile, Path directory)
            throws IOException {
        ResultKey reference = new ResultKey(pair.reference().measurement().coordinates());
        ResultKey variant = new ResultKey(pair.variant().measurement().coordinates());
        Comparison cpu = cpuTime(pair, variant.description());
        Optional<Explanation> found =
                Explanation.find(title, cpu, profile, directory, reference.fileName(), variant.fileName());
        String oldReference = reference.fileNameWithoutHash();
        String oldVariant = variant.fileNameWithoutHash();
        if (found.isPresent() || oldReference.equals(oldVariant)) {
            return found;
        }
        return Explanation.find(title, cpu, profile, directory, oldReference, oldVariant);
    }

    /** Returns the CPU time that a profile covers, if the benchmark measures it. A cold node's includes its start. */
    private static Comparison cpuTime(Pair pair, Description description) {
        if (description.counter(AuxCounter.STARTED).isPresent()) {
            return pair.compare(AuxCounter.STARTED).in(Phase.COLD);
        }
        boolean isMeasured = description.counter(AuxCounter.NODE_CPU).isPresent();
        return pair.compare(isMeasured ? AuxCounter.NODE_CPU : NO_FIGURE);
    }
}
