package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.stats.ForkValues;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.DoubleUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.openjdk.jmh.util.Statistics;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Rewrites the entries that our own runs store, so that other tools show the figures of our report. Stateless. */
public final class JmhCorrections {
    /** The name of a secondary figure that repeats a percentile of the score, with its rank from 0 to 1. */
    private static final Pattern PERCENTILE = Pattern.compile("p([01]\\.\\d+)");
    private static final double PERCENT = 100;

    private JmhCorrections() {}

    /** Returns the key of an entry. */
    public static ResultKey key(JsonNode entry) {
        return JmhEntry.parse(entry).key();
    }

    /** Brings the summaries in an entry up to date, after forks were appended to its raw data. */
    public static void summarize(ObjectNode entry) {
        JmhEntry parsed = JmhEntry.parse(entry);
        Statistics primary = parsed.primaryMetric().statistics();
        putPercentiles(entry.withObjectProperty("primaryMetric"), primary);
        parsed.secondaryMetrics().forEach((name, metric) -> {
            ObjectNode node = entry.withObjectProperty("secondaryMetrics").withObjectProperty(name);
            Statistics all = metric.statistics();
            Matcher percentile = PERCENTILE.matcher(name);
            putPercentiles(node, all);
            if (percentile.matches()) {
                node.put("score", primary.getPercentile(PERCENT * Double.parseDouble(percentile.group(1))));
            } else if (isCount(name, metric) && !isOurCounter(parsed, metric)) {
                node.put("score", all.getSum());
            } else if (all.getN() > 0) {
                putScore(node, metric.means());
            }
        });
        correctScores(entry);
    }

    /** The file does not say which figures JMH adds up. These are those of counters and of the profiler gc. */
    private static boolean isCount(String name, JmhMetric metric) {
        return metric.scoreUnit().equals("#") || metric.scoreUnit().equals("counts") || name.equals("gc.time");
    }

    /** The build makes JMH average the counters of whole nodes. */
    private static boolean isOurCounter(JmhEntry entry, JmhMetric metric) {
        return metric.scoreUnit().equals("#") && entry.key().description().isWholeNode();
    }

    private static void putPercentiles(ObjectNode metric, Statistics all) {
        metric.path("scorePercentiles").properties().forEach(rank ->
                rank.setValue(metric.numberNode(all.getPercentile(Double.parseDouble(rank.getKey())))));
    }

    /** JMH gives all iterations of a counter one weight, and its score means nothing for a node at a fixed pace. */
    public static void correctScores(ObjectNode entry) {
        Score score = JmhEntry.read(entry);
        Description description = score.key().description();
        for (AuxCounter counter : description.counters()) {
            if (score.figures().containsKey(counter.name())) {
                ObjectNode metric = entry.withObject("/secondaryMetrics/" + counter.name());
                convert(metric, counter);
                putScore(metric, score.values(counter.name()));
            }
        }
        if (description.hasScore()) {
            putScore(entry.withObject("/primaryMetric"), score.values(primaryFigure(score)));
        } else if (score.figures().containsKey(score.decisive())) {
            entry.set("primaryMetric", entry.at("/secondaryMetrics/" + score.decisive()).deepCopy());
            if (score.key().mode().equals(ResultKey.THROUGHPUT)) { // other tools would conclude that more is better
                entry.put("mode", "avgt").put("measuredMode", ResultKey.THROUGHPUT);
            }
        }
    }

    /** Returns the figure that our files have as their primary score. */
    static String primaryFigure(Score score) {
        Description description = score.key().description();
        if (!description.hasScore()) {
            return score.decisive();
        }
        return score.key().isSampled() && !description.isForeign() ? Description.P50 : Description.SCORE;
    }

    private static void convert(ObjectNode metric, AuxCounter counter) {
        DoubleUnaryOperator conversion = JmhFigures.conversion(counter, metric.path("scoreUnit").asString(""));
        for (JsonNode fork : metric.path("rawData")) {
            for (int i = 0; i < fork.size(); i++) {
                ((ArrayNode) fork).set(i, conversion.applyAsDouble(fork.get(i).asDouble(Double.NaN)));
            }
        }
        metric.path("scorePercentiles").properties().forEach(rank ->
                rank.setValue(metric.numberNode(conversion.applyAsDouble(rank.getValue().asDouble(Double.NaN)))));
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
