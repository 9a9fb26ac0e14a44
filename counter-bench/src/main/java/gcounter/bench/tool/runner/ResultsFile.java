package gcounter.bench.tool.runner;

import com.google.common.collect.Iterables;
import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.tool.catalog.Pinning;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.JmhCorrections;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.bench.wholenode.NodeSettings;
import gcounter.lab.comparison.Case;
import gcounter.lab.run.AtomicFile;
import gcounter.services.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The journal of a run: JMH's JSON with a line for each trial. The file is complete after each fork, so a run may end
 * at any time. Main thread.
 */
final class ResultsFile {
    private static final String ROUNDS = "rounds";

    private final Path file;
    private final List<Trial> order;
    private final List<Case<Score>> groups;
    private final Map<ResultKey, JsonNode> entries = new LinkedHashMap<>();
    /** Sets this run's rounds apart from those of other runs, in case their files are joined. */
    private final String runId;
    private final boolean canPin;
    private List<Score> scores = List.of();
    private boolean hasGrown;

    /**
     * @param order    the order of the trials in the file, which decides their references
     * @param criteria decides which trials share their rounds
     * @param canPin   whether this system pins the forks that ask for it
     */
    ResultsFile(Path file, List<Trial> order, Criteria criteria, boolean canPin) throws IOException {
        this.file = file;
        this.order = order;
        this.groups = Axes.cases(Trial.unmeasured(order), criteria);
        this.canPin = canPin;
        if (Files.exists(file)) {
            scores = Results.read(file).scores();
            for (JsonNode entry : Json.MAPPER.readTree(Files.readAllBytes(file))) {
                append(entry);
            }
        }
        this.runId = entries.values().stream().map(entry -> entry.path(ROUNDS).asString("").replaceFirst("/.*", ""))
                .findFirst().orElse(Results.newRunId());
    }

    /** Adds the results of a fork, or of forks that alternated, and writes the file. */
    void add(Map<Trial, RunResult> fork, boolean alternated) throws IOException {
        for (Map.Entry<Trial, RunResult> result : fork.entrySet()) {
            append(entry(result.getKey(), result.getValue(), alternated));
        }
        AtomicFile.write(file, entries.keySet().stream().sorted(Comparator.comparingInt(this::position))
                .map(key -> entries.get(key).toString()).collect(Collectors.joining(",\n", "[\n", "\n]\n")));
        scores = Results.read(file).scores();
        hasGrown = true;
    }

    private void append(JsonNode entry) {
        ResultKey key = JmhCorrections.key(entry);
        entries.put(key, entries.containsKey(key) ? join(entries.get(key), entry) : entry);
    }

    private int position(ResultKey key) {
        return Iterables.indexOf(order, one -> one.hasKey(key));
    }

    /** Appends later forks to the earlier ones, because other tools expect one entry for each trial. */
    static JsonNode join(JsonNode earlier, JsonNode later) {
        int forks = earlier.path("forks").asInt();
        ObjectNode joined = earlier.asObject().deepCopy().put("forks", forks + later.path("forks").asInt());
        append(joined, "primaryMetric", later.get("primaryMetric"), forks);
        later.path("secondaryMetrics").forEachEntry((name, metric) ->
                append(joined.withObjectProperty("secondaryMetrics"), name, metric, forks));
        JmhCorrections.summarize(joined);
        return joined;
    }

    private static void append(ObjectNode parent, String name, JsonNode later, int earlierForks) {
        String data = later.has("rawDataHistogram") ? "rawDataHistogram" : "rawData";
        parent.putIfAbsent(name, later.asObject().deepCopy().without(data));
        ArrayNode forks = parent.withObjectProperty(name).withArrayProperty(data);
        while (forks.size() < earlierForks) {
            forks.addArray(); // a fork without the figure keeps its place, so that rounds stay together
        }
        later.path(data).forEach(fork -> forks.add(fork.deepCopy()));
    }

    /** Returns JMH's JSON without the paths of this machine, and with the name of its rounds and what was pinned. */
    private JsonNode entry(Trial one, RunResult result, boolean alternated) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(json, false, StandardCharsets.UTF_8)) {
            ResultFormatFactory.getInstance(ResultFormatType.JSON, out).writeOut(List.of(result));
        }
        int group = Iterables.indexOf(groups, each -> each.measurements().stream().anyMatch(one::isOf));
        ObjectNode entry = ((ObjectNode) Json.MAPPER.readTree(json.toByteArray()).get(0)).put("jvm", "java")
                .put("forks", result.getBenchmarkResults().size()).put(ROUNDS, runId + "/" + group);
        Optional<Pinning> pinning = one.pinning(result.getParams().getThreads(), alternated);
        if (pinning.isPresent() && canPin) {
            entry.put(Pinning.FIELD, pinning.get().label());
        } else if (!canPin && Catalog.describe(one.benchmark()).isWholeNode()) {
            entry.put(Pinning.FIELD, Pinning.IMPOSSIBLE);
        }
        if (!one.variant().name().isEmpty()) {
            entry.withObject("/params").put(one.variantParam(), one.variant().name());
        }
        entry.withArray("jvmArgs").removeIf(flag -> NodeSettings.isOption(flag.asString("")));
        JmhCorrections.correctScores(entry);
        if (one.variant().jvm().jdk() != null) {
            JmhCorrections.correctJdk(entry, one.variant().jvm().jdk());
        }
        return entry;
    }

    /** Returns whether a fork was added since the run was started or resumed. */
    boolean hasGrown() {
        return hasGrown;
    }

    /** Returns the JVM options that all forks had. */
    List<String> sharedJvmOptions() {
        return entries.values().stream()
                .map(entry -> entry.path("jvmArgs").valueStream().map(JsonNode::asString).toList())
                .reduce((shared, next) -> shared.stream().filter(next::contains).toList()).orElse(List.of());
    }

    List<Score> scores() {
        return scores;
    }
}
