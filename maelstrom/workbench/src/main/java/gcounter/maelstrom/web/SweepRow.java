package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The cells of a sweep in the list. Immutable.
 *
 * @param grid    its {@code grid.json}
 * @param results its {@code sweep.json}; a missing node until its first test has ended
 * @param done    the number of its finished tests
 */
record SweepRow(JsonNode grid, JsonNode results, long done) {
    /** Returns the progress, the worst verdict of a test, and the result. */
    List<Object> cells() {
        boolean isPartial = results.path("partial").booleanValue(false);
        return List.of(progress(), verdict(), (isPartial ? "Partial. " : "") + result());
    }

    /** A search and a budget leave the number of tests open. */
    private String progress() {
        long planned = grid.path("repetitions").longValue(0) * grid.path("series").size() * grid.path("rates").size();
        boolean isOpen = grid.has("find-knee") || grid.has("budget") || done > planned || planned == 0;
        return done + (isOpen ? "" : " of " + planned) + " done";
    }

    private Html verdict() {
        Optional<Verdict> worst = results.path("curves").valueStream().map(SweepRow::verdict).reduce(Verdict::and);
        return worst.map(Entry.State::of)
                .map(state -> Html.of("<span class=\"state %s\">%s</span>", state.css(), state.label()))
                .orElse(Html.NONE);
    }

    private static Verdict verdict(JsonNode curve) {
        return curve.path("steps").valueStream().map(step -> Verdict.ofLabel(step.path("valid").asString("")))
                .reduce(Verdict.VALID, Verdict::and);
    }

    private String result() {
        String answers = results.path("answers").valueStream()
                .map(answer -> answer.asString("").replaceFirst("\\. .*", ".")).collect(Collectors.joining("; "));
        return !answers.isEmpty() ? answers : results.path("curves").valueStream()
                .map(curve -> curve.path("series").asString("") + ": " + knee(curve)).collect(Collectors.joining("; "));
    }

    /** Up to 1.14.0, the results do not say whether the true knee may be higher. */
    private static String knee(JsonNode curve) {
        JsonNode knee = curve.path("knee");
        if (curve.path("says").isString()) {
            return curve.path("says").asString("");
        }
        if (!knee.isNumber()) {
            return verdict(curve) == Verdict.VALID ? "no knee" : verdict(curve).remark();
        }
        List<JsonNode> fromKnee = curve.path("steps").valueStream()
                .dropWhile(step -> !step.path("rate").equals(knee)).toList();
        double achieved = fromKnee.isEmpty() ? Double.NaN : fromKnee.getFirst().path("achieved").asDouble(Double.NaN);
        boolean isLowerBound = curve.path("knee-is-lower-bound").asBoolean(fromKnee.size() == 1);
        return Numbers.format(achieved) + "/s" + (isLowerBound ? " at least" : "");
    }
}
