package gcounter.bench.results;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.bench.catalog.AuxCounter;
import gcounter.bench.catalog.Catalog;
import gcounter.bench.catalog.Description;
import gcounter.bench.catalog.ResultKey;
import gcounter.bench.stats.ForkValues;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.openjdk.jmh.util.MultisetStatistics;

/**
 * Reads one entry of JMH's JSON. The iterations of a fork become one value, because they run the same compiled code and
 * are not independent. Immutable.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record JmhEntry(String benchmark, String mode, String measuredMode, int threads, Map<String, String> params,
        Metric primaryMetric, Map<String, Metric> secondaryMetrics) {
    private static final List<String> PERCENTILES = List.of(Description.P50, "p90", Description.P99, "p99.9");
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * One figure, by fork and iteration. JMH's error and confidence are not read, because they treat iterations as
     * independent.
     *
     * @param rawDataHistogram pairs of a time and its count, if single operations were sampled
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    @SuppressWarnings("ArrayRecordComponent") // as JMH has them; nobody compares metrics
    record Metric(Double score, String scoreUnit, Map<String, Double> scorePercentiles, double[][] rawData,
            double[][][][] rawDataHistogram) {
        Metric {
            score = Objects.requireNonNullElse(score, Double.NaN);
            scoreUnit = Objects.requireNonNullElse(scoreUnit, "");
            scorePercentiles = Objects.requireNonNullElse(scorePercentiles, Map.of());
            rawData = Objects.requireNonNullElse(rawData, new double[0][]);
            rawDataHistogram = Objects.requireNonNullElse(rawDataHistogram, new double[0][][][]);
        }

        int iterations() {
            return IntStream.concat(Arrays.stream(rawData).mapToInt(fork -> fork.length),
                    Arrays.stream(rawDataHistogram).mapToInt(fork -> fork.length)).max().orElse(0);
        }

        ForkValues means() {
            ForkValues means = ofHistograms(fork -> merged(fork).getMean());
            if (means.forks() == 0) {
                means = new ForkValues(Arrays.stream(rawData).mapToDouble(StatUtils::mean).toArray());
            }
            // Some profilers report only a total, and so does JMH with -Djmh.json.rawData=false.
            return means.forks() == 0 ? new ForkValues(score) : means;
        }

        ForkValues ofHistograms(ToDoubleFunction<double[][][]> ofFork) {
            return new ForkValues(Arrays.stream(rawDataHistogram).mapToDouble(ofFork).toArray());
        }

        /** Returns NaN if the iteration is missing. */
        double at(int fork, int iteration) {
            boolean exists = fork < rawData.length && iteration < rawData[fork].length;
            return exists ? rawData[fork][iteration] : Double.NaN;
        }
    }

    JmhEntry {
        params = Objects.requireNonNullElse(params, Map.of());
        secondaryMetrics = Objects.requireNonNullElse(secondaryMetrics, Map.of());
    }

    /** @throws IllegalArgumentException if a required field is missing */
    static Score read(JsonNode json) throws JsonProcessingException {
        JmhEntry entry = JSON.treeToValue(json, JmhEntry.class);
        if (entry == null || entry.benchmark == null || entry.mode == null || entry.primaryMetric == null) {
            throw new IllegalArgumentException("lacks its benchmark, mode or primaryMetric");
        }
        String mode = Objects.requireNonNullElse(entry.measuredMode, entry.mode);
        ResultKey key = new ResultKey(Catalog.currentName(entry.benchmark), mode, entry.threads, entry.params);
        return new Score(key, RunConditions.of(json, key, entry.primaryMetric.iterations()), entry.figures(key));
    }

    private Map<String, Figure> figures(ResultKey key) {
        Description description = key.description();
        Map<String, Figure> figures = new TreeMap<>();
        if (description.hasScore()) {
            figures.put(Description.SCORE, plain(primaryMetric, description));
        }
        if (description.hasScore() && key.isSampled()) {
            PERCENTILES.forEach(name -> figures.put(name, percentile(name, description)));
        }
        secondaryMetrics.forEach((label, metric) -> {
            String name = label.replaceFirst("^·", ""); // older versions of JMH mark a profiler's figures
            Figure figure = description.counter(name).map(counter -> counted(counter, metric))
                    .orElseGet(() -> plain(metric, description));
            figures.put(figures.containsKey(name) ? "secondary " + name : name, figure);
        });
        figures.values().removeIf(figure -> figure.forks().forks() == 0);
        return figures;
    }

    private static Figure plain(Metric metric, Description description) {
        return figure(metric.scoreUnit, metric.means(), metric.score, description);
    }

    /** The scores in our own files are derived from the forks, by the rules of the release that wrote them. */
    private static Figure figure(String unit, ForkValues forks, double written, Description description) {
        if (description.isForeign() && Double.isFinite(written)) {
            return new Figure(unit, forks, written);
        }
        return new Figure(unit, forks);
    }

    private Figure counted(AuxCounter counter, Metric metric) {
        ForkValues forks = metric.means();
        if (counter.combination() == AuxCounter.Combination.PER_REQUEST && metric.iterations() > 0) {
            forks = new ForkValues(IntStream.range(0, metric.rawData.length)
                    .mapToDouble(fork -> perRequest(metric.rawData[fork], fork)).toArray());
        }
        return new Figure(counter.unit(), forks.map(conversion(counter, metric.scoreUnit)));
    }

    private double perRequest(double[] costs, int fork) {
        double cost = 0;
        double requests = 0;
        for (int iteration = 0; iteration < costs.length; iteration++) {
            double weight = requests(fork, iteration);
            cost += weight * costs[iteration];
            requests += weight;
        }
        return cost / requests;
    }

    /** Returns a number that is proportional to an iteration's requests. Older runs have only its speed. */
    private double requests(int fork, int iteration) {
        Metric answered = secondaryMetrics.get(AuxCounter.ANSWERED);
        if (answered != null) {
            return Math.max(1, answered.at(fork, iteration));
        }
        return switch (mode) {
            case ResultKey.THROUGHPUT -> primaryMetric.at(fork, iteration);
            case "avgt" -> 1 / primaryMetric.at(fork, iteration);
            default -> 1;
        };
    }

    /** JMH takes microseconds of CPU time for operations, and reports them in the unit of -tu and -bm. */
    static DoubleUnaryOperator conversion(AuxCounter counter, String reportedUnit) {
        Optional<Unit> reported = Unit.parse(reportedUnit);
        if (counter.unit().equals(AuxCounter.CORES) && reported.isPresent()) {
            return reported.get()::perMicrosecond;
        }
        return DoubleUnaryOperator.identity();
    }

    private Figure percentile(String name, Description description) {
        double rank = Double.parseDouble(name.substring(1));
        double written = primaryMetric.scorePercentiles.getOrDefault(Double.toString(rank), Double.NaN);
        ForkValues forks;
        if (primaryMetric.rawDataHistogram.length == 0) {
            forks = new ForkValues(written);
        } else if (name.equals(Description.P50) && description.isWholeNode()) {
            // A shared machine may switch between two speeds, and the median of a whole fork would land in either.
            forks = primaryMetric.ofHistograms(fork -> meanOfTurns(fork, rank));
        } else {
            forks = primaryMetric.ofHistograms(fork -> merged(fork).getPercentile(rank));
        }
        return figure(primaryMetric.scoreUnit, forks, written, description);
    }

    private static double meanOfTurns(double[][][] turns, double rank) {
        return Arrays.stream(turns).mapToDouble(turn -> merged(turn).getPercentile(rank)).average().orElse(Double.NaN);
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
}
