package gcounter.bench.tool.results;

import java.io.IOException;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Builds an entry of JMH's JSON: an average time in nanoseconds, unless a test says otherwise. */
public final class JmhJson {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ObjectNode json = JSON.createObjectNode();

    /** @param forks the iterations of each fork */
    public JmhJson(String benchmark, double[][] forks) {
        json.put("benchmark", benchmark).put("mode", "avgt").put("threads", 1).put("rounds", "all");
        fill(json.putObject("primaryMetric"), "ns/op", forks);
    }

    /** Returns three forks with these iterations, which differ by 1 %. */
    public static double[][] forks(double... iterations) {
        return DoubleStream.of(0.99, 1, 1.01)
                .mapToObj(factor -> DoubleStream.of(iterations).map(value -> value * factor).toArray())
                .toArray(double[][]::new);
    }

    /** Returns a warm node that has a whole core, and takes these microseconds per request in its turns. */
    public static JmhJson node(double[][] micros) {
        double[][] rates = Stream.of(micros).map(fork -> DoubleStream.of(fork).map(cost -> 1e6 / cost).toArray())
                .toArray(double[][]::new);
        return new JmhJson("gcounter.bench.wholenode.NodeBenchmark.request", rates).field("mode", "thrpt").unit("ops/s")
                .param("node", "counter").secondary("nodeCpu", "#", micros);
    }

    private static void fill(ObjectNode metric, String unit, double[][] forks) {
        double score = Stream.of(forks).flatMapToDouble(DoubleStream::of).average().orElseThrow();
        metric.put("score", score).put("scoreUnit", unit).set("rawData", JSON.valueToTree(forks));
    }

    public JmhJson field(String name, Object value) {
        json.set(name, JSON.valueToTree(value));
        return this;
    }

    public JmhJson param(String name, String value) {
        json.withObjectProperty("params").put(name, value);
        return this;
    }

    public JmhJson unit(String unit) {
        json.withObjectProperty("primaryMetric").put("scoreUnit", unit);
        return this;
    }

    public JmhJson secondary(String name, String unit, double[][] forks) {
        fill(json.withObjectProperty("secondaryMetrics").putObject(name), unit, forks);
        return this;
    }

    Score score() throws IOException {
        return JmhEntry.read(json);
    }

    @Override
    public String toString() {
        return json.toString();
    }
}
