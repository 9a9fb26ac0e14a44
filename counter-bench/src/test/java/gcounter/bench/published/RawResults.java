package gcounter.bench.published;

import com.google.common.collect.MoreCollectors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Works out the value of each fork from the raw data in a file of results, with none of the product's code. */
final class RawResults {
    private final JsonNode entries;

    RawResults(Path file) throws IOException {
        entries = new ObjectMapper().readTree(file.toFile());
    }

    JsonNode entry(int index) {
        return entries.get(index);
    }

    /**
     * Returns the only entry that fits.
     *
     * @param params  such as {@code burst=1}
     * @param variant the value of any further parameter
     */
    JsonNode entry(String benchmark, List<String> params, String variant) {
        return entries.valueStream().filter(entry -> entry.get("benchmark").asString().endsWith(benchmark))
                .filter(entry -> params.stream().allMatch(param -> has(entry, param)))
                .filter(entry -> entry.get("params").valueStream().anyMatch(value -> value.asString().equals(variant)))
                .collect(MoreCollectors.onlyElement());
    }

    private static boolean has(JsonNode entry, String param) {
        String name = param.substring(0, param.indexOf('='));
        return param.equals(name + "=" + entry.get("params").path(name).asString());
    }

    /** @param figure {@code mean} for JMH's score, a percentile such as {@code p99}, or a counter */
    static double[] forks(JsonNode entry, String figure) {
        JsonNode histograms = entry.at("/primaryMetric/rawDataHistogram");
        if (histograms.isArray() && figure.equals("mean")) {
            return histograms.valueStream().mapToDouble(fork -> mean(samples(fork))).toArray();
        }
        if (histograms.isArray() && figure.startsWith("p")) {
            double rank = Double.parseDouble(figure.substring(1)) / 100;
            return histograms.valueStream().mapToDouble(fork -> percentile(samples(fork), rank)).toArray();
        }
        JsonNode metric = entry.at(figure.equals("mean") ? "/primaryMetric" : "/secondaryMetrics/" + figure);
        return IntStream.range(0, metric.get("rawData").size())
                .mapToDouble(fork -> ofIterations(entry, figure, fork, numbers(metric.get("rawData").get(fork))))
                .toArray();
    }

    private static double ofIterations(JsonNode entry, String figure, int fork, double[] iterations) {
        if (figure.equals("nodeCpu") || figure.equals("driverCpu")) {
            double[] requests = numbers(entry.at("/secondaryMetrics/answered/rawData").get(fork));
            double cpu = IntStream.range(0, requests.length).mapToDouble(i -> requests[i] * iterations[i]).sum();
            return cpu / DoubleStream.of(requests).sum();
        }
        boolean isPercentile = figure.matches("p\\d+");
        return isPercentile ? iterations[iterations.length - 1] : mean(iterations);
    }

    private static double[] numbers(JsonNode array) {
        return array.valueStream().mapToDouble(JsonNode::asDouble).toArray();
    }

    private static double[] samples(JsonNode fork) {
        Stream<JsonNode> buckets = fork.valueStream().flatMap(JsonNode::valueStream);
        return buckets.flatMapToDouble(bucket -> DoubleStream.generate(bucket.get(0)::asDouble)
                .limit(bucket.get(1).asLong())).sorted().toArray();
    }

    static double mean(double[] values) {
        return DoubleStream.of(values).average().orElseThrow();
    }

    /** The k-th of n sorted samples has the rank k / (n + 1), and a line connects them. */
    private static double percentile(double[] sorted, double rank) {
        double place = Math.min(rank * (sorted.length + 1), sorted.length) - 1;
        double below = sorted[(int) Math.floor(place)];
        double above = sorted[(int) Math.ceil(place)];
        return below + (place - Math.floor(place)) * (above - below);
    }
}
