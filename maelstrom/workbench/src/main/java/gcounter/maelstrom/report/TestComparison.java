package gcounter.maelstrom.report;

import gcounter.lab.document.Page;
import gcounter.lab.document.plot.Chart;
import gcounter.lab.document.plot.Chart.Axis;
import gcounter.lab.document.plot.Chart.Scale;
import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.document.text.TextTable;
import gcounter.lab.report.RatioLabel;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.NotATestException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares two stored tests, as text and as a page. */
public record TestComparison(StoredTest a, StoredTest b) {
    private static final List<String> OPTIONS = List.of("option", "A", "B");
    private static final List<String> CONDITIONS = List.of("measured with", "A", "B");
    private static final List<String> FIGURES = List.of("figure", "#A", "#B", "#B / A");

    /** @throws NotATestException when one of the directories is missing or is not a test's */
    public static TestComparison of(Path a, Path b) throws NotATestException {
        return new TestComparison(StoredTest.load(a), StoredTest.load(b));
    }

    /** The results of Jepsen's Maelstrom have no options, so the command lines take their place. */
    private List<List<String>> options() {
        if (!a.stored().options().isEmpty() && !b.stored().options().isEmpty()) {
            return differences(a.stored().options(), b.stored().options());
        }
        Optional<String> left = a.command();
        Optional<String> right = b.command();
        return left.isPresent() && left.equals(right) ? List.of()
                : List.of(List.of("command line", left.orElse("unknown"), right.orElse("unknown")));
    }

    /** Tests of versions that recorded no conditions differ in all of them. */
    private List<List<String>> conditions() {
        return differences(a.results().conditions(), b.results().conditions());
    }

    private static List<List<String>> differences(Map<String, String> left, Map<String, String> right) {
        return names(left, right).filter(name -> !Objects.equals(left.get(name), right.get(name)))
                .map(name -> List.of(name, left.getOrDefault(name, "–"), right.getOrDefault(name, "–"))).toList();
    }

    private List<List<String>> figures() {
        Map<String, Double> left = a.stored().figures();
        Map<String, Double> right = b.stored().figures();
        return names(left, right).map(name -> figure(name, left.getOrDefault(name, Double.NaN),
                right.getOrDefault(name, Double.NaN))).flatMap(Optional::stream).toList();
    }

    private static Optional<List<String>> figure(String name, double one, double other) {
        return one == 0 && other == 0 ? Optional.empty() : Optional.of(List.of(name, Numbers.format(one),
                Numbers.format(other), RatioLabel.times(other / one)));
    }

    private static Stream<String> names(Map<String, ?> some, Map<String, ?> others) {
        return Stream.concat(some.keySet().stream(), others.keySet().stream()).distinct();
    }

    /** The comparison for a terminal. */
    public String text() {
        List<List<String>> options = options();
        List<List<String>> conditions = conditions();
        return "A  " + a.directory() + "  " + a.verdict() + "\nB  " + b.directory() + "  " + b.verdict() + "\n\n"
                + (options.isEmpty() ? "Both had the same options.\n" : TextTable.of(OPTIONS, options)) + "\n"
                + (conditions.isEmpty() ? "" : TextTable.of(CONDITIONS, conditions) + "\n")
                + TextTable.of(FIGURES, figures());
    }

    /**
     * The comparison for a browser.
     *
     * @param link returns the link for a test's directory
     */
    public Page page(Function<Path, String> link) {
        Page page = new Page("Two tests side by side").table(List.of("", "test", "verdict"),
                List.of(row("A", a, link), row("B", b, link)));
        page.section("Ratios").table(List.of("figure", "#B / A", "#A", "#B"),
                Stream.of(ResultFigure.values()).flatMap(figure -> ratio(figure).stream()).toList());
        List<List<String>> options = options();
        page.section("Options that differ");
        if (options.isEmpty()) {
            page.paragraph("None: both had the same options.");
        } else {
            page.table(OPTIONS, options);
        }
        List<List<String>> conditions = conditions();
        if (!conditions.isEmpty()) {
            page.section("Conditions that differ").table(CONDITIONS, conditions);
        }
        page.section("Over time");
        Axis time = new Axis("time (s)", Scale.LINEAR);
        curves(page, new Chart("Operations per second", time, new Axis("succeeded (/s)", Scale.LINEAR)),
                test -> LiveLog.figures(test.directory(), "rate"));
        curves(page, new Chart("99th percentile of the latency", time, new Axis("latency (ms)", Scale.LOG)),
                test -> LiveLog.figures(test.directory(), "p99"));
        page.section("Latency");
        for (String operation : List.of("add", "read")) {
            curves(page, RunCharts.distribution("Latency of " + operation + "s"), test -> test.latencies(operation));
        }
        page.section("All figures")
                .paragraph("Latencies are in milliseconds, counted from when an operation was due.")
                .table(FIGURES, figures());
        return page;
    }

    /** A row of the table of ratios. Empty if neither test measured the figure. */
    private Optional<List<String>> ratio(ResultFigure figure) {
        double left = figure.of(a.results());
        double right = figure.of(b.results());
        return Double.isNaN(left) && Double.isNaN(right) ? Optional.empty() : Optional.of(
                List.of(figure.noun(), RatioLabel.times(right / left), figure.text(left), figure.text(right)));
    }

    private static List<Object> row(String name, StoredTest test, Function<Path, String> link) {
        return List.of(name, Html.of("<a href=\"%s\">%s</a>", link.apply(test.directory()), test.directory()),
                test.verdict());
    }

    /** Adds a chart with one curve for each test. */
    private void curves(Page page, Chart chart, Function<StoredTest, double[][]> curve) {
        double[][] left = curve.apply(a);
        double[][] right = curve.apply(b);
        page.chart(chart.line("A", Chart.color(0), left[0], left[1]).line("B", Chart.color(1), right[0], right[1]), "");
    }
}
