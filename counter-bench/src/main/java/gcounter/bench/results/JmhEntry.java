package gcounter.bench.results;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.catalog.AuxCounter;
import gcounter.bench.stats.ForkValues;
import gcounter.bench.stats.ForkValues.Fork;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.MultisetStatistics;

/** One entry of JMH's JSON: the iterations of a benchmark with one set of parameters. Immutable. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record JmhEntry(String benchmark, String mode, String measuredMode, int threads, Map<String, String> params,
        Metric primaryMetric, Map<String, Metric> secondaryMetrics) {
    /** A fork with at least so many iterations counts with their median, because a few are usually disturbed. */
    private static final int MANY = 10;
    private static final double MEDIAN = 50;
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * One figure, by fork and iteration.
     *
     * @param rawDataHistogram pairs of a time and its count, if single operations were sampled
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @SuppressWarnings("ArrayRecordComponent") // as JMH has them; nobody compares metrics
    record Metric(Double score, String scoreUnit, Map<String, Double> scorePercentiles, double[][] rawData,
            double[][][][] rawDataHistogram) {
        Metric {
            scoreUnit = Objects.requireNonNullElse(scoreUnit, "");
            scorePercentiles = Objects.requireNonNullElse(scorePercentiles, Map.of());
            rawData = Objects.requireNonNullElse(rawData, new double[0][]);
        }

        /** One value for each fork. Its iterations run the same compiled code, so they are not independent. */
        ForkValues forks(Score owner) {
            ForkValues forks = new ForkValues(Arrays.stream(rawData).map(iterations -> fork(owner, iterations)));
            // Some profilers report only a total, and so does JMH with -Djmh.json.rawData=false.
            return forks.forks() == 0 && score != null ? new ForkValues(score) : forks;
        }
    }

    /** @throws IllegalArgumentException if a required field is missing */
    Score score() {
        if (benchmark == null || mode == null || primaryMetric == null) {
            throw new IllegalArgumentException("lacks its benchmark, mode or primaryMetric");
        }
        Map<String, String> given = new LinkedHashMap<>(Objects.requireNonNullElse(params, Map.of()));
        given.values().removeIf(value -> value == null || value.isEmpty()); // older runs lack such a parameter
        Map<String, ForkValues> figures = new TreeMap<>();
        Score score = new Score(benchmark, Objects.requireNonNullElse(measuredMode, mode), threads, given,
                primaryMetric.scoreUnit, figures);
        figures.put(Score.MEAN, primaryMetric.forks(score));
        if (score.isSampled()) {
            addPercentiles(score, figures);
        }
        Objects.requireNonNullElse(secondaryMetrics, Map.<String, Metric>of()).forEach((name, metric) ->
                figures.put(name, metric.forks(score).map(conversion(score, name, metric.scoreUnit))));
        figures.values().removeIf(figure -> figure.forks() == 0);
        return score;
    }

    private static Fork fork(Score score, double[] iterations) {
        ListStatistics all = new ListStatistics(iterations);
        // The iterations of a cold node are the parts of one life. A median would drop the expensive first ones.
        if (iterations.length < MANY || score.name().startsWith("ColdBenchmark.")) {
            return new Fork(all.getMean(), List.of());
        }
        List<Double> turns = score.isWholeNode() ? Arrays.stream(iterations).boxed().toList() : List.of();
        return new Fork(all.getPercentile(MEDIAN), turns);
    }

    private static DoubleUnaryOperator conversion(Score score, String figure, String unit) {
        if (figure.equals(Score.ALLOCATION)) {
            return Math::rint; // fractions of a byte are JMH's own allocations, spread over the operations
        }
        // JMH takes the microseconds of CPU time for operations, and reports them in the unit of -tu and -bm.
        Optional<Unit> reported = Unit.parse(unit);
        return score.unit(figure).equals(AuxCounter.CORES) && reported.isPresent() ? reported.get()::perMicrosecond
                : DoubleUnaryOperator.identity();
    }

    private void addPercentiles(Score score, Map<String, ForkValues> figures) {
        List<MultisetStatistics> forks = Stream.ofNullable(primaryMetric.rawDataHistogram).flatMap(Arrays::stream)
                .map(JmhEntry::merged).toList();
        if (!forks.isEmpty()) {
            figures.put(Score.MEAN, new ForkValues(forks.stream().mapToDouble(MultisetStatistics::getMean).toArray()));
        }
        for (String figure : Score.PERCENTILES) {
            double rank = Double.parseDouble(figure.substring(1));
            figures.put(figure, forks.isEmpty()
                    ? new ForkValues(primaryMetric.scorePercentiles.getOrDefault(Double.toString(rank), Double.NaN))
                    : new ForkValues(forks.stream().mapToDouble(fork -> fork.getPercentile(rank)).toArray()));
        }
        if (!forks.isEmpty()) {
            figures.put("p50", new ForkValues(Arrays.stream(primaryMetric.rawDataHistogram)
                    .map(iterations -> median(score, iterations))));
        }
    }

    /** Only the median has turns: the tail of a single turn would miss the rare pauses. */
    private static Fork median(Score score, double[][][] iterations) {
        double[] medians = Arrays.stream(iterations).mapToDouble(turn -> merged(turn).getPercentile(MEDIAN)).toArray();
        return new Fork(merged(iterations).getPercentile(MEDIAN), fork(score, medians).turns());
    }

    /** Merges the histograms of a fork's iterations. */
    private static MultisetStatistics merged(double[][]... iterations) {
        MultisetStatistics all = new MultisetStatistics();
        for (double[][] iteration : iterations) {
            for (double[] bucket : iteration) {
                all.addValue(bucket[0], Math.round(bucket[1]));
            }
        }
        return all;
    }

    /**
     * Rewrites the scores of an entry, so that other tools show the figures of our report. JMH adds up the iterations
     * of an auxiliary counter, and its primary score means nothing if the benchmark measures CPU time.
     */
    public static void correctScores(ObjectNode entry) {
        Score score = JSON.convertValue(entry, JmhEntry.class).score();
        AuxCounter.of(score).filter(counter -> score.values(counter.name()) != null).forEach(counter -> {
            ObjectNode metric = entry.withObject("/secondaryMetrics/" + counter.name());
            DoubleUnaryOperator conversion = conversion(score, counter.name(), metric.path("scoreUnit").asText());
            for (JsonNode fork : metric.path("rawData")) {
                for (int i = 0; i < fork.size(); i++) {
                    ((ArrayNode) fork).set(i, conversion.applyAsDouble(fork.get(i).asDouble()));
                }
            }
            metric.path("scorePercentiles").properties().forEach(rank ->
                    rank.setValue(metric.numberNode(conversion.applyAsDouble(rank.getValue().asDouble()))));
            putScore(metric.put("scoreUnit", counter.unit()), score.values(counter.name()));
        });
        if (score.figure().equals(Score.CPU)) {
            entry.set("primaryMetric", entry.at("/secondaryMetrics/" + Score.CPU).deepCopy());
            if (score.mode().equals(Score.THROUGHPUT)) { // other tools would conclude that more is better
                entry.put("mode", "avgt").put("measuredMode", score.mode());
            }
        } else if (score.values(score.decisive()) != null) {
            putScore(entry.withObject("/primaryMetric"), score.values(score.decisive()));
        }
    }

    /** Writes the mean of the forks and its interval. */
    static void putScore(ObjectNode metric, ForkValues forks) {
        metric.put("score", forks.mean()).put("scoreError", forks.error());
        metric.putArray("scoreConfidence").add(forks.mean() - forks.error()).add(forks.mean() + forks.error());
    }

    /** Records the JDK of a node that ran in its own process. JMH knows only the JDK of the driver. */
    public static void correctJdk(ObjectNode entry, Path jdk) throws IOException {
        Properties release = new Properties();
        if (Files.exists(jdk.resolve("release"))) {
            release.load(new StringReader(Files.readString(jdk.resolve("release")).replace("\"", "")));
        }
        String version = release.getProperty("JAVA_VERSION", "unknown");
        entry.put("jdkVersion", version).put("vmVersion", release.getProperty("JAVA_RUNTIME_VERSION", version));
    }
}
