package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.comparison.QualityGate;
import gcounter.lab.measurement.Figure;
import gcounter.lab.program.Conditions;
import gcounter.lab.run.Environment;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.Collectors;

/** Made-up results in JMH's format, with given scores and some noise from fork to fork. */
public final class Sample {
    /** What {@code compare} uses by default. */
    public static final Criteria FIVE_PERCENT =
            new Criteria("", new QualityGate(OptionalDouble.of(5), List.of(), Map.of()));

    private static final int FORKS = 5;
    private static final int ITERATIONS = 2;

    private final Random random;
    private final double noise;
    /** The name of its rounds, which no other sample shares. */
    private final String rounds = Results.newRunId();
    private final StringBuilder json = new StringBuilder("[");

    /** @param noise the standard deviation, as a share of the score */
    public Sample(long seed, double noise) {
        this.random = new Random(seed);
        this.noise = noise;
    }

    /** An add path with so many handlers, in requests a microsecond. */
    public Sample addPath(String path, int handlers, double score) {
        return entry("gcounter.bench.addpath.AddPathBenchmark.handlers" + handlers, "thrpt", handlers,
                "\"path\":\"" + path + "\",\"burst\":\"1\"",
                "\"rawData\":" + raw(score), "ops/us");
    }

    /** The same for a foreign benchmark, which has one method for all numbers of threads. */
    public Sample oneMethod(String path, int threads, double score) {
        return entry("demo.Paths.add", "thrpt", threads, "\"path\":\"" + path + "\"", "\"rawData\":" + raw(score),
                "ops/us");
    }

    /** What an idle node takes, in cores. */
    public Sample idle(String strategy, double cores) {
        return entry("gcounter.bench.wholenode.IdleBenchmark.nap", "thrpt", 1, "\"idle\":\"" + strategy + "\"",
                "\"rawData\":" + raw(1), "ops/us", "{\"cpu\":{\"rawData\":" + raw(cores) + "}}");
    }

    /** One add, whose single times are these in each fork, and a little longer from fork to fork. */
    public Sample oneAdd(String node, double... times) {
        String forks = String.join(",", Collections.nCopies(FORKS, "").stream().map(fork -> {
            double factor = Math.exp(noise * random.nextGaussian());
            return Arrays.stream(times).mapToObj(time -> "[" + time * factor + ",1]")
                    .collect(Collectors.joining(",", "[[", "]]"));
        }).toList());
        return entry("gcounter.bench.wholenode.OneAddBenchmark.add", "sample", 1,
                "\"node\":\"" + node + "\"", "\"rawDataHistogram\":[" + forks + "]", "us/op");
    }

    /** A cold node, in microseconds of CPU time for a request. */
    public Sample cold(String node, double cpu) {
        return entry("gcounter.bench.wholenode.ColdBenchmark.requests", "ss", 1,
                "\"node\":\"" + node + "\",\"requests\":\"9000\"", "\"rawData\":" + raw(10), "s/op",
                "{\"cpu\":{\"rawData\":" + raw(cpu) + "}}");
    }

    /** Requests a second through a whole node, with such options. */
    public Sample variant(String variant, double score) {
        return entry("gcounter.bench.wholenode.NodeBenchmark.request", "thrpt", 1,
                "\"node\":\"counter\",\"options\":\"" + variant + "\"", "\"rawData\":" + raw(score), "ops/s");
    }

    private Sample entry(String name, String mode, int threads, String params, String raw, String unit) {
        return entry(name, mode, threads, params, raw, unit, "{}");
    }

    private Sample entry(String name, String mode, int threads, String params, String raw, String unit,
            String secondary) {
        json.append(json.length() > 1 ? ",\n" : "").append("{\"benchmark\":\"").append(name).append("\",\"mode\":\"")
                .append(mode).append("\",\"threads\":").append(threads)
                .append(",\"rounds\":\"").append(rounds).append('"')
                .append(",\"jvm\":\"/opt/somewhere/java\",\"jvmArgs\":[\"-Dhome=/root\",\"-Xmx256m\"],\"params\":{")
                .append(params).append("},\"primaryMetric\":{\"scoreUnit\":\"").append(unit).append("\",")
                .append(raw).append("},\"secondaryMetrics\":").append(secondary).append('}');
        return this;
    }

    private String raw(double score) {
        double[][] forks = new double[FORKS][ITERATIONS];
        for (double[] fork : forks) {
            Arrays.fill(fork, score * Math.exp(noise * random.nextGaussian()));
        }
        return Arrays.deepToString(forks);
    }

    String text() {
        return json + "]";
    }

    public Results results(Path file) throws IOException {
        Files.writeString(file, text());
        return Results.read(file);
    }

    public static Environment environment(double others) {
        return new Environment("bench full", "abc1234", "2026-01-01T00:00:00Z", 60, "2 processors, Linux 6, Java 17",
                List.of("-Xmx256m"), "1.37", 0.1, 1.9, others, 0, 0, List.of("full"), Map.of(), null, null, null,
                null, null);
    }

    public static Score score(ResultKey key, String unit, double... forks) {
        Figure figure = new Figure(unit, new ForkValues(forks));
        return new Score(key, Conditions.NONE, Map.of(Description.SCORE, figure));
    }
}
