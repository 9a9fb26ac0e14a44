package gcounter.bench.published;

import static gcounter.bench.published.Prose.rounded;
import static gcounter.lab.document.text.Numbers.format;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.plot.Drawing.Screen;
import gcounter.lab.document.plot.ScatterPlot;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the tables of the node's options, and the README's chart of the commit interval, to their sweeps. */
class SweepFiguresTest {
    private static final Path PAGE = Repository.path("counter-node/doc/options.md");
    private static final List<Integer> INTERVALS = List.of(0, 1, 2, 5);
    /** The {@code --repeat} of the commands on the page and in the README. */
    private static final int ROUNDS = 6;
    private static final String RATE = "achieved";
    private static final String MESSAGES = "messages-per-operation";
    private static final String P50 = "add-p50";
    private static final String P99 = "add-p99";
    private static final String CPU = "node-cpu-us-per-op";

    @ParameterizedTest
    @FieldSource("INTERVALS")
    void eachIntervalHasTheFiguresOfItsTests(int millis) throws IOException {
        MaelstromSeries series = interval(millis);
        String cpu = millis == 0 ? "" : " " + series.dividedBy(interval(0), CPU);

        assertThat(Files.readAllLines(PAGE)).contains("| " + millis + " ms | " + trade(series) + " |" + cpu + " |");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 8})
    void aFewClientsHaveTheRatesAndMessagesOfTheirTests(int clients) throws IOException {
        assertThat(Files.readAllLines(PAGE)).contains(
                "| " + clients + " | operations per second | " + bothSides(clients, RATE) + " |",
                "| " + clients + " | messages between servers for an operation | " + bothSides(clients, MESSAGES)
                        + " |");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void manyClientsHaveTheLatenciesAndMessagesOfTheirTests(int slots) throws IOException {
        assertThat(Files.readAllLines(PAGE)).contains("| " + slots + " | " + trade(slots(slots, 300)) + " |");
    }

    @ParameterizedTest
    @CsvSource({"commit-interval.svg, WIDE", "commit-interval-narrow.svg, NARROW"})
    void theChartShowsTheRawData(String file, Screen screen) throws IOException {
        ScatterPlot chart = new ScatterPlot("For each commit interval, the latency of an add in ms",
                "messages between servers per operation");
        for (int millis : INTERVALS) {
            MaelstromSeries series = interval(millis);
            double p50 = series.median(P50);
            double p99 = series.median(P99);
            String details = "p50 " + format(p50) + " ms, p99 " + format(p99) + " ms";
            chart.add(millis + " ms", details, series.median(MESSAGES), p50, p99);
        }
        Path drawn = Files.writeString(Path.of("target", file), chart.svg(screen).text());

        assertThat(PAGE.resolveSibling(file)).as("a copy of %s", drawn.toAbsolutePath()).hasSameTextualContentAs(drawn);
    }

    @Test
    void theReadmeSaysWhatItsChartShows() throws IOException {
        MaelstromSeries none = interval(0);
        MaelstromSeries longest = interval(5);
        double percent = 100 * longest.median(MESSAGES) / none.median(MESSAGES);

        assertThat(Prose.numbersOfTheReadme()).containsSubsequence(
                rounded(none.median(MESSAGES), 2), rounded(longest.median(MESSAGES), 2),
                rounded(none.median(P50), 1), rounded(longest.median(P50), 1),
                rounded(percent, 0),
                rounded(longest.median(P50) - none.median(P50), 1));
    }

    private static MaelstromSeries interval(int millis) throws IOException {
        return series("commit-interval", millis + "ms");
    }

    /** @param slots 1, or the default of 8 */
    private static MaelstromSeries slots(int slots, int clients) throws IOException {
        return series("slots", slots + ", " + clients + "n clients");
    }

    private static MaelstromSeries series(String sweep, String variant) throws IOException {
        MaelstromSeries series = MaelstromSeries.read(sweep, variant);

        series.requireAllRounds();
        assertThat(series.column("valid")).as("the verdicts of %s", variant).hasSize(ROUNDS).containsOnly("true");
        return series;
    }

    /** Returns the cells of the messages and the latencies. */
    private static String trade(MaelstromSeries series) {
        return String.join(" | ", format(series.median(MESSAGES)), format(series.median(P50)),
                format(series.median(P99)));
    }

    /** Returns the cells of a figure with one slot and with eight, and of their ratio. */
    private static String bothSides(int clients, String figure) throws IOException {
        MaelstromSeries one = slots(1, clients);
        MaelstromSeries eight = slots(8, clients);
        return String.join(" | ", format(one.median(figure)), format(eight.median(figure)),
                eight.dividedBy(one, figure));
    }
}
