package gcounter.bench.jmh.results;

import gcounter.bench.jmh.catalog.AuxCounter;
import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.lab.comparison.Answer;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Phase;
import gcounter.lab.comparison.Quantity;
import gcounter.lab.experiment.Variant;
import gcounter.lab.stats.ForkValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The scores that are compared with each other, because their keys differ in one parameter only: the variant, the
 * node's options, the implementation, or the parameter of {@code --by}. Immutable.
 *
 * @param param       the parameter in which they differ; empty when nothing is to be compared
 * @param scores      one or more; the first variant or the product comes first
 * @param hasVariants whether it compares variants with a reference, and not our node with its baselines
 */
public record ScoreGroup(String param, List<Score> scores, boolean hasVariants) {
    /** The parameter with the name of a variant of the node, such as another revision. */
    public static final String VARIANT = "variant";

    /** A value that can stand in a sentence without the name of its parameter. */
    private static final Pattern WORD = Pattern.compile("(?!true$|false$)\\p{L}.*");

    /** Sorts a run's scores into groups, in their order. */
    public static List<ScoreGroup> of(List<Score> scores) {
        return of(scores, "");
    }

    /** @param by a parameter whose values are variants, before all others; may be empty */
    public static List<ScoreGroup> of(List<Score> scores, String by) {
        List<ScoreGroup> groups = new ArrayList<>();
        List<Score> open = new ArrayList<>(scores);
        if (!by.isEmpty()) {
            groups.addAll(takeVariants(open, by, key -> true));
        }
        groups.addAll(takeVariants(open, VARIANT, key -> true));
        Set<ResultKey> withBaselines = withBaselineNodes(open);
        groups.addAll(takeVariants(open, ResultKey.OPTIONS,
                key -> !withBaselines.contains(key.apartFrom(ResultKey.NODE))));
        for (List<Score> rivals : partition(open, score -> score.key().apartFrom(baselineParam(score)))) {
            List<Score> productFirst = rivals.stream()
                    .sorted(Comparator.comparing(score -> !score.key().isProduct())).toList();
            groups.addAll(separateRuns(baselineParam(rivals.get(0)), productFirst, false));
        }
        return groups;
    }

    /** Removes the scores that differ from another in a parameter, and returns their groups. */
    private static List<ScoreGroup> takeVariants(List<Score> open, String param, Predicate<ResultKey> isEligible) {
        List<ScoreGroup> groups = new ArrayList<>();
        Set<ResultKey> taken = new HashSet<>();
        for (List<Score> variants : partition(open, score -> score.key().apartFrom(param))) {
            if (countKeys(variants) > 1 && isEligible.test(variants.get(0).key())) {
                groups.addAll(separateRuns(param, variants, true));
                variants.forEach(score -> taken.add(score.key()));
            }
        }
        open.removeIf(score -> taken.contains(score.key()));
        return groups;
    }

    /**
     * Returns the cases in which baseline nodes ran. There, our node with other options is one more baseline. Older
     * releases ran the baselines once for each of the options, and never in the same rounds as our node.
     */
    private static Set<ResultKey> withBaselineNodes(List<Score> scores) {
        List<ResultKey> baselines = scores.stream().map(Score::key).filter(ResultKey::isBaselineNode).toList();
        if (baselines.stream().anyMatch(key -> key.params().containsKey(ResultKey.OPTIONS))) {
            return Set.of();
        }
        return baselines.stream().map(key -> key.apartFrom(ResultKey.NODE)).collect(Collectors.toSet());
    }

    private static String baselineParam(Score score) {
        return score.key().description().baselines().param();
    }

    /** A key occurs twice in a file that was joined from runs under different conditions. Each gets its own group. */
    private static List<ScoreGroup> separateRuns(String param, List<Score> scores, boolean areVariants) {
        if (countKeys(scores) == scores.size()) {
            return List.of(new ScoreGroup(param, scores, areVariants));
        }
        return partition(scores, Score::conditions).stream()
                .map(run -> new ScoreGroup(param, run, areVariants && run.size() > 1)).toList();
    }

    private static long countKeys(List<Score> scores) {
        return scores.stream().map(Score::key).distinct().count();
    }

    private static <K> Collection<List<Score>> partition(List<Score> scores, Function<Score, K> by) {
        return scores.stream().collect(Collectors.groupingBy(by, LinkedHashMap::new, Collectors.toList())).values();
    }

    public Score first() {
        return scores.get(0);
    }

    /** Returns the scores that have a reference. */
    public List<Score> others() {
        return scores.subList(1, scores.size());
    }

    /** Returns the part of the key that all scores share. */
    public ResultKey key() {
        return first().key().apartFrom(param);
    }

    /** Returns the score that another is compared with, which differs from it in one thing only. */
    public Score reference(Score score) {
        if (!param.equals(VARIANT)) {
            return first();
        }
        List<String> names = scores.stream().map(this::name).toList();
        return scores.get(Variant.referenceOf(names.indexOf(name(score)), names));
    }

    /** Returns the words that set a score apart from the others. */
    public String name(Score score) {
        String value = score.key().nameAlong(param);
        if (value.isEmpty()) {
            return "(none)";
        }
        boolean speaksForItself = param.equals(VARIANT) || param.equals(ResultKey.OPTIONS)
                || WORD.matcher(value).matches();
        return speaksForItself ? value : param + "=" + value;
    }

    /** Compares a figure of two scores, in the reference's unit. */
    public Comparison compare(Score variant, Score reference, String figure) {
        return compare(variant, reference, figure, variant.quantity(figure), Phase.UNNAMED);
    }

    private Comparison compare(Score variant, Score reference, String figure, Quantity quantity, Phase phase) {
        ForkValues converted = variant.valuesIn(figure, reference.figure(figure).unit());
        return new Comparison(quantity, phase, new Comparison.Side(name(variant), converted),
                new Comparison.Side(name(reference), reference.values(figure)));
    }

    /** @param context the words before each sentence */
    Answer answer(Score variant, String context) {
        Score reference = reference(variant);
        Comparison warm = cpuTime(variant, AuxCounter.NODE_CPU, Phase.WARM);
        Comparison cold = cpuTime(variant, AuxCounter.COLD_CPU, Phase.COLD);
        String figure = variant.decisive();
        Comparison decisive = figure.equals(AuxCounter.NODE_CPU) ? warm : compare(variant, reference, figure);
        // The profile of a cold node includes its start.
        Comparison profiled = warm.isMeasured() ? warm : cpuTime(variant, AuxCounter.STARTED, Phase.COLD);
        return new Answer(context, decisive, cold, profiled);
    }

    /** A foreign benchmark may have a counter of the same name, with another meaning. */
    private Comparison cpuTime(Score variant, String counter, Phase phase) {
        boolean isOurs = variant.key().description().counter(counter).isPresent();
        Score measured = isOurs ? variant : Score.unmeasured(variant.key());
        return compare(measured, reference(variant), counter, variant.quantity(AuxCounter.NODE_CPU), phase);
    }

    /** Returns a sentence for each condition in which a score differs from its reference. */
    public List<String> differentConditions() {
        List<String> sentences = new ArrayList<>();
        for (Score score : others()) {
            Score reference = reference(score);
            for (String condition : score.conditions().differences(reference.conditions())) {
                sentences.add("Different " + condition + ": " + reference.conditions().get(condition) + " for "
                        + name(reference) + ", " + score.conditions().get(condition) + " for " + name(score) + ".");
            }
        }
        return sentences;
    }
}
