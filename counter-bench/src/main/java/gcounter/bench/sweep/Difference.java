package gcounter.bench.sweep;

import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.bench.experiment.Ratio;
import gcounter.bench.experiment.StoppingRule;
import gcounter.bench.experiment.Verdict;
import gcounter.maelstrom.plot.Numbers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a setup does differently from the first setup of a sweep, at one rate. Results are compared within each round,
 * because the machine's speed changes between rounds. Immutable.
 *
 * @param first  the first setup's label
 * @param ratios of its figures to the first setup's
 * @param keptUp whether both began the operations that were due, in each round
 */
record Difference(@JsonProperty("series") String label, String first, double rate, Map<Measure, Ratio> ratios,
                  @JsonProperty("kept-up") boolean keptUp) {
    private static final double TEN = 10;

    /** All differences of a sweep. */
    static List<Difference> of(Grid grid, Map<Point, Outcome> outcomes) {
        List<Difference> differences = new ArrayList<>();
        if (grid.isSearch()) {
            return differences;
        }
        Map<Setup, Map<Double, Map<Integer, Outcome>>> sorted = new HashMap<>();
        outcomes.forEach((point, outcome) -> sorted.computeIfAbsent(point.setup(), setup -> new TreeMap<>())
                .computeIfAbsent(point.rate(), rate -> new TreeMap<>()).put(point.repetition(), outcome));
        Setup first = grid.setups().get(0);
        for (double rate : grid.rates()) {
            for (Setup setup : grid.setups().subList(1, grid.setups().size())) {
                Map<Integer, Outcome> ones = sorted.getOrDefault(first, Map.of()).getOrDefault(rate, Map.of());
                Map<Integer, Outcome> others = sorted.getOrDefault(setup, Map.of()).getOrDefault(rate, Map.of());
                List<Integer> rounds = ones.keySet().stream().filter(others::containsKey).toList();
                if (!rounds.isEmpty()) {
                    differences.add(of(setup.label(grid.setups()), first.label(grid.setups()), rate,
                            rounds.stream().map(ones::get).toList(), rounds.stream().map(others::get).toList()));
                }
            }
        }
        return differences;
    }

    private static Difference of(String label, String first, double rate, List<Outcome> ones, List<Outcome> others) {
        Map<Measure, Ratio> ratios = new EnumMap<>(Measure.class);
        for (Measure measure : Measure.values()) {
            ratios.put(measure, Ratio.of(ones.stream().map(measure::of).toList(),
                    others.stream().map(measure::of).toList()));
        }
        return new Difference(label, first, rate, ratios,
                Stream.of(ones, others).flatMap(Collection::stream).allMatch(Outcome::keptUp));
    }

    /**
     * The figure that answers the question. At a rate that both carry, they differ in what it costs them; beyond
     * that, in how much they carry.
     */
    Measure decisive() {
        return !keptUp ? Measure.THROUGHPUT : ratios.get(Measure.CPU).rounds() > 0 ? Measure.CPU : Measure.P50;
    }

    /** The result in a sentence. */
    String sentence(StoppingRule rule) {
        Measure measure = decisive();
        return Verdict.of(ratios.get(measure)).sentence(label, first, measure.quantity(), rule);
    }

    /** A row of the table. */
    List<String> row() {
        List<String> row = new ArrayList<>(List.of(label, Numbers.format(rate),
                Integer.toString(ratios.get(Measure.THROUGHPUT).rounds())));
        ratios.values().forEach(ratio -> row.add(text(ratio)));
        return row;
    }

    /** The table's head. */
    static List<String> head(String first) {
        List<String> head = new ArrayList<>(List.of("times " + first, "#at /s", "#rounds"));
        Stream.of(Measure.values()).forEach(measure -> head.add("#" + measure.heading()));
        return head;
    }

    private static String text(Ratio ratio) {
        if (ratio.rounds() == 0) {
            return "–";
        }
        // An interval that is wider than a factor of ten says nothing but that the value means nothing yet.
        boolean known = ratio.low() * TEN > ratio.high();
        return number(ratio.value())
                + (known ? " (" + number(ratio.low()) + " – " + number(ratio.high()) + ")" : " (?)");
    }

    private static String number(double ratio) {
        return String.format(Locale.ROOT, ratio < TEN ? "%.2f" : "%.0f", ratio);
    }
}
