package gcounter.bench.published;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import com.google.common.math.Quantiles;
import gcounter.bench.tool.readme.Readmes;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/** The tests of one command under Jepsen's Maelstrom or in a sweep, in the order of their rounds. */
record MaelstromSeries(List<String> columns, List<List<String>> tests) {
    static final List<String> ROUNDS = List.of("1", "2", "3", "4", "5", "6");

    /** Only the first cell of a line may be quoted, so a comma with a quote behind it belongs to that cell. */
    private static final Splitter CELLS = Splitter.onPattern(",(?!.*\")");

    /** @param cells the nemesis, the node, its arguments, the latency and the clients: {@code none,counter,,10,4n} */
    static MaelstromSeries wholeTests(String cells) throws IOException {
        return read("real-maelstrom.csv", cells);
    }

    /** @param cells the set of tests that ran at once, and one side of it: {@code latency,mutex-4n} */
    static MaelstromSeries sideBySide(String cells) throws IOException {
        return read("real-maelstrom-side-by-side.csv", cells);
    }

    /** @param cells the node's arguments, the nodes, the latency and the clients: {@code --slots=1,3,10,2n} */
    static MaelstromSeries sweep(String name, String cells) throws IOException {
        return read("sweeps/" + name + ".csv", "maelstrom/counter," + cells);
    }

    private static MaelstromSeries read(String file, String cells) throws IOException {
        List<String> lines = Files.readAllLines(Repository.path(Readmes.RESULTS).resolve(file));
        List<List<String>> tests = lines.stream()
                .filter(line -> line.contains("," + cells + ","))
                .map(CELLS::splitToList)
                .toList();
        return new MaelstromSeries(CELLS.splitToList(lines.get(0)), tests);
    }

    List<String> column(String name) {
        return tests.stream().map(test -> test.get(columns.indexOf(name))).toList();
    }

    List<Double> figures(String name) {
        return column(name).stream().map(Double::valueOf).toList();
    }

    /** Returns a count of each test, divided by that test's seconds. */
    List<Double> perSecond(String count) {
        return Streams.zip(figures(count).stream(), figures("seconds").stream(), (n, seconds) -> n / seconds).toList();
    }

    double mean(String name) {
        return figures(name).stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }

    double median(String name) {
        return Quantiles.median().compute(figures(name));
    }

    /** Returns the geometric mean of the rounds' ratios of a figure, with Student's 95 % interval. */
    String dividedBy(MaelstromSeries other, String figure) {
        assertThat(column("round")).as("the rounds of %s", tests).isEqualTo(ROUNDS);
        assertThat(other.column("round")).as("the rounds of %s", other.tests).isEqualTo(ROUNDS);
        List<Double> dividends = figures(figure);
        List<Double> divisors = other.figures(figure);
        SummaryStatistics logs = new SummaryStatistics();
        for (int round = 0; round < tests.size(); round++) {
            logs.addValue(Math.log(dividends.get(round) / divisors.get(round)));
        }
        double t = new TDistribution(tests.size() - 1).inverseCumulativeProbability(0.975);
        double spread = Math.exp(t * logs.getStandardDeviation() / Math.sqrt(tests.size()));
        double ratio = Math.exp(logs.getMean());
        return factor(ratio) + "× (" + factor(ratio / spread) + " to " + factor(ratio * spread) + ")";
    }

    private static String factor(double ratio) {
        return String.format(Locale.ROOT, ratio < 10 ? "%.2f" : "%.1f", ratio);
    }
}
