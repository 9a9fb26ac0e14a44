package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Unit;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * Works out the figures of an entry. The iterations of a fork become one value, because they run the same compiled code
 * and are not independent. Immutable.
 */
final class JmhFigures {
    private static final List<String> PERCENTILES = List.of(Description.P50, "p90", Description.P99, "p99.9");

    private final Description description;
    private final String mode;
    private final boolean isSampled;
    private final JmhMetric primaryMetric;
    private final Map<String, JmhMetric> secondaryMetrics;

    JmhFigures(JmhEntry entry) {
        ResultKey key = entry.key();
        description = key.description();
        mode = entry.mode();
        isSampled = key.isSampled();
        primaryMetric = entry.primaryMetric();
        secondaryMetrics = entry.secondaryMetrics();
    }

    Map<String, Figure> all() {
        Map<String, Figure> figures = new TreeMap<>();
        if (description.hasScore()) {
            figures.put(Description.SCORE, plain(primaryMetric));
        }
        if (description.hasScore() && isSampled) {
            double tick = primaryMetric.tick();
            PERCENTILES.forEach(name -> figures.put(name, percentile(name, tick)));
        }
        secondaryMetrics.forEach((label, metric) -> {
            String name = label.replaceFirst("^·", ""); // older versions of JMH mark a profiler's figures
            Figure figure = description.counter(name).map(counter -> counted(counter, metric))
                    .orElseGet(() -> secondary(name, metric));
            figures.put(figures.containsKey(name) ? "secondary " + name : name, figure);
        });
        figures.computeIfPresent(Score.ALLOCATION, (name, bytes) -> withoutTheHarness(bytes));
        // The deciding counter stays even without values, so that its rounds count and reports can name it.
        figures.entrySet().removeIf(one -> !one.getValue().isMeasured() && !description.isDecidedBy(one.getKey()));
        return figures;
    }

    /** A fork that allocates nothing still reports JMH's own allocations, spread over its operations. */
    private static Figure withoutTheHarness(Figure bytes) {
        ForkValues forks = bytes.forks().map(fork -> fork < Samples.HARNESS_BYTES ? 0 : fork);
        return forks.max() == 0 ? new Figure(bytes.unit(), forks) : bytes.with(forks);
    }

    private Figure plain(JmhMetric metric) {
        return figure(metric.scoreUnit(), metric.means(), metric.score(), metric.scoreError());
    }

    /**
     * JMH gives no error if its score is the sum or the extreme of the iterations, as for {@code gc.count}. The score
     * is then their mean, like the forks' values. A percentile of all samples stays.
     */
    private Figure secondary(String name, JmhMetric metric) {
        boolean isLikeTheForks = Double.isFinite(metric.scoreError()) || Score.isPercentile(name);
        return isLikeTheForks ? plain(metric) : new Figure(metric.scoreUnit(), metric.means());
    }

    /** The scores in our own files are derived from the forks, by the rules of the release that wrote them. */
    private Figure figure(String unit, ForkValues forks, double written, double error) {
        if (description.isForeign() && Double.isFinite(written)) {
            return new Figure(unit, forks, written, Double.isFinite(error) ? error : forks.error());
        }
        return new Figure(unit, forks);
    }

    private Figure counted(AuxCounter counter, JmhMetric metric) {
        ForkValues forks = combined(counter, metric).map(conversion(counter, metric.scoreUnit()));
        // Only an idle node can cost nothing. The files of releases up to 1.6.0 have 0 for an unknown CPU time.
        boolean isUnknown = forks.max() == 0 && !counter.unit().equals(AuxCounter.CORES);
        return new Figure(counter.unit(), isUnknown ? forks.map(zero -> Double.NaN) : forks);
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

    private Figure percentile(String name, double tick) {
        double rank = Double.parseDouble(name.substring(1));
        double written = primaryMetric.scorePercentiles().getOrDefault(Double.toString(rank), Double.NaN);
        ForkValues forks = primaryMetric.rawDataHistogram().isEmpty() ? new ForkValues(written)
                : primaryMetric.ofSampledForks(fork -> fork.merged().getPercentile(rank));
        return figure(primaryMetric.scoreUnit(), forks.withTick(tick), written, Double.NaN);
    }
}
