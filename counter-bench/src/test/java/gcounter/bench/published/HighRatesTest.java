package gcounter.bench.published;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static gcounter.bench.published.MaelstromSeries.sideBySide;
import static gcounter.bench.published.MaelstromSeries.wholeTests;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing.Screen;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the table and the chart of the rates under Jepsen's Maelstrom to their raw data. */
class HighRatesTest {
    private static final Path PAGE = Repository.path("maelstrom/doc/high-rates.md");
    private static final String RATE = "ok-per-second";

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0 | `3n` | our node;                              none,counter,,0,3n
            0 | `3n` | `mutex-node`;                          none,mutex-node,,0,3n
            0 | `3n` | `cas-per-add-node`;                    none,cas-per-add-node,,0,3n
            0 | `3n` | `floor-node`;                          none,floor-node,,0,3n
            0 | `30n` | ours with `--commit-interval 25`;     none,counter,--commit-interval 25,0,30n
            0 | `30n` | the same, with `--nemesis partition`; partition,counter,--commit-interval 25,0,30n
            10 | `2n` | our node;                             none,counter,,10,2n
            10 | `2n` | `mutex-node`;                         none,mutex-node,,10,2n
            10 | `4n` | our node;                             none,counter,,10,4n
            10 | `4n` | ours with `--slots 1`;                none,counter,--slots 1,10,4n
            10 | `4n` | `mutex-node`;                         none,mutex-node,,10,4n
            10 | `4n` | `cas-per-add-node`;                   none,cas-per-add-node,,10,4n
            10 | `30n` | our node;                            none,counter,,10,30n
            10 | `30n` | `mutex-node`;                        none,mutex-node,,10,30n
            10 | `30n` | `cas-per-add-node`;                  none,cas-per-add-node,,10,30n
            10 | `30n` | ours with `--commit-interval 25`;    none,counter,--commit-interval 25,10,30n
            """)
    void eachRowHasTheFiguresOfItsWholeTests(String label, String command) throws IOException {
        MaelstromSeries series = wholeTests(command);
        List<Double> rates = series.figures(RATE);
        String valid = Collections.frequency(series.column("valid"), "true") + " of " + rates.size();
        double messages = series.mean("messages-between-servers") / series.mean("operations");

        assertThat(series.column("round")).as("the rounds of %s", command).isIn(MaelstromSeries.ROUNDS, List.of("1"));
        assertThat(rates).as("%s, against ok and seconds", RATE).isEqualTo(series.perSecond("ok"));
        assertThat(tableRow(label)).contains(String.format(Locale.ROOT, "| %s | %s | %s | %.1f | %.2f |",
                valid, rounded(series.mean(RATE)), range(rates), series.mean("add-p50-ms"), messages));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0 | `3n` | `mutex-node`;                       no-latency,counter;  no-latency,mutex
            0 | `3n` | `cas-per-add-node`;                 no-latency,counter;  no-latency,cas-per-add
            0 | `3n` | `floor-node`;                       no-latency,counter;  no-latency,floor
            0 | `30n` | ours with `--commit-interval 25`;  no-latency,counter;  no-latency,command
            10 | `4n` | `mutex-node`;                      latency,counter-4n;  latency,mutex-4n
            10 | `30n` | `mutex-node`;                     latency,counter-30n; latency,mutex-30n
            10 | `30n` | ours with `--commit-interval 25`; latency,counter-30n; latency,command
            """)
    void theRatiosComeFromRoundsSideBySide(String label, String ours, String theirs) throws IOException {
        String ratio = sideBySide(ours).dividedBy(sideBySide(theirs), RATE);

        assertThat(tableRow(label)).endsWith("| " + ratio + " |");
    }

    @ParameterizedTest
    @CsvSource({"2n, mutex-node", "4n, cas-per-add-node", "30n, cas-per-add-node"})
    void theOtherRatiosComeFromWholeTests(String clients, String node) throws IOException {
        MaelstromSeries ours = wholeTests("none,counter,,10," + clients);
        MaelstromSeries theirs = wholeTests("none," + node + ",,10," + clients);
        String ratio = ours.dividedBy(theirs, RATE);

        assertThat(tableRow("10 | `" + clients + "` | `" + node + "`")).endsWith("| " + ratio + " |");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Together they gain;       jvm,command;        jvm,no-options;     ok-per-second
            This option alone gains;  jvm,command;        jvm,collector-only; ok-per-second
            in their last third only; jvm,command;        jvm,collector-only; ok-per-second-in-last-third
            That ratio is;            no-latency,counter; no-latency,control; ok-per-second
            """)
    void theTextHasTheRatiosOfTheJvmOptionsAndTheControl(String words, String ours, String theirs, String figure)
            throws IOException {
        String ratio = sideBySide(ours).dividedBy(sideBySide(theirs), figure);

        assertThat(Files.readString(PAGE)).contains(words + " " + ratio);
    }

    @Test
    void theReadmesTestWithPartitionsIsValidWith3And25Nodes() throws IOException {
        MaelstromSeries series = wholeTests("partition,counter,,0,1n");

        assertThat(series.column("node-count")).containsExactly("3", "25");
        assertThat(series.column("valid")).containsOnly("true");
    }

    @ParameterizedTest
    @CsvSource({"high-rates.svg, WIDE", "high-rates-narrow.svg, NARROW"})
    void theChartShowsTheRawData(String file, Screen screen) throws IOException {
        DotPlot chart = DotPlot.ofValues("Operations per second under Jepsen's Maelstrom");
        addGroup(chart, "No latency, 3 clients for each node", "0,3n");
        addGroup(chart, "10 ms of latency, 4 clients for each node", "10,4n");
        addGroup(chart, "10 ms of latency, 30 clients for each node", "10,30n");
        Path drawn = Files.writeString(Path.of("target", file), chart.svg(screen).text());

        assertThat(PAGE.resolveSibling(file)).as("a copy of %s", drawn.toAbsolutePath()).hasSameTextualContentAs(drawn);
    }

    private static String tableRow(String label) throws IOException {
        return Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| " + label + " |"))
                .collect(onlyElement());
    }

    private static void addGroup(DotPlot chart, String heading, String load) throws IOException {
        chart.add(heading, row("our node", "blue", "counter,," + load));
        chart.add(heading, row("a mutex", "orange", "mutex-node,," + load));
        chart.add(heading, row("usual solution", "slate", "cas-per-add-node,," + load));
    }

    private static DotPlot.Row row(String label, String color, String command) throws IOException {
        MaelstromSeries series = wholeTests("none," + command);
        double mean = series.mean(RATE);
        List<Double> rates = series.figures(RATE);
        return new DotPlot.Row(label, color, 0, mean, mean, rates, rounded(mean)); // the line from 0 serves as a bar
    }

    private static String range(List<Double> rates) {
        return rates.size() == 1 ? "" : rounded(Collections.min(rates)) + " to " + rounded(Collections.max(rates));
    }

    private static String rounded(double rate) {
        int step = rate < 1000 ? 1 : 10;
        return String.format(Locale.ROOT, "%,d", step * Math.round(rate / step));
    }
}
