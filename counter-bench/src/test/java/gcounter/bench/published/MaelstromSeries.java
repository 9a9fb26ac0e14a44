package gcounter.bench.published;

import com.google.common.base.Splitter;
import gcounter.bench.tool.readme.Readmes;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/** The tests of one command under Jepsen's Maelstrom, in the order of their rounds. */
record MaelstromSeries(List<String> columns, List<List<String>> tests) {
    private static final Splitter CELLS = Splitter.on(',');

    /** @param command the cells that follow the round in the CSV file, such as {@code counter,,10,4n} */
    static MaelstromSeries read(String command) throws IOException {
        List<String> lines = Files.readAllLines(Repository.path(Readmes.RESULTS).resolve("real-maelstrom.csv"));
        List<List<String>> tests = lines.stream()
                .filter(line -> line.contains("," + command + ","))
                .map(CELLS::splitToList)
                .toList();
        return new MaelstromSeries(CELLS.splitToList(lines.get(0)), tests);
    }

    List<String> column(String name) {
        return tests.stream().map(test -> test.get(columns.indexOf(name))).toList();
    }

    double sum(String name) {
        return column(name).stream().mapToDouble(Double::parseDouble).sum();
    }

    /** Returns the successful operations per second of each test. */
    List<Double> rates() {
        return IntStream.range(0, tests.size()).mapToObj(this::rate).toList();
    }

    private double rate(int round) {
        return Double.parseDouble(column("ok").get(round)) / Double.parseDouble(column("seconds").get(round));
    }

    double meanRate() {
        return sum("ok") / sum("seconds");
    }

    /** Returns the geometric mean of the rounds' ratios, with Student's 95 % interval. */
    String dividedBy(MaelstromSeries other) {
        SummaryStatistics logs = new SummaryStatistics();
        for (int round = 0; round < tests.size(); round++) {
            logs.addValue(Math.log(rate(round) / other.rate(round)));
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
