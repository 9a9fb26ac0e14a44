package gcounter.bench.jmh.results;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.bench.jmh.catalog.AuxCounter;
import gcounter.bench.jmh.catalog.Catalog;
import gcounter.bench.jmh.catalog.Description;
import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Unit;
import gcounter.lab.program.Conditions;
import gcounter.lab.stats.ForkValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * Reads one entry of JMH's JSON. The iterations of a fork become one value, because they run the same compiled code and
 * are not independent. Immutable.
 *
 * @param rounds our own field: the n-th forks of entries with the same value shared a round
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record JmhEntry(String benchmark, String mode, String measuredMode, int threads, Map<String, String> params,
        String jvm, String rounds, JmhMetric primaryMetric, Map<String, JmhMetric> secondaryMetrics) {
    private static final List<String> PERCENTILES = List.of(Description.P50, "p90", Description.P99, "p99.9");
    private static final double HARNESS_BYTES = 0.05;
    private static final ObjectMapper JSON = new ObjectMapper();

    JmhEntry {
        params = Objects.requireNonNullElse(params, Map.of());
        secondaryMetrics = Objects.requireNonNullElse(secondaryMetrics, Map.of());
    }

    /** @throws IllegalArgumentException if a required field is missing */
    static JmhEntry parse(JsonNode json) throws JsonProcessingException {
        JmhEntry entry = JSON.treeToValue(json, JmhEntry.class);
        if (entry == null || entry.benchmark == null || entry.mode == null || entry.primaryMetric == null) {
            throw new IllegalArgumentException("lacks its benchmark, mode or primaryMetric");
        }
        return entry;
    }

    static Score read(JsonNode json) throws JsonProcessingException {
        return read(json, "");
    }

    /** @param olderRun names the run, in case an older release has written it in rounds; otherwise empty */
    static Score read(JsonNode json, String olderRun) throws JsonProcessingException {
        JmhEntry entry = parse(json);
        ResultKey key = entry.key();
        String experiment = entry.experiment(olderRun);
        Map<String, Figure> figures = entry.figures(key);
        figures.replaceAll((name, figure) -> figure.with(
                experiment.isEmpty() ? figure.forks().withoutRounds() : figure.forks().inRoundsOf(experiment)));
        Conditions conditions = JmhConditions.of(json, key, entry.primaryMetric.iterations());
        boolean isMeantToBeCold = key.mode().equals("ss");
        return new Score(key, conditions, figures, "", !isMeantToBeCold && entry.primaryMetric.isWarmingUp());
    }

    ResultKey key() {
        String measured = Objects.requireNonNullElse(measuredMode, mode);
        ResultKey key = new ResultKey(Catalog.currentName(benchmark), measured, threads, params);
        return isFromOlderRelease() ? Catalog.currentKey(key) : key;
    }

    /** JMH writes the whole path of the JVM, and all our releases only its name. */
    private boolean isFromOlderRelease() {
        return rounds == null && "java".equals(jvm) && Catalog.isInThisModule(benchmark);
    }

    /** Returns the name of the experiment in whose rounds the forks ran; empty if they ran one after another. */
    private String experiment(String olderRun) {
        if (!isFromOlderRelease() || olderRun.isEmpty()) {
            return Objects.requireNonNullElse(rounds, "");
        }
        // Older releases ran the variants of a benchmark in turn, or else its options and baselines.
        ResultKey key = key();
        ResultKey shared = key.params().containsKey(ResultKey.VARIANT) ? key.without(ResultKey.VARIANT)
                : key.without(ResultKey.OPTIONS).without(key.description().baselines().param());
        return olderRun + "/" + shared.fileName() + "/" + threads;
    }

    private Map<String, Figure> figures(ResultKey key) {
        Description description = key.description();
        Map<String, Figure> figures = new TreeMap<>();
        if (description.hasScore()) {
            figures.put(Description.SCORE, plain(primaryMetric, description));
        }
        if (description.hasScore() && key.isSampled()) {
            double tick = primaryMetric.tick();
            PERCENTILES.forEach(name -> figures.put(name, percentile(name, tick, description)));
        }
        secondaryMetrics.forEach((label, metric) -> {
            String name = label.replaceFirst("^·", ""); // older versions of JMH mark a profiler's figures
            Figure figure = description.counter(name).map(counter -> counted(counter, metric))
                    .orElseGet(() -> plain(metric, description));
            figures.put(figures.containsKey(name) ? "secondary " + name : name, figure);
        });
        figures.computeIfPresent(Score.ALLOCATION, (name, bytes) -> withoutTheHarness(bytes));
        figures.values().removeIf(figure -> figure.forks().forks() == 0);
        return figures;
    }

    /** A benchmark that allocates nothing still reports JMH's own allocations, spread over its operations. */
    private static Figure withoutTheHarness(Figure bytes) {
        return bytes.forks().max() < HARNESS_BYTES ? new Figure(bytes.unit(), bytes.forks().map(each -> 0 * each))
                : bytes;
    }

    private static Figure plain(JmhMetric metric, Description description) {
        return figure(metric.scoreUnit(), metric.means(), metric.score(), metric.scoreError(), description);
    }

    /** The scores in our own files are derived from the forks, by the rules of the release that wrote them. */
    private static Figure figure(String unit, ForkValues forks, double written, double error, Description description) {
        if (description.isForeign() && Double.isFinite(written)) {
            return new Figure(unit, forks, written, Double.isFinite(error) ? error : forks.error());
        }
        return new Figure(unit, forks);
    }

    private Figure counted(AuxCounter counter, JmhMetric metric) {
        return new Figure(counter.unit(), combined(counter, metric).map(conversion(counter, metric.scoreUnit())));
    }

    private ForkValues combined(AuxCounter counter, JmhMetric metric) {
        if (metric.iterations() == 0) {
            return metric.means();
        }
        List<JmhMetric.Fork> forks = metric.rawData();
        return switch (counter.combination()) {
            case MEAN -> metric.means();
            case PER_REQUEST -> new ForkValues(IntStream.range(0, forks.size())
                    .mapToDouble(fork -> perRequest(forks.get(fork).iterations(), fork)).toArray());
            case CUMULATIVE -> secondaryMetrics.containsKey(AuxCounter.SAMPLES)
                    ? new ForkValues(forks.stream().mapToDouble(JmhMetric.Fork::last).toArray()) : metric.means();
        };
    }

    private double perRequest(List<Double> costs, int fork) {
        double cost = 0;
        double requests = 0;
        for (int iteration = 0; iteration < costs.size(); iteration++) {
            double weight = requests(fork, iteration);
            cost += weight * costs.get(iteration);
            requests += weight;
        }
        return cost / requests;
    }

    /** Returns a number that is proportional to an iteration's requests. Older runs have only its speed. */
    private double requests(int fork, int iteration) {
        JmhMetric answered = secondaryMetrics.get(AuxCounter.ANSWERED);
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

    private Figure percentile(String name, double tick, Description description) {
        double rank = Double.parseDouble(name.substring(1));
        double written = primaryMetric.scorePercentiles().getOrDefault(Double.toString(rank), Double.NaN);
        ForkValues forks = primaryMetric.rawDataHistogram().isEmpty() ? new ForkValues(written)
                : primaryMetric.ofSampledForks(fork -> fork.merged().getPercentile(rank));
        return figure(primaryMetric.scoreUnit(), forks.withTick(tick), written, Double.NaN, description);
    }
}
