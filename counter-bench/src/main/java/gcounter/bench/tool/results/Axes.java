package gcounter.bench.tool.results;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import gcounter.bench.tool.catalog.Baselines;
import gcounter.bench.tool.catalog.IgnoredSettings;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.comparison.Axis;
import gcounter.lab.comparison.Case;
import gcounter.lab.document.text.ShortList;
import gcounter.lab.experiment.Variant;
import gcounter.lab.measurement.Coordinate;
import gcounter.lab.measurement.Coordinates;
import gcounter.services.flags.OptionRules;
import gcounter.services.shell.Launcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the axis along which each score is compared. That is the run, or the coordinate of {@code --by}, or else the
 * variant or the node's options. A score that has none of these is shown beside its baselines.
 *
 * <p>The reference is the value that {@code --by} names, or else the first value of each benchmark. If one benchmark
 * has {@code a, b} and another has {@code b, a}, a gate asks the user to name the reference.
 *
 * <p>All cases of a benchmark are expected to have the same values. If one benchmark has {@code a, b, c} and another
 * has only {@code b, c}, the second one lacks {@code a}, because that fork may have crashed. So its reference is
 * missing, and the gate can't tell. A benchmark with {@code b, d} lacks nothing, because no other benchmark has all of
 * its values. A value that {@code --exclude} matches does not count as missing, and neither does a method that only
 * another class has. One thread.
 */
public final class Axes {
    static final String OLD = "old";
    static final String NEW = "new";

    private static final Axis RUNS = new Axis(List.of(ResultKey.RUN), Map.of(NEW, OLD), true);
    /** The coordinates that {@code --by} takes beside the parameters. */
    private static final List<Coordinate> BUILT_IN = List.of(ResultKey.THREADS, ResultKey.METHOD, ResultKey.BENCHMARK);
    private static final List<Coordinate> NODE_WITH_OPTIONS =
            List.of(ResultKey.parameter(ResultKey.NODE), ResultKey.parameter(ResultKey.OPTIONS));

    private final Criteria criteria;
    /** The scores that have no axis yet. */
    private List<Score> open;
    private final List<Case<Score>> cases = new ArrayList<>();

    private Axes(List<Score> scores, Criteria criteria) {
        this.open = scores;
        this.criteria = criteria;
    }

    /** Sorts scores into cases. Each score is in exactly one. */
    public static List<Case<Score>> cases(List<Score> scores, Criteria criteria) {
        if (scores.stream().anyMatch(score -> !score.run().isEmpty())) {
            return RUNS.cases(scores);
        }
        Axes axes = new Axes(scores, criteria);
        if (criteria.by().isEmpty()) {
            axes.take(parameter(ResultKey.BENCH_VARIANT), Optional.empty(), score -> true);
            axes.take(parameter(ResultKey.VARIANT), Optional.empty(), score -> true);
            axes.take(parameter(ResultKey.OPTIONS), Optional.empty(),
                    axes.isBesideBaselineNodes().negate().and(reads(ResultKey.OPTIONS)));
        } else {
            axes.take(axis(criteria.coordinate(), scores), criteria.reference(), reads(criteria.coordinate()));
        }
        axes.takeBaselines();
        return axes.cases;
    }

    /** The values of a parameter that a case ignores are one program, so they get no verdict. */
    private static Predicate<Score> reads(String param) {
        return score -> !IgnoredSettings.ignores(score.key(), param);
    }

    private static Axis parameter(String name) {
        return Axis.along(List.of(ResultKey.parameter(name)));
    }

    /** Returns the axis that {@code --by} means. A parameter goes before a built-in coordinate of the same name. */
    private static Axis axis(String name, List<Score> scores) {
        List<ResultKey> keys = scores.stream().map(Score::key).filter(key -> key.params().containsKey(name)).toList();
        if (keys.isEmpty()) {
            return BUILT_IN.stream().filter(coordinate -> coordinate.name().equals(name)).findFirst()
                    .map(coordinate -> Axis.along(List.of(coordinate))).orElse(parameter(name));
        }
        Baselines baselines = keys.getFirst().description().baselines();
        return baselines.param().equals(name) ? baselines.axis() : parameter(name);
    }

