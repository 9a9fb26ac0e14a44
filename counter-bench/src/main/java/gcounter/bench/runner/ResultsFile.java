package gcounter.bench.runner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.results.JmhEntry;
import gcounter.bench.results.Results;
import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;

/**
 * The journal of a run: JMH's JSON with a line for each case. The file is complete after each fork, so a run may end at
 * any time. Main thread.
 */
final class ResultsFile {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final List<BenchmarkCase> order;
    private final List<JsonNode> earlier = new ArrayList<>();
    private final Map<BenchmarkCase, RunResult> measured = new LinkedHashMap<>();
    private final Map<BenchmarkCase, JsonNode> lines = new HashMap<>();
    private List<JsonNode> entries = earlier;
    private List<Score> scores = List.of();

    /**
     * @param order the order of the cases in the file, which decides their references
     * @param keep  whether to keep the results that are in the file
     */
    ResultsFile(Path file, List<BenchmarkCase> order, boolean keep) throws IOException {
        this.file = file;
        this.order = order;
        if (keep && Files.exists(file)) {
            JSON.readTree(file.toFile()).forEach(earlier::add);
            earlier.forEach(entry -> JmhEntry.correctScores((ObjectNode) entry)); // an older version did not
            scores = Results.read(file).scores();
        } else {
            Files.deleteIfExists(file);
        }
    }

    /** Adds the results of a fork, and writes the file. */
    void add(Map<BenchmarkCase, RunResult> fork) throws IOException {
        for (Map.Entry<BenchmarkCase, RunResult> result : fork.entrySet()) {
            add(result.getKey(), result.getValue());
        }
        // A run that was interrupted in its first round may have stored a later variant, but not its reference.
        List<String> variants = order.stream().map(one -> one.variant().name()).toList();
        Map<Object, JsonNode> joined = new LinkedHashMap<>();
        Stream.concat(earlier.stream(), order.stream().filter(lines::containsKey).map(lines::get))
                .forEach(entry -> joined.merge(identity(entry), entry, ResultsFile::join));
        entries = joined.values().stream()
                .sorted(Comparator.comparing(line ->
                        variants.indexOf(line.at("/params/" + ScoreGroup.VARIANT).asText())))
                .toList();
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(fresh, entries.stream().map(JsonNode::toString)
                .collect(Collectors.joining(",\n", "[\n", "\n]\n")));
        Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        scores = Results.read(file).scores();
    }

    private void add(BenchmarkCase one, RunResult fork) throws IOException {
        List<BenchmarkResult> forks = new ArrayList<>();
        if (measured.containsKey(one)) {
            forks.addAll(measured.get(one).getBenchmarkResults());
        }
        forks.addAll(fork.getBenchmarkResults());
        RunResult all = new RunResult(fork.getParams(), forks);
        measured.put(one, all);
        lines.put(one, line(one, all));
    }

    private static Object identity(JsonNode entry) {
        return Stream.of("benchmark", "mode", "measuredMode", "params").map(entry::path).toList();
    }

    /** Appends the forks of a resumed run to the earlier ones, because other tools expect one entry for each case. */
    static JsonNode join(JsonNode earlier, JsonNode later) {
        int forks = earlier.path("forks").asInt();
        ObjectNode joined = earlier.<ObjectNode>deepCopy().put("forks", forks + later.path("forks").asInt());
        append(joined, "primaryMetric", later.get("primaryMetric"), forks);
        later.path("secondaryMetrics").forEachEntry((name, metric) ->
                append(joined.withObjectProperty("secondaryMetrics"), name, metric, forks));
        JmhEntry.correctScores(joined);
        return joined;
    }

    private static void append(ObjectNode parent, String name, JsonNode later, int earlierForks) {
        String data = later.has("rawDataHistogram") ? "rawDataHistogram" : "rawData";
        parent.putIfAbsent(name, later.<ObjectNode>deepCopy().without(data));
        ArrayNode forks = parent.withObjectProperty(name).withArrayProperty(data);
        while (forks.size() < earlierForks) {
            forks.addArray(); // a fork without the figure keeps its place, so that rounds stay together
        }
        later.path(data).forEach(fork -> forks.add(fork.<JsonNode>deepCopy()));
    }

    /** Returns JMH's JSON without the paths of this machine. */
    private static JsonNode line(BenchmarkCase one, RunResult result) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(json, false, StandardCharsets.UTF_8)) {
            ResultFormatFactory.getInstance(ResultFormatType.JSON, out).writeOut(List.of(result));
        }
        JsonNode entries = JSON.readTree(json.toByteArray());
        ObjectNode entry = ((ObjectNode) entries.get(0)).put("jvm", "java")
                .put("forks", result.getBenchmarkResults().size());
        if (!one.variant().name().isEmpty()) {
            entry.withObject("/params").put(ScoreGroup.VARIANT, one.variant().name());
        }
        entry.withArray("jvmArgs").removeIf(flag -> !flag.asText().startsWith("-X"));
        JmhEntry.correctScores(entry);
        if (one.variant().jvm().jdk() != null) {
            JmhEntry.correctJdk(entry, one.variant().jvm().jdk());
        }
        return entry;
    }

    /** Returns the results since the run was started or resumed. */
    Collection<RunResult> measured() {
        return measured.values();
    }

    /** Returns the JVM options that all forks had. */
    List<String> sharedJvmOptions() {
        return entries.stream().map(entry -> entry.path("jvmArgs").valueStream().map(JsonNode::asText).toList())
                .reduce((shared, next) -> shared.stream().filter(next::contains).toList()).orElse(List.of());
    }

    List<Score> scores() {
        return scores;
    }
}
