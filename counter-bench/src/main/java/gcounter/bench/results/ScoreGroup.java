package gcounter.bench.results;

import gcounter.bench.catalog.AuxCounter;
import gcounter.bench.catalog.ResultKey;
import gcounter.bench.experiment.Answer;
import gcounter.bench.experiment.Comparison;
import gcounter.bench.experiment.Phase;
import gcounter.bench.experiment.Quantity;
import gcounter.bench.experiment.Variant;
import gcounter.bench.stats.ForkValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The scores that are compared with each other, because their keys differ in one parameter only: the variant, the
 * node's options, or the implementation. Immutable.
 *
 * @param param  the parameter in which they differ; empty when nothing is to be compared
 * @param scores one or more; the first variant or the product comes first
 */
public record ScoreGroup(String param, List<Score> scores) {
    /** The parameter with the name of a variant of the node, such as another revision. */
    public static final String VARIANT = "variant";
    /** The parameters that select a variant of the node. */
    private static final List<String> CHANGES = List.of(VARIANT, "options");

    /** Sorts a run's scores into groups, in their order. */
    public static List<ScoreGroup> of(List<Score> scores) {
        List<ScoreGroup> groups = new ArrayList<>();
        Set<ResultKey> taken = new HashSet<>();
        for (String change : CHANGES) {
            List<Score> open = scores.stream().filter(score -> !taken.contains(score.key())).toList();
            for (List<Score> variants : partition(open, score -> score.key().without(change))) {
                if (countKeys(variants) > 1) {
                    groups.addAll(separateRuns(change, variants));
                    variants.forEach(score -> taken.add(score.key()));
                }
            }
        }
        List<Score> rest = scores.stream().filter(score -> !taken.contains(score.key())).toList();
        for (List<Score> rivals : partition(rest, score -> score.key().without(baselineParam(score)))) {
            List<Score> productFirst = rivals.stream()
                    .sorted(Comparator.comparing(score -> !score.key().isProduct())).toList();
            groups.addAll(separateRuns(baselineParam(rivals.get(0)), productFirst));
        }
        return groups;
    }

    private static String baselineParam(Score score) {
        return score.key().description().baselines().param();
    }

    /** A key occurs twice in a file that was joined from runs under different conditions. Each gets its own group. */
    private static List<ScoreGroup> separateRuns(String param, List<Score> scores) {
        if (countKeys(scores) == scores.size()) {
            return List.of(new ScoreGroup(param, scores));
        }
        return partition(scores, Score::conditions).stream().map(run -> new ScoreGroup(param, run)).toList();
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
        return first().key().without(param);
    }

    /** Returns the score that another is compared with, which differs from it in one thing only. */
    public Score reference(Score score) {
        List<String> names = scores.stream().map(this::name).toList();
        return scores.get(Variant.referenceOf(names.indexOf(name(score)), names));
    }

    /** Returns whether it compares variants of our node, and not our node with baselines. */
    public boolean hasVariants() {
        return CHANGES.contains(param) && scores.size() > 1;
    }

    /** Returns the value that sets a score apart from the others. */
    public String name(Score score) {
        return score.param(param).isEmpty() ? "(none)" : score.param(param);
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
