package gcounter.bench.results;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.stats.ForkValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes JMH's JSON: an array of entries, or several arrays that {@code cat} has joined. Entries of the same
 * benchmark are merged. Only one entry at a time is in memory. Stateless.
 */
final class JmhFile {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JmhFile() {}

    /** @throws IOException that says what is wrong with the file, and where */
    static List<Score> read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(Files.exists(file) ? file + " is not a file of results"
                    : file + " can't be read: there is no such file");
        }
        Map<Object, Score> scores = new LinkedHashMap<>();
        int entry = 0;
        try (JsonParser parser = JSON.createParser(file.toFile())) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token != JsonToken.START_ARRAY) {
                    throw new IOException(file + " does not hold results of JMH: it should be an array of them, but"
                            + " has " + token.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " on line "
                            + parser.currentTokenLocation().getLineNr());
                }
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    entry++;
                    Score score = Optional.ofNullable(JSON.readValue(parser, JmhEntry.class))
                            .orElseThrow(() -> new IllegalArgumentException("is null")).score();
                    scores.merge(score.identity(), score, Score::and);
                }
            }
        } catch (JsonProcessingException e) {
            throw new IOException(file + " does not hold results of JMH, or only a part of them: " + where(entry, e)
                    + ", " + e.getOriginalMessage().replaceAll("\\s*\\n.*|; expected close marker.*", ""), e);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " does not hold results of JMH: result " + entry + " " + e.getMessage(), e);
        }
        if (scores.isEmpty()) {
            throw new IOException(file + " holds no results");
        }
        return List.copyOf(scores.values());
    }

    private static String where(int entry, JsonProcessingException e) {
        return (entry == 0 ? "" : "in result " + entry + ", ")
                + (e.getLocation() == null ? "" : "on line " + e.getLocation().getLineNr());
    }

    /** Writes scores as JMH would, for {@link #read} and for others that read JMH's JSON. */
    static void write(Path file, List<Score> scores) throws IOException {
        ArrayNode entries = JSON.createArrayNode();
        for (Score score : scores) {
            ObjectNode entry = entries.addObject().put("benchmark", score.benchmark()).put("mode", score.mode())
                    .put("threads", score.threads());
            entry.set("params", JSON.valueToTree(score.params()));
            metric(entry.putObject("primaryMetric"), score.unit(), score.values(Score.MEAN));
            ObjectNode secondary = entry.putObject("secondaryMetrics");
            score.figures().forEach((name, forks) -> {
                if (!name.equals(Score.MEAN)) {
                    metric(secondary.putObject(name), "", forks);
                }
            });
        }
        JSON.writeValue(file.toFile(), entries);
    }

    private static void metric(ObjectNode node, String unit, ForkValues forks) {
        JmhEntry.putScore(node.put("scoreUnit", unit), forks);
        ArrayNode rawData = node.putArray("rawData");
        forks.observations().forEach(fork -> rawData.addArray().add(fork));
    }
}
