package gcounter.bench.suite;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.bench.report.Contest;
import gcounter.bench.report.JmhEntry;
import gcounter.bench.report.Results;
import gcounter.bench.report.Score;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;

/**
 * The results of a run as it goes on: JMH's JSON with a line for each contender, complete after each fork, so that a
 * run may end at any time. A resumed run adds lines of its own; who reads the file joins them. Main thread.
 */
final class ResultsFile {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path file;
    private final List<Contender> order;
    private final List<String> earlier = new ArrayList<>();
    private final Map<Contender, RunResult> measured = new LinkedHashMap<>();
    private final Map<Contender, String> lines = new HashMap<>();

    /**
     * @param order the order of the contenders in the file; all are compared with the first
     * @param keep  whether the file goes on, or begins anew
     */
    ResultsFile(Path file, List<Contender> order, boolean keep) throws IOException {
        this.file = file;
        this.order = order;
        if (keep && Files.exists(file)) {
            JSON.readTree(file.toFile()).forEach(entry -> earlier.add(entry.toString()));
        } else {
            Files.deleteIfExists(file);
        }
    }

    /** Adds what a fork has measured, and writes the file. */
    void add(Contender contender, RunResult fork) throws IOException {
        List<BenchmarkResult> forks = new ArrayList<>();
        if (measured.containsKey(contender)) {
            forks.addAll(measured.get(contender).getBenchmarkResults());
        }
        forks.addAll(fork.getBenchmarkResults());
        RunResult all = new RunResult(fork.getParams(), forks);
        measured.put(contender, all);
        lines.put(contender, line(contender, all));
        List<String> both = new ArrayList<>(earlier);
        order.stream().filter(lines::containsKey).map(lines::get).forEach(both::add);
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.writeString(fresh, "[\n" + String.join(",\n", both) + "\n]\n");
        Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    /** JMH's JSON without what concerns nobody else: where this machine keeps its JVM, and the launcher's options. */
    private static String line(Contender contender, RunResult result) throws IOException {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(json, false, StandardCharsets.UTF_8)) {
            ResultFormatFactory.getInstance(ResultFormatType.JSON, out).writeOut(List.of(result));
        }
        JsonNode entries = JSON.readTree(json.toByteArray());
        ObjectNode entry = ((ObjectNode) entries.get(0)).put("jvm", "java")
                .put("forks", result.getBenchmarkResults().size());
        if (!contender.variant().name().isEmpty()) {
            entry.withObject("/params").put(Contest.VARIANT, contender.variant().name());
        }
        entry.withArray("jvmArgs").removeIf(flag -> !flag.asText().startsWith("-X"));
        JmhEntry.correctScores(entry);
        if (contender.variant().jvm().jdk() != null) {
            JmhEntry.correctJdk(entry, contender.variant().jvm().jdk());
        }
        return entry.toString();
    }

    /** What this run has measured, without what an earlier one left. */
    Collection<RunResult> measured() {
        return measured.values();
    }

    /** What there is until now. */
    Results read() throws IOException {
        return Results.read(file);
    }

    List<Score> scores() throws IOException {
        return Files.exists(file) ? read().scores() : List.of();
    }
}
