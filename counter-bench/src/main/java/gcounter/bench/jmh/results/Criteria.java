package gcounter.bench.jmh.results;

import gcounter.services.flags.OptionRules;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The user's choice of what is compared, and of what fails. Immutable.
 *
 * @param by        the parameter whose values are compared with the first; empty for the usual ones
 * @param threshold the largest acceptable slowdown, in percent
 * @param failOn    further figures that must not get worse: {@link #ALLOCATION}, {@link #PARTS}, or their names
 */
public record Criteria(String by, OptionalDouble threshold, List<String> failOn) {
    public static final Criteria USUAL = new Criteria("", OptionalDouble.empty(), List.of());
    public static final String ALLOCATION = "alloc";
    public static final String PARTS = "parts";

    /** Returns whether there is a threshold, so that the verdict is wanted as an exit status. */
    public boolean isGate() {
        return threshold.isPresent();
    }

    /** Returns whether {@link #failOn} selects a figure. */
    public boolean failsOn(Score score, String figure) {
        return failOn.stream().anyMatch(word -> selects(word, score, figure));
    }

    /** Returns the words of {@link #failOn} that select no figure that is compared in these scores. */
    List<String> unmatchedIn(List<Score> scores) {
        return failOn.stream().filter(word -> scores.stream()
                .noneMatch(score -> score.compared().stream().anyMatch(figure -> selects(word, score, figure))))
                .toList();
    }

    private static boolean selects(String word, Score score, String figure) {
        return switch (word) {
            case ALLOCATION -> figure.equals(Score.ALLOCATION);
            case PARTS -> score.parts().contains(figure);
            default -> figure.equals(word);
        };
    }

    /**
     * Rejects a parameter that is the same in all results.
     *
     * @throws OptionRules.InvalidOptionException that names the parameters that vary
     */
    public void requireVariantsIn(List<Score> scores) {
        if (by.isEmpty() || varies(by, scores)) {
            return;
        }
        List<String> varying = scores.stream().flatMap(score -> score.key().params().keySet().stream()).distinct()
                .filter(param -> varies(param, scores)).toList();
        OptionRules.require(false, "--by " + by + " finds nothing to compare: no benchmark has two values of it; "
                + (varying.isEmpty() ? "no parameter has" : "choose from " + String.join(", ", varying)));
    }

    private static boolean varies(String param, List<Score> scores) {
        return ScoreGroup.of(scores, param).stream()
                .anyMatch(group -> group.hasVariants() && group.param().equals(param));
    }
}
