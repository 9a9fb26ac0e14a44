package gcounter.bench.results;

import gcounter.bench.catalog.Catalog;
import gcounter.bench.catalog.Question;
import gcounter.bench.experiment.Answer;
import gcounter.bench.experiment.Difference;
import gcounter.bench.experiment.Phase;
import gcounter.bench.experiment.Quantity;
import gcounter.bench.experiment.Variant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scores that are compared with each other, because they differ in one parameter only: the variant, the node's
 * options, or the implementation. Immutable.
 *
 * @param param  the parameter in which they differ; empty when nothing is to be compared
 * @param scores one or more
 */
public record ScoreGroup(String param, List<Score> scores) {
    /** The parameter with the name of a variant of the node, such as another revision. */
    public static final String VARIANT = "variant";

    /** The parameters that select a variant of the node. */
    private static final List<String> CHANGES = List.of(VARIANT, "options");

    /** Sorts a run's scores into comparisons, in their order. */
    public static List<ScoreGroup> of(List<Score> scores) {
        String variants = variantsOf(scores);
        Map<Object, List<Score>> comparisons = new LinkedHashMap<>();
        Map<Object, String> params = new LinkedHashMap<>();
        for (Score score : scores) {
            String param = variants.isEmpty() ? Catalog.baselinesOf(score).param() : variants;
            Map<String, String> others = new TreeMap<>(score.params());
            others.remove(param);
            Object key = List.of(score.name(), score.mode(), others);
            comparisons.computeIfAbsent(key, unseen -> new ArrayList<>()).add(score);
            params.put(key, param);
        }
        List<ScoreGroup> all = new ArrayList<>();
        comparisons.forEach((key, group) -> {
            // The sort is stable: the first variant stays the first.
            group.sort(Comparator.comparing(score -> !isOurs(score) || !variants.isEmpty()));
            all.add(new ScoreGroup(params.get(key), List.copyOf(group)));
        });
        return all;
    }

    /** The parameter in which the run has several variants of the node; else empty. */
    public static String variantsOf(List<Score> scores) {
        return CHANGES.stream().filter(param -> differ(scores, param)).findFirst().orElse("");
    }

    /** Whether some benchmark ran with several values. One without the parameter is not a variant of anything. */
    private static boolean differ(List<Score> scores, String param) {
        return scores.stream().collect(Collectors.groupingBy(Score::name, Collectors.mapping(
                score -> score.param(param), Collectors.toSet()))).values().stream()
                .anyMatch(values -> values.size() > 1);
    }

    private static boolean isOurs(Score score) {
        Question.Baselines baselines = Catalog.baselinesOf(score);
        return score.param(baselines.param()).equals(baselines.ours());
    }

    public Score first() {
        return scores.get(0);
    }

    /** Returns the score that another is compared with, which differs from it in one thing only. */
    public Score reference(Score score) {
        return scores.get(Variant.referenceOf(scores.indexOf(score),
                scores.stream().map(each -> each.param(VARIANT)).toList()));
    }

    /** Returns whether it compares variants of our node, and not our node with baselines. */
    public boolean hasVariants() {
        return !variantsOf(scores).isEmpty();
    }

    /**
     * The figure in which scores are compared first. For variants of a node this is its CPU time, where it is
     * known, because the driver takes part in the throughput.
     *
     * @param measured one of the scores, with its results
     */
    public String decisive(Score measured) {
        return variantsOf(scores).isEmpty() || measured.values(Score.NODE_CPU) == null ? measured.decisive()
                : Score.NODE_CPU;
    }

    /**
     * Compares two of the scores, given with their results.
     *
     * @param isOneOfSeveral whether the run has other comparisons, so that each sentence has to name its benchmark
     */
    public Answer answer(Score variant, Score reference, boolean isOneOfSeveral) {
        String figure = decisive(variant);
        Quantity cpuTime = variant.quantity(Score.NODE_CPU);
        Difference warm = variant.against(reference, Score.NODE_CPU, cpuTime, Phase.WARM);
        Difference cold = variant.against(reference, Score.COLD_CPU, cpuTime, Phase.COLD);
        Difference decisive = figure.equals(Score.NODE_CPU) ? warm
                : variant.against(reference, figure, variant.quantity(figure), Phase.UNNAMED);
        // The profile of a cold node includes its start.
        Difference profiled = warm.isMeasured() ? warm : variant.against(reference, "started", cpuTime, Phase.COLD);
        return new Answer(isOneOfSeveral ? first().keyWithout(param) + ": " : "", name(variant), name(reference),
                decisive, cold, profiled);
    }

    /** Returns the value that sets a score apart from the others. */
    public String name(Score score) {
        return score.param(param).isEmpty() ? "(none)" : score.param(param);
    }

    /** Whether one of the headlines is about these scores. */
    public boolean isHeadline() {
        return hasVariants() || headlines() > 0;
    }

    /** How many questions have a headline about these scores. */
    public long headlines() {
        return headlineQuestions().count();
    }

    /**
     * The figures that the comparison has to decide: those of all its headlines, or the decisive one.
     *
     * @param measured one of the scores, with its results
     */
    public List<String> figures(Score measured) {
        List<String> asked = headlineQuestions().map(question -> question.figures().get(0))
                .filter(figure -> measured.values(figure) != null).distinct().toList();
        return asked.isEmpty() || hasVariants() ? List.of(decisive(measured)) : asked;
    }

    private Stream<Question> headlineQuestions() {
        return Catalog.all().stream().filter(question -> question.asks(first()) && question.isHeadline(first()));
    }
}
