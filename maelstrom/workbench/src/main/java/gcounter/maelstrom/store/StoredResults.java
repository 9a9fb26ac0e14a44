package gcounter.maelstrom.store;

import gcounter.maelstrom.console.LiveFile;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.edn.EdnReader;
import gcounter.services.flags.FileErrors;
import gcounter.services.json.Json;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.filter.FilteringParserDelegate;
import tools.jackson.core.filter.TokenFilter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The one reader of stored results: {@code results.json} of every release, for tests and loads, and Maelstrom's
 * {@code results.edn}. Immutable.
 *
 * @param results the results without {@code workload}, which may list millions of acceptable sums
 * @param reason  why the test is not valid, or has no verdict; empty if it is valid
 * @param options the options that the file has, by name, as text
 * @param figures the measured numbers that the file has, by their keys, such as "latency add p50"
 */
public record StoredResults(TestResults results, String reason, Map<String, String> options,
                            Map<String, Double> figures) {
    /** What is known of a test whose results can't be read. */
    public static final StoredResults NONE = new StoredResults(TestResults.NONE, "", Map.of(), Map.of());

    private static final String VERDICT = "valid?";
    private static final String WORKLOAD = "workload";
    private static final String OPTIONS = "test";
    private static final List<String> MEASURED = List.of("rate", "node-cpu", "latency", "stats", "availability", "net");
    private static final String REASON = "reason";
    private static final TokenFilter ONLY_VERDICT = new TokenFilter() {
        @Override
        public TokenFilter includeProperty(String name) {
            return name.equals(VERDICT) || name.equals(REASON) ? INCLUDE_ALL : null;
        }
    };
    private static final TokenFilter SHORT_WORKLOAD = new TokenFilter() {
        @Override
        public TokenFilter includeProperty(String name) {
            return name.equals(WORKLOAD) ? ONLY_VERDICT : INCLUDE_ALL;
        }
    };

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
        boolean isEdn = file.endsWith(MaelstromResults.NAME);
        return of(isEdn ? parseEdn(file, name) : parseJson(file, name, SHORT_WORKLOAD), name);
    }

    /** Reads a {@code results.json} with its {@code workload}. Otherwise like {@link #read}. */
    public static TestResults readWhole(Path file, String name) throws NotATestException {
        return bind(parseJson(file, name, TokenFilter.INCLUDE_ALL), name);
    }

    /** Reads the options of a test that has no results, from the first line of its {@code live.jsonl}. */
    public static StoredResults ofUnfinished(Path directory) {
        try {
            return LiveLog.head(directory) instanceof ObjectNode head ? of(head, LiveFile.NAME) : NONE;
        } catch (NotATestException _) {
            return NONE;
        }
    }

    private static ObjectNode parseJson(Path file, String name, TokenFilter filter) throws NotATestException {
        try (JsonParser parser = new FilteringParserDelegate(Json.MAPPER.createParser(file.toFile()), filter,
                TokenFilter.Inclusion.INCLUDE_ALL_AND_PATH, true)) {
            JsonNode value = Json.MAPPER.readTree(parser);
            if (value instanceof ObjectNode tree && tree.has(VERDICT) && tree.path(OPTIONS).isObject()) {
                return tree;
            }
            throw new NotATestException(name + " does not hold a test's results");
        } catch (StreamConstraintsException _) {
            throw new NotATestException(name + " has a value that is too long or too deeply nested");
        } catch (JacksonIOException e) {
            throw new NotATestException(name + " can't be read: " + FileErrors.describe(e.getCause()));
        } catch (JacksonException e) {
            throw new NotATestException(name + " ends early or is not JSON, as its line " + e.getLocation().getLineNr()
                    + " shows");
        }
    }

    static ObjectNode parseEdn(Path file, String name) throws NotATestException {
        try {
            if (EdnReader.read(Files.readString(file)) instanceof ObjectNode tree && tree.has(VERDICT)
                    && tree.has(WORKLOAD)) {
                return tree;
            }
            throw new NotATestException(name + " does not hold a test's results");
        } catch (CharacterCodingException _) {
            throw new NotATestException(name + " is not text in UTF-8");
        } catch (IllegalArgumentException e) {
            throw new NotATestException(name + " " + e.getMessage());
        } catch (IOException e) {
            throw new NotATestException(name + " can't be read: " + FileErrors.describe(e));
        }
    }

    private static TestResults bind(JsonNode tree, String name) throws NotATestException {
        try {
            return ResultsJson.read(tree, TestResults.class);
        } catch (JacksonException e) {
            throw new NotATestException(name + " does not hold a test's results: " + keys(e) + " has a wrong value");
        }
    }

    private static String keys(JacksonException failure) {
        if (!failure.getPath().isEmpty()) {
            return failure.getPath().stream().map(JacksonException.Reference::getPropertyName)
                    .filter(Objects::nonNull).collect(Collectors.joining(" ", "'", "'"));
        }
        return "a key";
    }

    /** Takes options and figures from the tree, so that a key which an older release lacks stays absent. */
    private static StoredResults of(ObjectNode tree, String name) throws NotATestException {
        String reason = reason(tree);
        TestResults results = bind(tree.without(WORKLOAD), name);
        Map<String, String> options = new TreeMap<>(asText(tree.path(OPTIONS)));
        if (results.test() != null && results.test().nodes() != null) {
            options.put("nodes", Integer.toString(results.test().nodes().size()));
        }
        Map<String, Double> figures = new LinkedHashMap<>();
        MEASURED.forEach(key -> collect(key, tree.path(key), figures));
        return new StoredResults(results, reason, options, figures);
    }

    /** The first check with the test's verdict has the reason. */
    private static String reason(JsonNode tree) {
        JsonNode verdict = tree.path(VERDICT);
        if (verdict.booleanValue(false)) {
            return "";
        }
        if (tree.path("partial").booleanValue(false) && !verdict.isBoolean()) {
            return "It was interrupted.";
        }
        return tree.propertyStream().filter(check -> verdict.equals(check.getValue().get(VERDICT))).findFirst()
                .map(check -> check.getValue().path(REASON).asString(maelstromsReason(check)))
                .orElse("");
    }

    /** Maelstrom's checks give no reason. One that could not run has its exception, as without gnuplot. */
    private static String maelstromsReason(Map.Entry<String, JsonNode> check) {
        Optional<String> exception = check.getValue().findPath("error").asString("").lines().findFirst();
        return "The check '" + check.getKey() + "' did not pass: " + exception.orElse("see results.edn") + ".";
    }

    private static void collect(String name, JsonNode node, Map<String, Double> figures) {
        node.doubleValueOpt().ifPresent(number -> figures.put(name, number));
        node.properties().forEach(field -> collect(name + " " + field.getKey(), field.getValue(), figures));
    }

    /** Formats each of the options for a table, in their order. */
    public static Map<String, String> asText(JsonNode options) {
        Map<String, String> texts = new LinkedHashMap<>();
        options.properties().forEach(option -> texts.put(option.getKey(), plain(option.getValue())));
        return texts;
    }

    private static String plain(JsonNode value) {
        if (value.isNull() || value.isArray() && value.isEmpty()) {
            return "none";
        }
        return value.isArray() ? value.valueStream().map(word -> word.asString("")).collect(Collectors.joining(" "))
                : value.asString("").replaceAll("\\.0$", "");
    }
}