    /** Makes cases of the open scores of each benchmark that has several variants along an axis. */
    private void take(Axis axis, Optional<String> reference, Predicate<Score> isEligible) {
        List<Score> candidates = openScoresOn(axis).filter(isEligible).toList();
        Map<Coordinates, List<Score>> byBenchmark = Multimaps.asMap(Multimaps.index(candidates,
                score -> axis.caseOf(score).only(ResultKey.CLASS_AND_METHOD)));
        List<Set<String>> valuesOfEach = axis.coordinates().contains(ResultKey.METHOD) ? List.of()
                : byBenchmark.values().stream().map(scores -> values(axis, scores)).distinct().toList();
        Set<Score> taken = new HashSet<>();
        byBenchmark.forEach((benchmark, scores) -> {
            List<String> expected = withMissing(values(axis, scores), valuesOfEach);
            expected.removeIf(value -> isExcluded(benchmark.with(axis.coordinates().getFirst(), value)));
            List<String> variants = Stream.concat(reference.stream(), expected.stream()).distinct().toList();
            if (variants.size() > 1) {
                Axis compared = axis.comparing(variants, one -> reference.orElse(usualReference(axis, one, variants)));
                cases.addAll(compared.cases(scores));
                taken.addAll(scores);
            }
        });
        open = open.stream().filter(score -> !taken.contains(score)).toList();
    }

    /** Returns the open scores that have a value on an axis, and the others of their cases. */
    private Stream<Score> openScoresOn(Axis axis) {
        Set<Coordinates> casesWithValues = open.stream().filter(score -> !axis.valueOf(score).isEmpty())
                .map(axis::caseOf).collect(Collectors.toSet());
        return open.stream().filter(score -> casesWithValues.contains(axis.caseOf(score)));
    }

    private boolean isExcluded(Coordinates coordinates) {
        return criteria.excludes(new ResultKey(coordinates));
    }

    /**
     * Adds the values that a benchmark lacks. For example, {@code c, b} becomes {@code a, c, b, d} if another benchmark
     * has {@code a, b, c, d}. The missing {@code a} goes first, because it is the reference.
     */
    private static List<String> withMissing(Set<String> own, List<Set<String>> valuesOfEach) {
        List<Set<String>> supersets = valuesOfEach.stream().filter(theirs -> theirs.containsAll(own)).toList();
        Set<String> expected = new LinkedHashSet<>();
        for (Set<String> superset : supersets) {
            String theirReference = superset.iterator().next();
            if (!own.contains(theirReference)) {
                expected.add(theirReference);
            }
        }
        expected.addAll(own);
        supersets.forEach(expected::addAll);
        return new ArrayList<>(expected);
    }

    /** The reference is the first variant. Among variants of the node, it may also be {@code now}. */
    private static String usualReference(Axis axis, String variant, List<String> variants) {
        String name = axis.coordinates().getFirst().name();
        boolean isOfTheNode = name.equals(ResultKey.VARIANT) || name.equals(ResultKey.BENCH_VARIANT);
        return variants.get(isOfTheNode ? Variant.referenceOf(variants.indexOf(variant), variants) : 0);
    }

    /**
     * Returns whether baseline nodes ran in the same case as a score. Then the nodes are the axis, and not our node's
     * options. That does not hold if the baselines ran once for each of the options, as they do under plain JMH.
     */
    private Predicate<Score> isBesideBaselineNodes() {
        List<Score> baselines = open.stream().filter(score -> score.key().isBaselineNode()).toList();
        if (baselines.stream().anyMatch(score -> score.key().params().containsKey(ResultKey.OPTIONS))) {
            return score -> false;
        }
        Set<Coordinates> shared = baselines.stream().map(score -> score.coordinates().without(NODE_WITH_OPTIONS))
                .collect(Collectors.toSet());
        return score -> shared.contains(score.coordinates().without(NODE_WITH_OPTIONS));
    }

