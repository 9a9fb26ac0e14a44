package gcounter.bench.runner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.results.AtomicFile;
import gcounter.bench.results.JmhCorrections;
import gcounter.bench.results.Results;
import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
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
    private final Preparation preparation;
    private final List<BenchmarkCase> order;
    private final List<JsonNode> earlier = new ArrayList<>();
    private final Map<BenchmarkCase, RunResult> measured = new LinkedHashMap<>();
    private final Map<BenchmarkCase, JsonNode> lines = new HashMap<>();
    private List<JsonNode> entries = earlier;
    private List<Score> scores = List.of();

    /** Runs once, just before the first result is written. */
    interface Preparation {
        void run() throws IOException;
    }

    /** The fields that set the entries of one run apart. */
    private record Identity(JsonNode benchmark, JsonNode mode, JsonNode measuredMode, JsonNode params) {
        Identity(JsonNode entry) {
            this(entry.path("benchmark"), entry.path("mode"), entry.path("measuredMode"), entry.path("params"));
        }
    }

    /**
     * @param order the order of the cases in the file, which decides their references
     * @param keep  whether to keep the results that are in the file
     */
    ResultsFile(Path file, List<BenchmarkCase> order, boolean keep, Preparation preparation) throws IOException {
        this.file = file;
        this.order = order;
        this.preparation = preparation;
        if (keep && Files.exists(file)) {
            scores = Results.read(file).scores();
            JSON.readTree(file.toFile()).forEach(earlier::add);
        }
    }

    /** Adds the results of a fork, and writes the file. */
    void add(Map<BenchmarkCase, RunResult> fork) throws IOException {
        for (Map.Entry<BenchmarkCase, RunResult> result : fork.entrySet()) {
            add(result.getKey(), result.getValue());
        }
        // A run that was interrupted in its first round may have stored a later variant, but not its reference.
        List<String> variants = order.stream().map(one -> one.variant().name()).toList();
        List<JsonNode> all = new ArrayList<>(earlier);
        order.stream().filter(lines::containsKey).map(lines::get).forEach(all::add);
        Map<Identity, JsonNode> joined = new LinkedHashMap<>();
        for (JsonNode entry : all) {
            Identity identity = new Identity(entry);
            JsonNode known = joined.get(identity);
            joined.put(identity, known == null ? entry : join(known, entry));
        }
        entries = joined.values().stream()
                .sorted(Comparator.comparing(line ->
                        variants.indexOf(line.at("/params/" + ScoreGroup.VARIANT).asText())))
                .toList();
        if (scores.isEmpty()) {
            preparation.run();
        }
        AtomicFile.write(file, entries.stream().map(JsonNode::toString)
                .collect(Collectors.joining(",\n", "[\n", "\n]\n")));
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

    /** Appends the forks of a resumed run to the earlier ones, because other tools expect one entry for each case. */
    static JsonNode join(JsonNode earlier, JsonNode later) throws IOException {
        int forks = earlier.path("forks").asInt();
        ObjectNode joined = earlier.<ObjectNode>deepCopy().put("forks", forks + later.path("forks").asInt());
        append(joined, "primaryMetric", later.get("primaryMetric"), forks);
        later.path("secondaryMetrics").forEachEntry((name, metric) ->
                append(joined.withObjectProperty("secondaryMetrics"), name, metric, forks));
        JmhCorrections.correctScores(joined);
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
        JmhCorrections.correctScores(entry);
        if (one.variant().jvm().jdk() != null) {
            JmhCorrections.correctJdk(entry, one.variant().jvm().jdk());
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
