package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.measurement.Figure;
import gcounter.lab.program.Conditions;
import gcounter.lab.stats.ForkValues;
import gcounter.services.json.Json;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/**
 * One entry of JMH's JSON. Immutable.
 *
 * @param measuredMode our own field: the mode in which JMH ran, if the primary score was replaced
 * @param forks        how many were planned. After an exception, JMH writes the data of the earlier forks
 * @param rounds       our own field: the n-th forks of entries with the same value shared a round
 */
record JmhEntry(String benchmark, String mode, String measuredMode, int threads, Map<String, String> params,
        int forks, String rounds, JmhMetric primaryMetric, Map<String, JmhMetric> secondaryMetrics) {
    JmhEntry {
        params = Objects.requireNonNullElse(params, Map.of());
        rounds = Objects.requireNonNullElse(rounds, "");
        secondaryMetrics = Objects.requireNonNullElse(secondaryMetrics, Map.of());
    }

    /** @throws IllegalArgumentException if a required field is missing */
    static JmhEntry parse(JsonNode json) {
        JmhEntry entry = Json.MAPPER.treeToValue(json, JmhEntry.class);
        if (entry == null || entry.benchmark == null || entry.mode == null || entry.primaryMetric == null) {
            throw new IllegalArgumentException("lacks its benchmark, mode or primaryMetric");
        }
        return entry;
    }

    static Score read(JsonNode json) {
        JmhEntry entry = parse(json);
        ResultKey key = entry.key();
        JmhMetric primary = entry.primaryMetric;
        Map<String, Figure> figures = new JmhFigures(entry).all();
        figures.replaceAll((name, figure) -> figure.with(entry.inRounds(figure.forks())));
        Conditions conditions = JmhConditions.of(json, key, primary.iterations());
        boolean isMeantToBeCold = key.isSingleShot();
        boolean isWarmingUp = !isMeantToBeCold && primary.isWarmingUp();
        return new Score(key, conditions, figures, "", isWarmingUp, primary.failedForks(entry.forks));
    }

    ResultKey key() {
        return new ResultKey(benchmark, Objects.requireNonNullElse(measuredMode, mode), threads, params);
    }

    private ForkValues inRounds(ForkValues values) {
        return rounds.isEmpty() ? values.withoutRounds() : values.inRoundsOf(rounds);
    }
}
