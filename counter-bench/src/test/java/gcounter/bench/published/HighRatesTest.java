package gcounter.bench.published;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the table and the chart of the rates under Jepsen's Maelstrom to their raw data. */
class HighRatesTest {
    private static final Path PAGE = Repository.path("maelstrom/doc/high-rates.md");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            our node           | counter,,0,3n                                  |
            `mutex-node`       | mutex-node,,0,3n                               | counter,,0,3n
            `cas-per-add-node` | cas-per-add-node,,0,3n                         | counter,,0,3n
            `floor-node`       | floor-node,,0,3n                               | counter,,0,3n
            interval 100`      | counter,--ack local --commit-interval 100,0,3n | counter,,0,3n
            default collector  | counter,,0,30n,default                         | counter,,0,3n
            our node           | counter,,10,4n                                 |
            `mutex-node`       | mutex-node,,10,4n                              | counter,,10,4n
            `cas-per-add-node` | cas-per-add-node,,10,4n                        | counter,,10,4n
            our node           | counter,,10,30n                                |
            `mutex-node`       | mutex-node,,10,30n                             | counter,,10,30n
            `cas-per-add-node` | cas-per-add-node,,10,30n                       | counter,,10,30n
            """)
    void eachRowHasTheFiguresOfTheRawData(String endOfLabel, String command, String ours) throws IOException {
        MaelstromSeries series = MaelstromSeries.read(command);
        assertThat(series.column("round")).containsExactly("1", "2", "3", "4", "5", "6");

        String valid = Collections.frequency(series.column("valid"), "true") + " of 6";
        String range = rounded(Collections.min(series.rates())) + " to " + rounded(Collections.max(series.rates()));
        String ratio = ours == null ? "" : MaelstromSeries.read(ours).dividedBy(series);
        double messages = series.sum("messages-between-servers") / series.sum("operations");

        assertThat(Files.readString(PAGE)).contains(String.format(Locale.ROOT, "%s | %s | %s | %s | %s | %.2f |",
                endOfLabel, valid, rounded(series.meanRate()), range, ratio, messages));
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

    private static void addGroup(DotPlot chart, String heading, String load) throws IOException {
        chart.add(heading, row("our node", "blue", "counter,," + load));
        chart.add(heading, row("a mutex", "orange", "mutex-node,," + load));
        chart.add(heading, row("usual solution", "slate", "cas-per-add-node,," + load));
    }

    private static DotPlot.Row row(String label, String color, String command) throws IOException {
        MaelstromSeries series = MaelstromSeries.read(command);
        double mean = series.meanRate();
        List<Double> rates = series.rates();
        return new DotPlot.Row(label, color, 0, mean, mean, rates, rounded(mean)); // the line from 0 serves as a bar
    }

    private static String rounded(double rate) {
        int step = rate < 1000 ? 1 : 10;
        return String.format(Locale.ROOT, "%,d", step * Math.round(rate / step));
    }
}
