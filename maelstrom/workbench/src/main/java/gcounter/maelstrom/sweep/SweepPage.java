package gcounter.maelstrom.sweep;

import gcounter.lab.document.DataTable;
import gcounter.lab.document.Page;
import gcounter.lab.document.plot.Chart;
import gcounter.lab.document.plot.Chart.Axis;
import gcounter.lab.document.plot.Chart.Scale;
import gcounter.lab.document.plot.ScatterPlot;
import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.Block;
import gcounter.lab.report.HtmlRenderer;
import gcounter.lab.run.Environment;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.LatencyResult.Percentiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Writes a sweep's page. At one rate it draws the ratios between the series, and latency over messages. At several
 * rates it draws latency over throughput, and marks the knees.
 *
 * @param curves those of the report
 */
record SweepPage(SweepReport report, Grid grid, List<Curve> curves, TestLinks links) {
    private static final String CAPTION = "Lines are the 99th percentile, dashes the median. Each dot is one rate. "
            + "Where tests were repeated, dots are medians, and upright lines reach from the best repetition to the "
            + "worst. A ring marks the knee: the highest rate at which 99 % of the operations that were due began, the "
            + "99th percentile was within ten times the variant's best, or within the bound of a search, and every "
            + "test was valid. A red cross marks a rate at which a test was not valid or came to no verdict. Latency "
            + "counts from when an operation was due, so it includes the wait for a free client.";
    private static final String RATIOS =
            "The variants are compared round by round. In parentheses is the 95 % confidence interval.";
    private static final String TRADE = "A dot is the median latency of a variant's adds, and a ring is "
            + "their 99th percentile. Lower and further left is better. Repeated tests are summarised by medians. "
            + "The other latencies on this page include the reads.";
    private static final Axis LATENCY = new Axis("latency (ms)", Scale.LOG);

    /**
     * Writes {@code report.html}.
     *
     * @param command the sweep's command line
     */
    void write(String command) throws IOException {
        Page page = new Page(grid.hasOneRate() ? "At " + Numbers.format(grid.rates().get(0)) + " operations per second"
                : "Throughput against latency");
        HtmlRenderer.append(page, report.notes(links.directory()));
        report.warnings().forEach(page::paragraph);
        curves.stream().filter(curve -> curve.says() != null)
                .forEach(curve -> page.paragraph(curve.label() + " " + curve.says() + "."));
        Optional<Environment> environment = new SweepDirectory(links.directory()).run().earlier();
        differences(page, environment.map(Environment::variantDescriptions).orElse(List.of()));
        if (grid.hasOneRate()) {
            latencyOverMessages(page);
        } else {
            page.table(List.of("variant", "#knee, operations/s", "#p50 ms there", "#p99 ms there"), knees())
                    .chart(latency(), CAPTION + withoutLatencies())
                    .chart(throughput(), "The achieved rate against the requested one. On the dashed line they are "
                            + "equal.");
        }
        int repetitions = report.table().repetitions();
        List<String> head = new ArrayList<>(report.table().head());
        head.add(1, "tests");
        page.section("Figures")
                .paragraph(grid.isSearch() ? "One test for each line, and medians of " + repetitions
                        + " next to the knee." : repetitions == 1 ? "One test for each line."
                        : "Medians of up to " + repetitions + " tests for each line.")
                .table(new DataTable(head, figures()).withoutEmptyColumns())
                .paragraph("Under \"tests\", a number links to a test, and a name to a flame graph.")
                .section("How it was measured")
                .listing(command)
                .paragraph("Nodes and workbench shared the machine. Each test has a JVM of its own. sweep.csv has "
                        + "every test.");
        environment.ifPresent(run -> run.description().forEach(page::paragraph));
        page.write(links.directory().resolve("report.html"));
    }

    /** Adds the laboratory's report. Over several rates, a table of ratios takes the place of its long plot. */
    private void differences(Page page, List<String> series) {
        if (report.comparisons().isEmpty()) {
            series.forEach(page::paragraph);
            return;
        }
        List<Block> blocks = new ArrayList<>();
        report.coldWarning().map(Block.Paragraph::new).ifPresent(blocks::add);
        if (grid.hasOneRate()) {
            report.answers().ratios().ifPresent(blocks::add);
        } else {
            Block table = new Block.Table(report.ratioTable());
            blocks.add(new Block.Folded("All ratios", List.of(table, new Block.Paragraph(RATIOS))));
        }
        HtmlRenderer.append(page, report.answers().opening(blocks, series, List.of()));
    }

