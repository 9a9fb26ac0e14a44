package gcounter.bench.results;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.catalog.AuxCounter;
import gcounter.bench.catalog.Description;
import gcounter.bench.catalog.ResultKey;
import gcounter.bench.stats.ForkValues;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.DoubleUnaryOperator;

/** Rewrites the entries that our own runs store, so that other tools show the figures of our report. Stateless. */
public final class JmhCorrections {
    private JmhCorrections() {}

    /** JMH adds up the iterations of an auxiliary counter, and its score means nothing for a node at a fixed pace. */
    public static void correctScores(ObjectNode entry) throws IOException {
        Score score = JmhEntry.read(entry);
        Description description = score.key().description();
        for (AuxCounter counter : description.counters()) {
            if (score.has(counter.name())) {
                ObjectNode metric = entry.withObject("/secondaryMetrics/" + counter.name());
                convert(metric, counter);
                putScore(metric, score.values(counter.name()));
            }
        }
        if (description.hasScore()) {
            boolean showsMedian = score.key().isSampled() && !description.isForeign();
            String figure = showsMedian ? Description.P50 : Description.SCORE;
            putScore(entry.withObject("/primaryMetric"), score.values(figure));
        } else if (score.has(score.decisive())) {
            entry.set("primaryMetric", entry.at("/secondaryMetrics/" + score.decisive()).deepCopy());
            if (score.key().mode().equals(ResultKey.THROUGHPUT)) { // other tools would conclude that more is better
                entry.put("mode", "avgt").put("measuredMode", ResultKey.THROUGHPUT);
            }
        }
    }

    private static void convert(ObjectNode metric, AuxCounter counter) {
        DoubleUnaryOperator conversion = JmhEntry.conversion(counter, metric.path("scoreUnit").asText());
        for (JsonNode fork : metric.path("rawData")) {
            for (int i = 0; i < fork.size(); i++) {
                ((ArrayNode) fork).set(i, conversion.applyAsDouble(fork.get(i).asDouble()));
            }
        }
        metric.path("scorePercentiles").properties().forEach(rank ->
                rank.setValue(metric.numberNode(conversion.applyAsDouble(rank.getValue().asDouble()))));
        metric.put("scoreUnit", counter.unit());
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
