package gcounter.bench.published;

import static gcounter.bench.published.Prose.rounded;
import static gcounter.lab.document.text.Numbers.format;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing.Screen;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the table and the chart of the rates under Jepsen's Maelstrom to their sweeps. */
class HighRatesTest {
    private static final Path PAGE = Repository.path("maelstrom/doc/high-rates.md");
    private static final String RATE = "achieved";
    /** The tests of this series ran in turns, so each was awake for a sixth of the time that its rate covers. */
    private static final String IN_TURNS = "no-latency";
    private static final int SIDES = 6;

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0 | `3n` | our node;                       no-latency;  counter;
            0 | `3n` | our node again, as a control;   no-latency;  control;          counter
            0 | `3n` | `mutex-node`;                   no-latency;  mutex-node;       counter
            0 | `3n` | `cas-per-add-node`;             no-latency;  cas-per-add-node; counter
            0 | `3n` | `floor-node`;                   no-latency;  floor-node;       counter
            0 | `3n` | our node, without the variable; no-latency;  default-jvm;      counter
            0 | `30n` | our node;                      interval;    none;
            0 | `30n` | with `--commit-interval 25`;   interval;    25ms;             none
            10 | `4n` | our node;                      latency;     counter, 4n clients;
            10 | `4n` | `mutex-node`;                  latency;     mutex-node, 4n clients;        counter, 4n clients
            10 | `4n` | `cas-per-add-node`;            latency;     cas-per-add-node, 4n clients;  counter, 4n clients
            10 | `30n` | our node;                     latency;     counter, 30n clients;
            10 | `30n` | `mutex-node`;                 latency;     mutex-node, 30n clients;       counter, 30n clients
            10 | `30n` | `cas-per-add-node`;           latency;     cas-per-add-node, 30n clients; counter, 30n clients
            """)
    void eachRowHasTheFiguresOfItsTests(String label, String sweep, String variant, String reference)
            throws IOException {
        MaelstromSeries series = series(sweep, variant);
        List<Double> rates = series.figures(RATE);
        String valid = Collections.frequency(series.column("valid"), "true") + " of " + rates.size();
        String range = format(Collections.min(rates)) + " to " + format(Collections.max(rates));
        String cells = String.join(" | ", label, valid, format(series.median(RATE)), range,
                format(series.median("add-p50")), format(series.median("messages-per-operation")));
        String ratio = reference == null ? "" : " " + series.dividedBy(series(sweep, reference), RATE);

        series.requireAllRounds();
        assertThat(Files.readAllLines(PAGE)).contains("| " + cells + " |" + ratio + " |");
    }

    @Test
    void theControlIsWithinFivePercent() throws IOException {
        ExpectedRatio control = series(IN_TURNS, "control").ratioTo(series(IN_TURNS, "counter"), RATE);

        assertThat(control.low()).isGreaterThan(0.95);
        assertThat(control.high()).isLessThan(1.05);
    }

    @ParameterizedTest
    @CsvSource({"3 nodes", "25 nodes"})
    void theReadmesTestWithPartitionsIsValid(String nodes) throws IOException {
        MaelstromSeries series = series("partitions", nodes);

        assertThat(series.column("valid")).containsOnly("true");
        assertThat(series.column("info")).containsOnly("0");
    }

    @Test
    void theReadmeHasTheLeadsOfTheRawData() throws IOException {
        double withoutLatency = series("no-latency", "counter").ratioTo(series("no-latency", "cas-per-add-node"), RATE)
                .value();

        assertThat(Prose.numbersOfTheReadme()).containsSubsequence(
                rounded(lead("cas-per-add-node", "4n"), 0),
                rounded(lead("cas-per-add-node", "30n"), 0),
                rounded(withoutLatency, 1),
                rounded(lead("mutex-node", "4n"), 1));
    }

    private static double lead(String node, String clients) throws IOException {
        return series("latency", "counter, " + clients + " clients")
                .ratioTo(series("latency", node + ", " + clients + " clients"), RATE).value();
    }

    @ParameterizedTest
    @CsvSource({"high-rates.svg, WIDE", "high-rates-narrow.svg, NARROW"})
    void theChartShowsTheRawData(String file, Screen screen) throws IOException {
        DotPlot chart = DotPlot.ofValues("Operations per second under Jepsen's Maelstrom");
        String noLatency = "No latency, 3 clients for each node";
        addGroup(chart, noLatency, "no-latency", "");
        chart.add(noLatency, row("no work at all", "teal", series("no-latency", "floor-node")));
        addGroup(chart, "10 ms of latency, 4 clients for each node", "latency", ", 4n clients");
        addGroup(chart, "10 ms of latency, 30 clients for each node", "latency", ", 30n clients");
        Path drawn = Files.writeString(Path.of("target", file), chart.svg(screen).text());

        assertThat(PAGE.resolveSibling(file)).as("a copy of %s", drawn.toAbsolutePath()).hasSameTextualContentAs(drawn);
    }

    private static void addGroup(DotPlot chart, String heading, String sweep, String clients) throws IOException {
        chart.add(heading, row("our node", "blue", series(sweep, "counter" + clients)));
        chart.add(heading, row("a mutex", "orange", series(sweep, "mutex-node" + clients)));
        chart.add(heading, row("usual solution", "slate", series(sweep, "cas-per-add-node" + clients)));
    }

    /** The line from 0 serves as a bar. */
    private static DotPlot.Row row(String label, String color, MaelstromSeries series) {
        double median = series.median(RATE);
        return new DotPlot.Row(label, color, 0, median, median, series.figures(RATE), format(median));
    }

    private static MaelstromSeries series(String sweep, String variant) throws IOException {
        MaelstromSeries series = MaelstromSeries.read("maelstrom-" + sweep, variant);
        return sweep.equals(IN_TURNS) ? series.times(RATE, SIDES) : series;
    }
}
