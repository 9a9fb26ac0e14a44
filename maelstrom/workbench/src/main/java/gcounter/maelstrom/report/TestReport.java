package gcounter.maelstrom.report;

import gcounter.lab.document.Page;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.Machine;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.report.lamport.Excerpt;
import gcounter.maelstrom.report.lamport.SpaceTimeDiagram;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.DelayResult;
import gcounter.maelstrom.results.ErrorCount;
import gcounter.maelstrom.results.FaultResult;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.maelstrom.results.NetResult;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.StoredResults;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.OwnDelays;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes {@code report.html}: a test's figures, violations, charts, faults and options on one page.
 *
 * @param page     a page that already has the verdict
 * @param seconds  how long clients sent operations. A signal or a crash makes that less than the time limit
 * @param messages the messages that were kept
 */
public record TestReport(Page page, TestResults results, double seconds, History history, OwnDelays ownDelays,
                         List<TimedMessage> messages) {
    private static final double LITTLE = 0.001;
    private static final long NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Writes the report to the directory of the test. */
    public void write(Path directory) throws IOException {
        List<String> nodes = results.test().nodes();
        Analysis analysis = Analysis.of(history, nodes.size(), (long) (seconds * NANOS));
        cause();
        figures(analysis.lags().acknowledged());
        new ViolationSection(page, results, messages).write();
        errors();
        RunCharts charts = new RunCharts(page, analysis, ownDelays, nodes, results);
        page.section("Over time");
        if (!results.faults().isEmpty()) {
            page.paragraph("Bars above a chart show when each fault was active. These times are shaded.");
        }
        charts.overTime();
        page.section("Over the whole test");
        charts.distribution();
        messageTypes();
        faults();
        test();
        files(directory);
        page.write(directory.resolve("report.html"));
    }

    private void cause() {
        CauseResult cause = results.cause();
        if (cause == null) {
            return;
        }
        page.section("The cause").listing(String.join("\n", cause.lines()));
        Excerpt excerpt = Excerpt.ofCause(messages, cause);
        if (!excerpt.messages().isEmpty()) {
            page.figure(SpaceTimeDiagram.of(excerpt),
                    "The messages of the first list. Time runs downwards, and is not to scale.");
        }
    }

    private void figures(long acknowledged) {
        StatsResult stats = results.stats();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("operations", Numbers.format(stats.count()), "final reads included"));
        rows.add(List.of("ok", Numbers.format(stats.okCount()), ""));
        rows.add(List.of("fail", Numbers.format(stats.failCount()), "certainly did not happen"));
        rows.add(List.of("info", Numbers.format(stats.infoCount()), "in doubt: may have happened"));
        addFigure(rows, ResultFigure.THROUGHPUT, "operations over " + Numbers.format(seconds) + " s");
        rows.add(latency("add", results.latency().add()));
        rows.add(latency("read", results.latency().read()));
        addOwnDelay(rows, results.latency().workbench());
        if (results.nodeCpu() != null) {
            addFigure(rows, ResultFigure.NODE_CPU,
                    Numbers.format(results.nodeCpu().seconds()) + " s from the nodes' start to the final reads");
        }
        addFigure(rows, ResultFigure.CORES, "after the warm-up");
        addFigure(rows, ResultFigure.COLD_CPU, "while the nodes were new");
        addFigure(rows, ResultFigure.WARM_CPU, "once their code was compiled");
        addFigure(rows, ResultFigure.MESSAGES, "between nodes and services");
        addFigure(rows, ResultFigure.MESSAGE_RATE, "the same, after the warm-up");
        rows.add(List.of("sum of the acknowledged adds", Numbers.format(acknowledged), ""));
        page.section("Figures").table(List.of("figure", "#value", ""), rows);
    }

    private static void addOwnDelay(List<List<String>> rows, DelayResult delay) {
        if (delay != null && delay.all().count() > 0) {
            rows.add(List.of("the workbench's own delay, p99", Numbers.format(delay.all().p99()) + " ms",
                    "included in the latencies: at least " + delay.tailPercent() + " % of the slowest 1 %"));
        }
    }

    private void addFigure(List<List<String>> rows, ResultFigure figure, String note) {
        double value = figure.of(results);
        if (!Double.isNaN(value)) {
            rows.add(List.of(figure.noun(), figure.text(value), note));
        }
    }

    private void errors() {
        if (!results.errors().isEmpty()) {
            page.section("Errors that clients received").table(List.of("#count", "#code", "error", "text", "from"),
                    results.errors().stream().map(TestReport::row).toList());
        }
        if (results.errors().size() == ErrorCount.MOST_STORED) {
            page.paragraph("The results keep only the " + ErrorCount.MOST_STORED + " most frequent kinds.");
        }
    }

    private static List<String> row(ErrorCount error) {
        return List.of(Numbers.format(error.count()), Objects.toString(error.code(), ""), error.name(), error.text(),
                String.join(" ", error.nodes()));
    }

    private static List<String> latency(String operation, LatencyResult.Percentiles latency) {
        String figures = latency.count() == 0 ? "–"
                : Stream.of(latency.p50(), latency.p99(), latency.p999(), latency.max()).map(Numbers::format)
                        .collect(Collectors.joining(" / ")) + " ms";
        return List.of("latency of " + operation + "s, p50 / p99 / p99.9 / max", figures,
                "from the scheduled start to the reply");
    }

    private void messageTypes() {
        DotPlot plot = DotPlot.ofValues("Messages per operation, by type, with the total count in parentheses");
        for (NetResult.TypeCount type : results.net().types()) {
            double each = (double) type.msgCount() / Math.max(1, history.size());
            String text = perOperation(each) + " (" + Numbers.format(type.msgCount()) + ")";
            plot.add(type.link(), new DotPlot.Row(type.type(), "blue", 0, each, each, List.of(), text));
        }
        page.drawing(plot, "");
    }

    private static String perOperation(double messages) {
        return messages < LITTLE ? "< " + LITTLE : Numbers.format(messages);
    }

    private void faults() {
        if (!results.faults().isEmpty()) {
            page.section("Faults").table(List.of("fault", "target", "#from (s)", "#to (s)"),
                    results.faults().stream().map(this::row).toList());
        }
    }

    private List<String> row(FaultResult fault) {
        Fault.Target target = fault.target();
        String whom = target.nodes() == null ? Objects.toString(target.kind(), "") : String.join(" ", target.nodes());
        String note = fault.cutsNoLink() ? " (cut no link)" : "";
        return List.of(fault.fault().toString(), whom + note, Numbers.format(fault.begin()),
                Numbers.format(results.endOf(fault)));
    }

    private void test() {
        List<List<String>> rows = new ArrayList<>();
        StoredResults.asText(ResultsJson.tree(results.test())).forEach((name, value) -> rows.add(List.of(name, value)));
        results.conditions().forEach((name, value) -> rows.add(List.of(name, value)));
        rows.add(List.of("workbench", results.version()));
        rows.add(List.of("machine", Machine.describe()));
        page.section("The test").table(List.of("option", "value"), rows);
    }

    private void files(Path directory) {
        List<Html> links = new ArrayList<>();
        for (String node : results.test().nodes()) {
            for (Profile profile : Profile.values()) {
                links.add(link(directory, "profile/" + profile.file(node), "flame graph of " + node));
            }
            links.add(link(directory, "profile/" + node + ".jfr", "flight recording of " + node));
        }
        links.addAll(List.of(link(directory, "results.json", "all results, for programs"),
                link(directory, "history.jsonl", "every operation"),
                link(directory, "messages.jsonl", "the first messages")));
        results.test().nodes().forEach(node -> links.add(link(directory, "node-logs/" + node + ".log", "what " + node
                + " wrote to stderr")));
        page.section("Files").html(Html.of("<ul>%s</ul>", links));
    }

    private Html link(Path directory, String file, String what) {
        return Files.exists(directory.resolve(file)) ? Html.of("<li><a href=\"%1$s\">%1$s</a>: %2$s</li>", file, what)
                : Html.NONE;
    }
}
