package gcounter.maelstrom.report;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.TokenFilter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.program.Conditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of a stored test, read from {@code results.json} or {@code results.edn}.
 *
 * @param json the results; only the options if the test is still running
 */
public record StoredResults(JsonNode json) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> FIGURES = List.of("rate", "node-cpu", "latency", "stats", "availability", "net");
    /** Skips the details of the checks, which may list millions of acceptable sums. */
    private static final TokenFilter SHORT = new TokenFilter() {
        @Override
        public TokenFilter includeProperty(String name) {
            return name.equals("workload") ? null : INCLUDE_ALL;
        }
    };

    /** Wraps results that are still in memory. */
    public static StoredResults of(Map<String, Object> results) {
        return new StoredResults(JSON.valueToTree(results));
    }

    /** The file with a test's results. Maelstrom's own tests have only {@code results.edn}. */
    public static Path file(Path directory) {
        Path own = directory.resolve("results.json");
        Path edn = directory.resolve(MaelstromResults.NAME);
        return Files.exists(own) || !Files.exists(edn) ? own : edn;
    }

    /**
     * Reads the file that {@link #file} returned.
     *
     * @param name the file's name in error messages
     * @throws NotATestException if the file is unreadable or does not hold a test's results
     */
    public static StoredResults read(Path file, String name) throws NotATestException {
        if (file.endsWith(MaelstromResults.NAME)) {
            return MaelstromResults.read(file, name);
        }
        try (JsonParser parser = new FilteringParserDelegate(JSON.createParser(file.toFile()), SHORT,
                TokenFilter.Inclusion.INCLUDE_ALL_AND_PATH, true)) {
            JsonNode json = JSON.readTree(parser);
            if (json == null || !json.has("valid?") || !json.path("test").isObject()) {
                throw new NotATestException(name + " does not hold a test's results");
            }
            return new StoredResults(json);
        } catch (JsonProcessingException e) {
            throw new NotATestException(name + " ends early or is not JSON, as its line " + e.getLocation().getLineNr()
                    + " shows");
        } catch (IOException e) {
            throw new NotATestException(name + " can't be read: " + e);
        }
    }

    public Verdict valid() {
        return Verdict.ofLabel(json.path("valid?").asText());
    }

    /** The number at a JSON pointer. NaN if it is missing, or is a percentile of zero operations. */
    public double figure(String pointer) {
        JsonPointer place = JsonPointer.compile(pointer);
        boolean noLatencies = pointer.startsWith("/latency/") && !pointer.endsWith("/count")
                && json.at(place.head()).path("count").asLong() == 0;
        return noLatencies ? Double.NaN : json.at(place).asDouble(Double.NaN);
    }

    /** A percentile of an operation's latency in milliseconds, or NaN if none succeeded. */
    public double latency(String operation, String figure) {
        return figure("/latency/" + operation + "/" + figure);
    }

    /** All measured numbers, by their paths in the results. */
    public Map<String, Double> figures() {
        Map<String, Double> figures = new LinkedHashMap<>();
        FIGURES.forEach(name -> collect(name, json.path(name), figures));
        return figures;
    }

    private static void collect(String name, JsonNode node, Map<String, Double> figures) {
        if (node.isNumber()) {
            figures.put(name, node.doubleValue());
        }
        node.properties().forEach(field -> collect(name + " " + field.getKey(), field.getValue(), figures));
    }

    /** The number of faults of each kind, such as "2 kill, 1 pause". Empty if there were none. */
    public String faults() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        json.path("faults").forEach(fault -> counts.merge(fault.path("fault").asText(), 1, Integer::sum));
        return counts.entrySet().stream().map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    /** The node's program and its arguments. */
    public String node() {
        String bin = json.at("/test/bin").asText();
        return Stream.concat(Stream.of(bin.substring(bin.lastIndexOf('/') + 1)),
                json.at("/test/arguments").valueStream().map(JsonNode::asText)).collect(Collectors.joining(" "));
    }

    /** The test's options, by name. */
    public Map<String, String> options() {
        Map<String, String> options = new TreeMap<>();
        json.path("test").properties().forEach(field -> options.put(field.getKey(), field.getKey().equals("nodes")
                ? Integer.toString(field.getValue().size()) : plain(field.getValue())));
        return options;
    }

    /** The conditions of the measurement, by name. Empty for tests of older versions. */
    public Map<String, String> conditions() {
        Map<String, String> conditions = new LinkedHashMap<>();
        json.path(Conditions.NAME).properties().forEach(field -> conditions.put(field.getKey(),
                field.getValue().asText()));
        return conditions;
    }

    static String plain(JsonNode value) {
        if (value.isNull() || value.isArray() && value.isEmpty()) {
            return "none";
        }
        return value.isArray() ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "))
                : value.asText().replaceAll("\\.0$", "");
    }
}
