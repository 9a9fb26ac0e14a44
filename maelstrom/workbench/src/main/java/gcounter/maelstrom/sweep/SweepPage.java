package gcounter.maelstrom.sweep;

import gcounter.lab.document.Page;
import gcounter.lab.document.plot.Chart;
import gcounter.lab.document.plot.Chart.Axis;
import gcounter.lab.document.plot.Chart.Scale;
import gcounter.lab.document.plot.ScatterPlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.Block;
import gcounter.lab.report.HtmlRenderer;
import gcounter.lab.run.Environment;
import gcounter.maelstrom.check.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Renders a sweep's page. At one rate it draws the ratios between the series, and latency over messages. At several
 * rates it draws latency over throughput, and marks the knees.
 *
 * @param curves those of the report
 */
record SweepPage(SweepReport report, Grid grid, List<Curve> curves, TestLinks links) {
    private static final String CAPTION = "Lines are the 99th percentile of the adds, dashes their median. Each dot is "
            + "one rate. Where tests were repeated, dots are medians, and upright lines reach from the best repetition "
            + "to the worst. A ring marks the knee: the highest rate at which the clients kept up, every test was "
            + "valid, and the 99th percentile of adds and reads together was within ten times the variant's best, or "
            + "within the bound of a search. A red cross marks a rate at which a test was not valid or came to no "
            + "verdict.";
    private static final String RATIOS =
            "The variants are compared round by round. In parentheses is the 95 % confidence interval.";
    private static final String TRADE = "A dot is the median latency of a variant's adds, and a ring is "
            + "their 99th percentile. Lower and further left is better. Repeated tests are summarised by medians.";
    private static final String FROM_DUE =
            "Latency counts from when an operation was due, so it includes the wait for a free client. ";
    private static final Axis LATENCY = new Axis("latency of an add (ms)", Scale.LOG);

    /** @param command the sweep's command line */
    String html(String command) {
        Page page = new Page(report.title());
        HtmlRenderer.append(page, report.notes(links.directory()));
        report.warnings().forEach(page::paragraph);
        report.table().knees().forEach(page::paragraph);
        Optional<Environment> environment = new SweepDirectory(links.directory()).run().earlier();
        differences(page, environment.map(Environment::variantDescriptions).orElse(List.of()));
        if (grid.hasOneRate()) {
            latencyOverMessages(page);
        } else {
            page.table(List.of("variant", "#knee, operations/s", "#add p50 ms there", "#add p99 ms there"), knees())
                    .chart(latency(), CAPTION + withoutLatencies())
                    .chart(throughput(), "The achieved rate against the requested one. On the dashed line they are "
                            + "equal.");
        }
        int repetitions = report.table().repetitions();
        StepTable.Column tests = new StepTable.Column("tests", row -> links.of(row.curve().label(), row.step().rate()));
        page.section("Figures")
                .paragraph(grid.isSearch() ? "One test for each line, and medians of " + repetitions
                        + " next to the knee." : repetitions == 1 ? "One test for each line."
                        : "Medians of up to " + repetitions + " tests for each line.")
                .table(report.table().main(List.of(tests)))
                .paragraph("Under \"tests\", a number links to a test, and a name to a flame graph. Messages are those "
                        + "between servers. " + (grid.isUnderJepsen() ? "" : FROM_DUE)
                        + "Below, \"all\" means adds and reads together.")
                .table(report.table().details())
                .section("How it was measured")
                .listing(command)
                .paragraph("Nodes and clients shared the machine. Each test has a JVM of its own. sweep.csv has every "
                        + "test.");
        environment.ifPresent(run -> run.description().forEach(page::paragraph));
        return page.text();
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
            RateStep step = curve.steps().getFirst();
            double messages = step.median(SweepFigure.MESSAGES);
            double p50 = step.median(SweepFigure.ADD_P50);
            double p99 = step.median(SweepFigure.ADD_P99);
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
        return curves.stream().map(curve -> List.of(curve.label(), curve.kneeText(),
                atKnee(curve, SweepFigure.ADD_P50), atKnee(curve, SweepFigure.ADD_P99))).toList();
    }

    private static String atKnee(Curve curve, SweepFigure figure) {
        RateStep knee = curve.kneeStep();
        return knee == null ? "" : Numbers.format(knee.median(figure));
    }

    private Chart latency() {
        Axis rate = new Axis("operations per second", Scale.LOG);
        Chart chart = new Chart("Latency of adds against throughput", rate, LATENCY);
        for (int i = 0; i < curves.size(); i++) {
            Curve curve = curves.get(i);
            String color = Chart.color(i);
            double[] achieved = column(curve, RateStep::achieved);
            double[] medians = column(curve, step -> step.median(SweepFigure.ADD_P50));
            chart.dottedLine(curve.label() + ", add p99", color, achieved, column(curve, SweepPage::addP99))
                    .dashes(curve.label() + ", add p50", color, achieved, medians);
            if (report.table().repetitions() > 1) {
                chart.ranges(curve.label() + ", add p99 range", color, achieved,
                        column(curve, step -> step.least(SweepFigure.ADD_P99)),
                        column(curve, step -> step.most(SweepFigure.ADD_P99)));
            }
            RateStep knee = curve.kneeStep();
            if (knee != null) {
                chart.ring(curve.label() + ", knee", color, knee.achieved(), addP99(knee));
            }
            if (curve.steps().stream().anyMatch(step -> step.valid() != Verdict.VALID)) {
                chart.crosses(curve.label() + ", not valid", "red", achieved,
                        column(curve, step -> step.valid() == Verdict.VALID ? Double.NaN : addP99(step)));
            }
        }
        return chart;
    }

    private static double addP99(RateStep step) {
        return step.median(SweepFigure.ADD_P99);
    }

    /** Names the series and rates at which there is nothing to draw. */
    private String withoutLatencies() {
        String all = curves.stream()
                .flatMap(curve -> curve.steps().stream().filter(step -> !Double.isFinite(addP99(step)))
                        .map(step -> curve.label() + " at " + Numbers.format(step.rate()) + "/s"))
                .collect(Collectors.joining("; "));
        return all.isEmpty() ? "" : " Here there are " + TestFigures.NO_LATENCIES + ": " + all + ".";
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
