package gcounter.bench.tool.results;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.measurement.Figure;
import gcounter.lab.program.Conditions;
import gcounter.lab.run.AtomicFile;
import gcounter.services.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes JMH's JSON: an array of entries, or several arrays that {@code cat} has joined. Entries with the
 * same key and conditions are pooled. Only one entry at a time is in memory. Stateless.
 */
final class JmhFile {
    /** The start of JMH's formats csv, scsv, text and latex, and of its log. */
    private static final Pattern OTHER_FORMAT = Pattern.compile("[^\\w\\[{]*(Benchmark|begin|JMH)\\b");
    private static final int START_BYTES = 64;

    private record Pool(ResultKey key, Conditions conditions) {}

    private JmhFile() {}

    /**
     * Reads all scores of a file.
     *
     * @param assumeRounds whether to assume that the forks of an older release ran in rounds, and so can be paired.
     *     Older releases did not write the field {@code rounds}.
     * @param machine the description of the run's machine; empty if it is unknown
     * @throws IOException with a message that says what is wrong with the file, and where
     */
    static List<Score> read(Path file, boolean assumeRounds, String machine) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(Files.exists(file) ? file + " is not a file of results"
                    : file + " can't be read: there is no such file");
        }
        rejectOtherFormats(file);
        Map<Pool, Score> scores = new LinkedHashMap<>();
        int entry = 0;
        try (JsonParser parser = Json.MAPPER.createParser(Files.newInputStream(file))) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token != JsonToken.START_ARRAY) {
                    throw new IOException(file + " does not hold results of JMH: it should be an array of them, but"
                            + " has " + token.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " on line "
                            + parser.currentTokenLocation().getLineNr());
                }
                String run = assumeRounds ? file.toRealPath() + " from entry " + entry : "";
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    entry++;
                    JsonNode json = Json.MAPPER.readTree(parser);
                    OlderEntries.convert(json, run, machine);
                    JmhEntry parsed = JmhEntry.parse(json);
                    parsed.checkScore();
                    Score score = parsed.score(json);
                    scores.merge(new Pool(score.key(), score.conditions()), score, Score::pooledWith);
                }
            }
        } catch (JacksonException e) {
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

    private static void rejectOtherFormats(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(START_BYTES), StandardCharsets.UTF_8);
            if (OTHER_FORMAT.matcher(start).lookingAt()) {
                throw new IOException(file + " is a table or a log of JMH, but an interval needs the figures of each"
                        + " fork: run JMH with -rf json");
            }
        }
    }

    private static String where(int entry, JacksonException e) {
        return (entry == 0 ? "" : "in result " + entry + ", ")
                + (e.getLocation() == null ? "" : "on line " + e.getLocation().getLineNr());
    }

    /** Writes the scores of one experiment as JMH would, for {@link #read} and for other tools. */
    static void write(Path file, List<Score> scores) throws IOException {
        String rounds = Results.newRunId();
        ArrayNode entries = Json.MAPPER.createArrayNode();
        for (Score score : scores) {
            ResultKey key = score.key();
            ObjectNode entry = entries.addObject().put("benchmark", key.benchmark()).put("mode", key.mode())
                    .put("threads", key.threads()).put("rounds", rounds);
            entry.set("params", Json.MAPPER.valueToTree(key.params()));
            metric(entry.putObject("primaryMetric"), score.figure(Description.SCORE));
            ObjectNode secondary = entry.putObject("secondaryMetrics");
            score.figures().forEach((name, figure) -> {
                if (!name.equals(Description.SCORE)) {
                    metric(secondary.putObject(name), figure);
                }
            });
        }
        AtomicFile.write(file, entries.toString());
    }

    private static void metric(ObjectNode node, Figure figure) {
        JmhCorrections.putScore(node.put("scoreUnit", figure.unit()), figure.forks());
        ArrayNode rawData = node.putArray("rawData");
        figure.forks().byRound().forEach(fork -> rawData.addArray().add(fork));
    }
}
