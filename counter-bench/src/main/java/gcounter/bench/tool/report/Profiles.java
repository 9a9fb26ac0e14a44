package gcounter.bench.tool.report;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.ComparedResults;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Pair;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.measurement.Coordinates;
import gcounter.lab.measurement.Phase;
import gcounter.lab.profile.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the flame graphs that explain the verdicts of a run. Stateless. */
final class Profiles {
    private static final String NO_FIGURE = "";

    private record PairKey(Coordinates inCase, ResultKey variant, ResultKey reference) {
        PairKey(Pair pair) {
            this(pair.inCase().coordinates(), key(pair.variant()), key(pair.reference()));
        }
    }

    private Profiles() {}

    /** @param graphs the directory of the flame graphs, which need not exist */
    static List<Explanation> explain(ComparedResults compared, Path graphs) throws IOException {
        if (!Files.isDirectory(graphs)) {
            return List.of();
        }
        List<Explanation> explanations = new ArrayList<>();
        for (Pair pair : pairs(compared)) {
            String caseName = compared.cases().size() > 1 ? compared.findings().label(pair) : "";
            for (Profile profile : Profile.values()) {
                explain(caseName, pair, profile, graphs).ifPresent(explanations::add);
            }
        }
        return explanations;
    }

    /**
     * Returns the pairs on which the report has verdicts: those with baselines, and those of variants. A pair occurs
     * once, though it may answer several questions, such as those on speed and on CPU time.
     */
    private static Collection<Pair> pairs(ComparedResults compared) {
        Stream<Pair> withBaselines = ChartData.of(compared.scoresToChart()).stream().flatMap(ChartData::pairs);
        Stream<Pair> ofVariants = compared.cases().stream().flatMap(one -> one.pairs().stream());
        Map<PairKey, Pair> distinct = new LinkedHashMap<>();
        Stream.concat(withBaselines, ofVariants).filter(Pair::isComplete)
                .forEach(pair -> distinct.putIfAbsent(new PairKey(pair), pair));
        return distinct.values();
    }

    private static ResultKey key(Pair.Member side) {
        return new ResultKey(side.measurement().coordinates());
    }

    private static Optional<Explanation> explain(String caseName, Pair pair, Profile profile, Path graphs)
            throws IOException {
        ResultKey reference = key(pair.reference());
        ResultKey variant = key(pair.variant());
        Comparison cpu = cpuTime(pair, variant);
        boolean hasOldNames = !Files.exists(graphs.resolve(profile.file(variant.fileName())))
                && !reference.fileNameWithoutHash().equals(variant.fileNameWithoutHash());
        Function<ResultKey, String> name = hasOldNames ? ResultKey::fileNameWithoutHash : ResultKey::fileName;
        return Explanation.find(caseName, cpu, profile,
                new Explanation.Side(reference.program(), graphs.resolve(profile.file(name.apply(reference)))),
                new Explanation.Side(variant.program(), graphs.resolve(profile.file(name.apply(variant)))));
    }

    /** Returns the CPU time that a profile covers, if the benchmark measures it. A cold node's includes its start. */
    private static Comparison cpuTime(Pair pair, ResultKey key) {
        Description description = key.description();
        if (description.counter(AuxCounter.STARTED).isPresent()) {
            return pair.compare(AuxCounter.STARTED).in(Phase.COLD);
        }
        if (description.counter(AuxCounter.NODE_CPU).isPresent()) {
            return pair.compare(AuxCounter.NODE_CPU);
        }
        return pair.compare(NO_FIGURE).in(key.isSingleShot() ? Phase.UNNAMED : Phase.WARM);
    }
}
