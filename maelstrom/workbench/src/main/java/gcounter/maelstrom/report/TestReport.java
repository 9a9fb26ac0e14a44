package gcounter.maelstrom.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Html;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.plot.Page;
import gcounter.maelstrom.profile.Profile;
import gcounter.maelstrom.program.Conditions;
import gcounter.maelstrom.report.lamport.Excerpt;
import gcounter.maelstrom.report.lamport.SpaceTimeDiagram;
import gcounter.maelstrom.report.lamport.TimedMessage;
import gcounter.maelstrom.workload.History;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes {@code report.html}: a test's figures, violations, charts, faults and options on one page. */
public final class TestReport {
    private static final double LITTLE = 0.001;
    private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Page page;
    private final JsonNode results;
    private final History history;
    private final List<TimedMessage> messages;
    private final List<String> nodes;

    /**
     * @param page     a page that already has the verdict
     * @param results  the content of {@code results.json}
     * @param messages the messages that were kept
     */
    public TestReport(Page page, Map<String, Object> results, History history, List<TimedMessage> messages) {
        this.page = page;
        this.results = new ObjectMapper().valueToTree(results);
        this.history = history;
        this.messages = messages;
        this.nodes = this.results.at("/test/nodes").valueStream().map(JsonNode::asText).toList();
    }

    /** Writes the report to the directory of the test. */
    public void write(Path directory) throws IOException {
        Analysis analysis = Analysis.of(history, nodes.size(), results.at("/test/time-limit").asLong() * NANOS);
        cause();
        figures(analysis.lags().acknowledged());
        new ViolationSection(page, results, messages).write();
        errors();
        RunCharts charts = new RunCharts(page, analysis, nodes, results);
        page.section("Over time");
        if (!results.path("faults").isEmpty()) {
            page.paragraph("Bars above a chart show when each fault was active. These times are shaded.");
        }
        charts.overTime();
        page.section("Over the whole test");
        charts.distribution();
        messages();
        faults();
        test();
        files(directory);
        page.write(directory.resolve("report.html"));
    }

    private void cause() {
        JsonNode lines = results.at("/cause/lines");
        if (lines.isEmpty()) {
            return;
        }
        page.section("The cause").listing(lines.valueStream().map(JsonNode::asText).collect(Collectors.joining("\n")));
        Excerpt excerpt = Excerpt.ofCause(messages, results);
        if (!excerpt.messages().isEmpty()) {
            page.figure(SpaceTimeDiagram.of(excerpt), "The same messages. Time runs downwards, and is not to scale.");
        }
    }

    private void figures(long acknowledged) {
        JsonNode stats = results.path("stats");
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("operations", figure(stats.path("count")), "final reads included"));
        rows.add(List.of("ok", figure(stats.path("ok-count")), ""));
        rows.add(List.of("fail", figure(stats.path("fail-count")), "certainly did not happen"));
        rows.add(List.of("info", figure(stats.path("info-count")), "in doubt: may have happened"));
        addFigure(rows, Figure.THROUGHPUT, "operations over " + results.at("/test/time-limit").asText() + " s");
        rows.add(latency("add"));
        rows.add(latency("read"));
        addFigure(rows, Figure.NODE_CPU,
                figure(results.at("/node-cpu/seconds")) + " s from the nodes' start to the final reads");
        addFigure(rows, Figure.COLD_CPU, "while the nodes were new");
        addFigure(rows, Figure.WARM_CPU, "once their code was compiled");
        addFigure(rows, Figure.MESSAGES, "between nodes and services");
        rows.add(List.of("sum of the acknowledged adds", Numbers.format(acknowledged), ""));
        page.section("Figures").table(List.of("figure", "#value", ""), rows);
    }

    private void addFigure(List<List<String>> rows, Figure figure, String note) {
        double value = figure.of(new StoredResults(results));
        if (!Double.isNaN(value)) {
            rows.add(List.of(figure.noun(), figure.text(value), note));
        }
    }

    private void errors() {
        if (!results.path("errors").isEmpty()) {
            page.section("Errors that clients received").table(List.of("#count", "#code", "error", "text",
                    "from"), results.path("errors").valueStream().map(error -> List.of(figure(error.path("count")),
                            error.path("code").asText(), error.path("name").asText(), error.path("text").asText(),
                            StoredResults.plain(error.path("nodes")))).toList());
        }
    }

    private List<String> latency(String operation) {
        JsonNode latency = results.path("latency").path(operation);
        String figures = latency.path("count").asLong() == 0 ? "–" : Stream.of("p50", "p99", "p99.9", "max")
                .map(name -> figure(latency.path(name))).collect(Collectors.joining(" / ")) + " ms";
        return List.of("latency of " + operation + "s, p50 / p99 / p99.9 / max", figures,
                "from the scheduled start to the reply");
    }

    private static String figure(JsonNode number) {
        return Numbers.format(number.asDouble(Double.NaN));
    }

    private void messages() {
        DotPlot plot = DotPlot.ofValues("Messages per operation, by type, with the total count in parentheses");
        for (JsonNode type : results.at("/net/types")) {
            double each = type.path("msg-count").asDouble() / Math.max(1, history.size());
            plot.add(type.path("link").asText(), new DotPlot.Row(type.path("type").asText(), "blue", 0, each, each,
                    List.of(), perOperation(each) + " (" + figure(type.path("msg-count")) + ")", ""));
        }
        page.drawing(plot, "");
    }

    private static String perOperation(double messages) {
        return messages < LITTLE ? "< " + LITTLE : Numbers.format(messages);
    }

    private void faults() {
        if (!results.path("faults").isEmpty()) {
            page.section("Faults").table(List.of("fault", "target", "#from (s)", "#to (s)"), results.path("faults")
                    .valueStream().map(fault -> List.of(fault.path("fault").asText(),
                            StoredResults.plain(fault.has("nodes") ? fault.path("nodes") : fault.path("kind")),
                            figure(fault.path("begin")), Numbers.format(RunCharts.end(results, fault)))).toList());
        }
    }

    private void test() {
        List<List<String>> rows = new ArrayList<>();
        results.path("test").properties().forEach(option ->
                rows.add(List.of(option.getKey(), StoredResults.plain(option.getValue()))));
        results.path(Conditions.NAME).properties().forEach(condition ->
                rows.add(List.of(condition.getKey(), condition.getValue().asText())));
        rows.add(List.of("workbench", results.path("version").asText()));
        rows.add(List.of("machine", Machine.describe()));
        page.section("The test").table(List.of("option", "value"), rows);
    }

    private void files(Path directory) {
        List<Html> links = new ArrayList<>();
        for (String node : nodes) {
            for (Profile profile : Profile.values()) {
                links.add(link(directory, "profile/" + profile.file(node), "flame graph of " + node));
            }
            links.add(link(directory, "profile/" + node + ".jfr", "flight recording of " + node));
        }
        links.addAll(List.of(link(directory, "results.json", "all results, for programs"),
                link(directory, "history.jsonl", "every operation"),
                link(directory, "messages.jsonl", "the first messages")));
        nodes.forEach(node -> links.add(link(directory, "node-logs/" + node + ".log", "what " + node
                + " wrote to stderr")));
        page.section("Files").html(Html.of("<ul>%s</ul>", links));
    }

    private Html link(Path directory, String file, String what) {
        return Files.exists(directory.resolve(file)) ? Html.of("<li><a href=\"%1$s\">%1$s</a>: %2$s</li>", file, what)
                : Html.NONE;
    }
}
