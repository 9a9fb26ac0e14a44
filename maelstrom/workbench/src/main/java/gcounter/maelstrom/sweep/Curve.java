package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.lab.document.text.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of one series at all tested rates, with its knee. Immutable.
 *
 * @param steps        in rising order of their rates
 * @param knee         the index of the knee among them, or {@link Knee#NONE}
 * @param isLowerBound whether the nodes may carry more: no higher rate was tried, or they were not its limit
 * @param says         the result of a search, as a sentence without its subject; null without a search
 */
record Curve(@JsonProperty("series") String label, List<RateStep> steps, @JsonIgnore int knee,
             @JsonProperty("knee-is-lower-bound") boolean isLowerBound,
             @JsonInclude(JsonInclude.Include.NON_NULL) String says) {
    /** Returns a curve for each series that has a finished test. */
    static List<Curve> of(Grid grid, Map<Point, TestFigures> tests) {
        Map<String, Map<Double, List<TestFigures>>> sorted = new LinkedHashMap<>();
        grid.series().forEach(series -> sorted.put(series.label(grid.series()), new TreeMap<>()));
        tests.forEach((point, figures) -> sorted.get(point.label())
                .computeIfAbsent(point.rate(), rate -> new ArrayList<>()).add(figures));
        sorted.values().removeIf(Map::isEmpty);
        List<Curve> curves = new ArrayList<>();
        sorted.forEach((label, byRate) -> {
            List<RateStep> steps = new ArrayList<>();
            byRate.forEach((rate, repetitions) -> steps.add(new RateStep(rate, repetitions)));
            int knee = grid.isSearch() ? Knee.of(steps, grid.mostP99()) : Knee.of(steps);
            String says = grid.isSearch() ? new KneeInterval(steps, grid.mostP99()).sentence() : null;
            // Jepsen's Maelstrom does not show whether it was the limit itself.
            boolean isLowerBound = grid.isUnderJepsen() || knee == steps.size() - 1
                    || Knee.outsideLimit(steps.get(knee + 1).tests()).isPresent();
            curves.add(new Curve(label, steps, knee, isLowerBound, says));
        });
        return curves;
    }

    /** The step at the knee; null when there is none. */
    RateStep kneeStep() {
        return knee == Knee.NONE ? null : steps.get(knee);
    }

    /** Formats the knee's rate. */
    String kneeText() {
        RateStep step = kneeStep();
        if (step == null) {
            return "less than " + Numbers.format(steps.getFirst().rate());
        }
        return (isLowerBound ? "at least " : "") + Numbers.format(step.achieved());
    }

    @JsonProperty("knee")
    Double kneeRate() {
        return knee == Knee.NONE ? null : steps.get(knee).rate();
    }
}