    private void latencyOverMessages(Page page) {
        ScatterPlot plot = new ScatterPlot("Latency of an add in ms", "messages between servers per operation");
        for (Curve curve : curves) {
            RateStep step = curve.steps().get(0);
            double messages = step.median(SweepFigure.MESSAGES);
            double p50 = step.ofAdds(Percentiles::p50);
            double p99 = step.ofAdds(Percentiles::p99);
            String verdict = step.valid() == Verdict.VALID ? "" : ", " + step.verdict();
            String details = Numbers.format(messages) + " messages, add p50 " + Numbers.format(p50) + " ms, p99 "
                    + Numbers.format(p99) + " ms" + verdict;
            plot.add(curve.label(), details, messages, p50, p99);
        }
        if (plot.size() > 1) {
            page.section("Latency against messages").drawing(plot, TRADE);
        }
    }

    private List<List<String>> knees() {
        List<List<String>> rows = new ArrayList<>();
        for (Curve curve : curves) {
            RateStep knee = curve.kneeStep();
            rows.add(List.of(curve.label(), curve.kneeText(), knee == null ? "" : Numbers.format(knee.p50()),
                    knee == null ? "" : Numbers.format(knee.p99())));
        }
        return rows;
    }

    /** The report's rows, with links to their tests, and with invalid verdicts highlighted. */
    private List<List<Object>> figures() throws IOException {
        List<List<Object>> rows = new ArrayList<>();
        for (Curve curve : curves) {
            for (RateStep step : curve.steps()) {
                List<Object> row = new ArrayList<>(report.table().rows().get(rows.size()));
                row.add(1, links.of(curve.label(), step.rate()));
                if (step.valid() != Verdict.VALID) {
                    row.set(report.table().head().indexOf("verdict") + 1,
                            Html.of("<strong class=\"mark invalid\">%s</strong>", step.verdict()));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    private Chart latency() {
        Chart chart = new Chart("Latency against throughput", new Axis("operations per second", Scale.LOG), LATENCY);
        for (int i = 0; i < curves.size(); i++) {
            Curve curve = curves.get(i);
            String color = Chart.color(i);
            double[] achieved = column(curve, RateStep::achieved);
            chart.dottedLine(curve.label() + ", p99", color, achieved, column(curve, RateStep::p99))
                    .dashes(curve.label() + ", p50", color, achieved, column(curve, RateStep::p50));
            if (report.table().repetitions() > 1) {
                chart.ranges(curve.label() + ", p99 range", color, achieved, column(curve, RateStep::p99Least),
                        column(curve, RateStep::p99Most));
            }
            RateStep knee = curve.kneeStep();
            if (knee != null) {
                chart.ring(curve.label() + ", knee", color, knee.achieved(), knee.p99());
            }
            if (curve.steps().stream().anyMatch(step -> step.valid() != Verdict.VALID)) {
                chart.crosses(curve.label() + ", not valid", "red", achieved,
                        column(curve, step -> step.valid() == Verdict.VALID ? Double.NaN : step.p99()));
            }
        }
        return chart;
    }

    /** The rates of each series at which there is nothing to draw. */
    private String withoutLatencies() {
        String all = curves.stream().filter(curve -> !curve.steps().stream().allMatch(RateStep::hasLatencies))
                .map(curve -> curve.label() + " at " + curve.steps().stream().filter(step -> !step.hasLatencies())
                        .map(step -> Numbers.format(step.rate())).collect(Collectors.joining(", ")) + "/s")
                .collect(Collectors.joining("; "));
        return all.isEmpty() ? "" : " Here there are " + TestFigures.NO_LATENCIES + ": " + all + ". Nothing that was "
                + "due after the warm-up was answered.";
    }

    private Chart throughput() {
        double[] rates = curves.stream().flatMapToDouble(curve -> curve.steps().stream().mapToDouble(RateStep::rate))
                .sorted().toArray();
        Chart chart = new Chart("Throughput", new Axis("operations per second asked for", Scale.LOG),
                new Axis("operations per second begun", Scale.LOG)).dashes("as asked", "slate", rates, rates);
        for (int i = 0; i < curves.size(); i++) {
            chart.dottedLine(curves.get(i).label(), Chart.color(i), column(curves.get(i), RateStep::rate),
                    column(curves.get(i), RateStep::achieved));
        }
        return chart;
    }

    private static double[] column(Curve curve, ToDoubleFunction<RateStep> figure) {
        return curve.steps().stream().mapToDouble(figure).toArray();
    }
}
