package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.document.text.Numbers;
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

    /**
     * Checks that the primary score agrees with the raw data, because reports show the one and verdicts use the other.
     * JMH's score is a mean. In our own files it may also be a median, or stand for another figure.
     *
     * @throws IllegalArgumentException if it does not
     */
    void checkScore() {
        ResultKey key = key();
        boolean isOurBenchmark = !key.description().isForeign();
        if (isOurBenchmark && key.isSampled()) {
            return;
        }
        boolean mayBeMedian = isOurBenchmark || !rounds.isEmpty();
        if (!(mayBeMedian ? primaryMetric.isWithinItsData() : primaryMetric.isMeanOfItsData())) {
            throw new IllegalArgumentException("has the score " + Numbers.format(primaryMetric.score()) + " for "
                    + benchmark + ", but its raw data have the mean " + Numbers.format(primaryMetric.means().mean())
                    + ". Verdicts use the raw data, so edit both or neither");
        }
    }

    static Score read(JsonNode json) {
        return parse(json).score(json);
    }

    /** @param json this entry, whose other fields are its conditions */
    Score score(JsonNode json) {
        ResultKey key = key();
        Map<String, Figure> figures = new JmhFigures(this).all();
        figures.replaceAll((name, figure) -> figure.with(inRounds(figure.forks())));
        Conditions conditions = JmhConditions.of(json, key, primaryMetric.iterations());
        boolean isMeantToBeCold = key.isSingleShot();
        boolean isWarmingUp = !isMeantToBeCold && primaryMetric.isWarmingUp();
        return new Score(key, conditions, figures, "", isWarmingUp, primaryMetric.failedForks(forks));
    }

    ResultKey key() {
        return new ResultKey(benchmark, Objects.requireNonNullElse(measuredMode, mode), threads, params);
    }

    private ForkValues inRounds(ForkValues values) {
        return rounds.isEmpty() ? values.withoutRounds() : values.inRoundsOf(rounds);
    }
}