    /** Makes cases of the product and its baselines, the product first. A score without baselines is alone. */
    private void takeBaselines() {
        ListMultimap<Baselines, Score> scores = Multimaps.index(open, score -> score.key().description().baselines());
        for (Baselines baselines : scores.keySet()) {
            Axis axis = baselines.axis();
            for (Case<Score> one : axis.cases(scores.get(baselines))) {
                cases.add(new Case<>(axis, one.coordinates(), one.measurements().stream()
                        .sorted(Comparator.comparing(score -> !score.key().isProduct())).toList()));
            }
        }
    }

    /** Returns the values of {@code --by} that would find a pair. */
    public static List<String> choices(List<Score> scores) {
        Stream<String> params = scores.stream().flatMap(score -> score.key().params().keySet().stream());
        return Stream.concat(params, BUILT_IN.stream().map(Coordinate::name)).distinct()
                .filter(name -> axis(name, scores).cases(scores).stream()
                        .anyMatch(one -> one.measurements().size() > 1)).toList();
    }

    /**
     * Rejects a gate for benchmarks that disagree on their reference. It would pass in one what it fails in another.
     *
     * @throws OptionRules.InvalidOptionException that asks for the reference
     */
    public static void checkReferences(List<Case<Score>> cases) {
        SetMultimap<Coordinate, String> firsts = HashMultimap.create();
        Set<Axis> seen = Sets.newIdentityHashSet();
        List<Axis> axes = cases.stream().filter(Case::hasVariants).map(Case::axis).filter(seen::add).toList();
        axes.forEach(axis -> firsts.put(axis.coordinates().getFirst(), axis.firstReference()));
        for (Axis axis : axes) {
            Coordinate coordinate = axis.coordinates().getFirst();
            for (String variant : axis.references().keySet()) {
                String by = "--by " + coordinate.name() + "=";
                OptionRules.require(!firsts.containsEntry(coordinate, variant), "the reference is unclear, because "
                        + variant + " comes first in one benchmark, and after " + axis.firstReference()
                        + " in another; name it with " + by + axis.firstReference() + " or " + by + variant);
            }
        }
    }

    /**
     * Rejects a {@code --by} that finds no pair, that has no effect, or whose reference does not exist.
     *
     * @throws OptionRules.InvalidOptionException that names the choices, or the command that compares runs
     */
    public static void check(List<Score> scores, Criteria criteria) {
        if (criteria.by().isEmpty()) {
            return;
        }
        String name = criteria.coordinate();
        List<String> choices = choices(scores);
        OptionRules.require(choices.contains(name) || !isCondition(name, scores),
                "--by " + name + " is not possible, because that is a condition of a run, and not a parameter;"
                + " keep each run in a file of its own, and use: " + Launcher.BENCH.command("compare", "OLD", "NEW"));
        String advice = choices.isEmpty() ? "measure a benchmark with two values of a parameter"
                : "choose from " + String.join(", ", choices);
        OptionRules.require(choices.contains(name),
                "--by " + name + " finds nothing to compare: no two results differ in it alone; " + advice);
        IgnoredSettings.requireEffect(
                scores.stream().map(Score::key).filter(key -> key.params().containsKey(name)).toList(), name);
        Set<String> values = values(axis(name, scores), scores);
        criteria.reference().ifPresent(reference -> OptionRules.require(values.contains(reference), "--by " + name
                + " has no value '" + reference + "'; choose from "
                + ShortList.of(values.stream().filter(value -> !value.isEmpty()).toList())));
    }

    /** The labels of a joined file show its conditions like parameters, as in {@code jdkVersion=17}. */
    private static boolean isCondition(String name, List<Score> scores) {
        return scores.stream().anyMatch(score -> score.conditions().all().containsKey(name))
                && scores.stream().noneMatch(score -> score.key().params().containsKey(name));
    }

    private static Set<String> values(Axis axis, List<Score> scores) {
        return scores.stream().map(axis::valueOf).collect(ImmutableSet.toImmutableSet());
    }
}
