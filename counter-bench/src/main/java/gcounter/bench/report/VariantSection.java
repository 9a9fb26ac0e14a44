package gcounter.bench.report;

import gcounter.bench.experiment.Quantity;
import gcounter.maelstrom.plot.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What an experiment says: each variant against the first, in everything that was measured, and in sentences. */
final class VariantSection {
    private static final Quantity MEDIAN =
            new Quantity("median latency", "has", "more median latency", "less median latency", false);
    private static final Quantity TAIL =
            new Quantity("99th percentile", "has", "a higher 99th percentile", "a lower 99th percentile", false);
    private static final Quantity CPU_TIME =
            new Quantity("CPU time per request", "takes", "more CPU time per request", "less CPU time per request",
                    false);
    private static final Quantity TIME = new Quantity("time per operation", "takes", "more time", "less time", false);

    private final String param;
    private final List<String> sentences = new ArrayList<>();
    private final List<List<String>> rows = new ArrayList<>();

    /** @param scores those of a run with variants */
    VariantSection(List<Score> scores) {
        this.param = Contest.variantsOf(scores);
        Contest.of(scores).forEach(this::compare);
    }

    private void compare(Contest contest) {
        Score first = contest.first();
        for (Score other : contest.contenders().subList(1, contest.contenders().size())) {
            quantities(first).forEach((figure, quantity) -> {
                if (other.estimate(figure) != null) {
                    Duel duel = new Duel(name(other), other.estimate(figure), name(first), first.estimate(figure),
                            quantity);
                    rows.add(List.of(first.keyWithout(param), name(other), quantity.name(),
                            first.estimate(figure).toString(), other.estimate(figure).toString(), duel.toString()));
                    if (figure.equals(contest.decisive(first))) {
                        sentences.add(first.keyWithout(param) + ": " + duel.sentence());
                    }
                }
            });
        }
    }

    private String name(Score score) {
        String name = score.param(param);
        return name.isEmpty() ? "(none)" : name;
    }

    private static Map<String, Quantity> quantities(Score score) {
        Map<String, Quantity> quantities = new LinkedHashMap<>();
        quantities.put(Score.MEAN, score.isRate() ? Quantity.SPEED : TIME);
        quantities.put("p50", MEDIAN);
        quantities.put("p99", TAIL);
        quantities.put(Score.CPU, CPU_TIME);
        quantities.put(Score.NODE_CPU, CPU_TIME);
        quantities.keySet().removeIf(figure -> score.estimate(figure) == null
                || figure.equals(Score.MEAN) && !score.figure().equals(Score.MEAN));
        return quantities;
    }

    List<String> sentences() {
        return sentences;
    }

    String table() {
        return TextTable.of(List.of("benchmark", param, "in", "#the first", "#this", "#this against the first"), rows);
    }
}
