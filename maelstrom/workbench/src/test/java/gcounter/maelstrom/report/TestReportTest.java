package gcounter.maelstrom.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.lab.document.Page;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.OwnDelays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

@Execution(ExecutionMode.CONCURRENT)
class TestReportTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @TempDir
    private Path directory;

    private String report(History history, Map<String, Object> results, List<TimedMessage> messages)
            throws IOException {
        Map<String, Object> all = new HashMap<>(Map.of("workload", Map.of(), "stats", Map.of(), "latency", Map.of(),
                "net", Map.of("types", List.of()), "version", "1"));
        all.putAll(results);
        all.put("test", Map.of("nodes", List.of("n0", "n1"), "time-limit", 1, "rate", 100.0));
        all.put("nodes", Map.of("crash", Map.of("seconds", 0.7)));
        all.put("faults", List.of(Map.of("fault", "kill", "nodes", List.of("n0"), "begin", 0.2, "end", 0.4),
                Map.of("fault", "partition", "kind", "majority", "begin", 0.3)));
        JsonNode tree = new ObjectMapper().valueToTree(all);
        Page page = new Page("A <test>").paragraph("A <read> went down.");
        new TestReport(page, ResultsJson.read(tree, TestResults.class), 1, history, new OwnDelays(), messages)
                .write(directory);
        return Files.readString(directory.resolve("report.html"));
    }

    /** The data of all charts of a page. */
    private static List<JsonNode> charts(String html) throws IOException {
        List<JsonNode> charts = new ArrayList<>();
        Matcher data = Pattern.compile("data-chart=\"([^\"]*)\"").matcher(html);
        while (data.find()) {
            charts.add(new ObjectMapper().readTree(data.group(1).replace("&quot;", "\"")));
        }
        return charts;
    }

    private static History history() {
        History history = new History();
        for (int i = 0; i < 100; i++) {
            long at = i * SECOND / 100;
            int row = history.begin(i % 3 == 0 ? Operation.ADD : Operation.READ, 2, i % 2, at, at, 1);
            history.complete(row, at + 1_000_000, Outcome.OK, History.NO_CODE);
        }
        return history;
    }

    @Test
    void tellsTheVerdictAndStandsAlone() throws IOException {
        Files.createDirectory(directory.resolve("node-logs"));
        Files.writeString(directory.resolve("node-logs/n0.log"), "");
        String html = report(history(), Map.of(), List.of());
        assertThat(html).contains("A &lt;read&gt; went down.", ">majority<", "0.7",
                "href=\"node-logs/n0.log\"").doesNotContain("n1.log", "What is wrong", "src=\"http");
        List<JsonNode> charts = charts(html);
        assertThat(charts).extracting(chart -> chart.path("title").asString()).containsExactly("Throughput",
                "Latency of adds", "Latency of reads", "Availability", "Convergence", "Latency distribution");
        assertThat(charts.get(4).path("spans")).hasToString(
                "[{\"name\":\"kill\",\"color\":\"red\",\"from\":0.2,\"to\":0.4},"
                + "{\"name\":\"partition\",\"color\":\"purple\",\"from\":0.3,\"to\":0.7}]");
        assertThat(charts.get(0).at("/series/0/y").valueStream().mapToDouble(JsonNode::asDouble).sum())
                .isCloseTo(100 / 0.05, within(0.01));
    }

    @Test
    void showsViolationsWithTheOperationsAndTheMessagesAroundThem() throws IOException {
        Map<String, Object> operation = Map.of("operation", 1, "f", "read", "value", 7L, "client", "c2", "node", "n1",
                "invoked", 10_000L, "completed", 11_000L, "type", "ok");
        Map<String, Object> violation = Map.of("what", "Read 1 went down.", "operation", 1, "around",
                List.of(operation));
        Map<String, Object> results = Map.of("workload", Map.of("reads-going-down", Map.of("violation-count", 12L,
                "violations", List.of(violation))));
        List<TimedMessage> messages = List.of(
                new TimedMessage(0, "c2", "n1", "{\"type\":\"read\"}", 10_000, List.of(10_000L), List.of()),
                new TimedMessage(1, "n1", "c2", "{\"type\":\"read_ok\",\"value\":7}", 11_000, List.of(11_000L),
                        List.of()));
        String html = report(history(), results, messages);
        assertThat(html).contains("What is wrong", "reads-going-down: 12", "Read 1 went down.", "this one",
                "0.010000");
        assertThat(html).contains("<svg ", ">read_ok 7<");
    }

    @Test
    void ofManyWrongFinalReadsAndSumsItShowsADozen() throws IOException {
        List<Map<String, Object>> errors = IntStream.range(0, 100).mapToObj(i -> Map.<String, Object>of("node", "n0",
                "client", "c" + i, "value", 5007L)).toList();
        List<List<Long>> sums = LongStream.range(0, 100).mapToObj(i -> List.of(100 * i, 100 * i + i % 2)).toList();
        String html = report(history(), Map.of("workload", Map.of("errors", errors, "acceptable", sums,
                "acceptable-count", 1_000_000L)), List.of());
        assertThat(html).contains("Acceptable: 4,500 to 4,501, 4,600, 4,700 to 4,701, ", "5,600, and 999,988 more.",
                ">c11<", "And 88 more.").doesNotContain(">c12<", "4,400", "5,700");
    }

    @Test
    void aTestThatWasCutShortHasNoRate() throws IOException {
        assertThat(report(history(), Map.of("rate", Map.of("asked", 5.0, "achieved", 5.0)), List.of()))
                .contains(">throughput<");
        assertThat(report(history(), Map.of("rate", Map.of("asked", 5.0)), List.of()))
                .doesNotContain(">throughput<");
    }

    @Test
    void tellsWhatAnOperationCostTheNodesWhereThatIsKnown() throws IOException {
        assertThat(report(history(), Map.of("node-cpu", Map.of("seconds", 3.21, "us-per-op", 123.4)), List.of()))
                .contains("node CPU per operation", ">123 µs<", "3.21 s from the nodes&#39; start");
        assertThat(report(history(), Map.of(), List.of())).doesNotContain("node CPU");
    }

    @Test
    void aTestInWhichNothingHappenedHasAReportToo() throws IOException {
        assertThat(report(new History(), Map.of(), List.of())).contains("Figures");
    }

    @Test
    void everyFaultHasItsOwnColourInTheStyleSheet() throws IOException {
        String html = report(history(), Map.of(), List.of());
        assertThat(FaultKind.values()).extracting(FaultKind::color).doesNotHaveDuplicates()
                .allMatch(color -> html.contains("--" + color + ":"));
    }
}
