package gcounter.bench.sweep;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.maelstrom.plot.Numbers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A series: one setup at all rates that were tried.
 *
 * @param steps in rising order of their rates
 * @param knee  the place of the knee among them, or {@link Knee#NONE}
 * @param says  what a search has found, in a sentence without its subject; null where there was none
 */
record Curve(@JsonProperty("series") String label, List<Step> steps, @JsonIgnore int knee,
             @JsonInclude(JsonInclude.Include.NON_NULL) String says) {
    /** The curves of a grid, as far as there are outcomes. */
    static List<Curve> of(Grid grid, Map<Point, Outcome> outcomes) {
        Map<String, Map<Double, List<Outcome>>> sorted = new LinkedHashMap<>();
        grid.setups().forEach(setup -> sorted.put(setup.label(grid.setups()), new TreeMap<>()));
        outcomes.forEach((point, outcome) -> sorted.get(point.label())
                .computeIfAbsent(point.rate(), rate -> new ArrayList<>()).add(outcome));
        sorted.values().removeIf(Map::isEmpty);
        List<Curve> curves = new ArrayList<>();
        sorted.forEach((label, byRate) -> {
            List<Step> steps = new ArrayList<>();
            byRate.forEach((rate, repetitions) -> steps.add(Step.of(rate, repetitions)));
            int knee = grid.isSearch() ? Knee.of(steps, grid.mostP99()) : Knee.of(steps);
            curves.add(new Curve(label, steps, knee,
                    grid.isSearch() ? Knee.sentence(steps, knee, grid.mostP99()) : null));
        });
        return curves;
    }

    /** The step at the knee; null when there is none. */
    Step kneeStep() {
        return knee == Knee.NONE ? null : steps.get(knee);
    }

    /** The knee's rate for people. Where the last rate is the knee, the true one may be higher. */
    String kneeText() {
        Step step = kneeStep();
        return step == null ? "less than " + Numbers.format(steps.get(0).rate())
                : (knee == steps.size() - 1 ? "at least " : "") + Numbers.format(step.achieved());
    }

    /** For programs, its rate alone. */
    @JsonProperty("knee")
    Double kneeRate() {
        return knee == Knee.NONE ? null : steps.get(knee).rate();
    }
}
