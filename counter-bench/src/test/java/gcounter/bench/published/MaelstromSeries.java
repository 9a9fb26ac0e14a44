package gcounter.bench.published;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.math.Quantiles;
import com.google.common.primitives.Doubles;
import gcounter.bench.tool.readme.Readmes;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.stats.StoppingRule;
import gcounter.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The tests of one variant in a stored {@code sweep.csv}, in the order of their rounds. */
record MaelstromSeries(List<String> columns, List<List<String>> tests) {
    /** Only the first cell of a line may be quoted, so a comma with a quote behind it belongs to that cell. */
    private static final Splitter CELLS = Splitter.onPattern(",(?!.*\")");
    /** A smaller ratio gets three significant digits, and not two decimals. */
    private static final double SMALL = 0.1;

    /** @param variant its name in the first column */
    static MaelstromSeries read(String sweep, String variant) throws IOException {
        List<String> lines = Files.readAllLines(Repository.path(Readmes.RESULTS).resolve("sweeps/" + sweep + ".csv"));
        List<List<String>> tests = lines.stream().map(CELLS::splitToList)
                .filter(cells -> cells.get(0).replaceAll("[\"']", "").equals(variant)).toList();

        assertThat(tests).as("the tests of %s in %s", variant, sweep).isNotEmpty();
        return new MaelstromSeries(CELLS.splitToList(lines.get(0)), tests);
    }

    /** Fails unless there are enough rounds for an interval, and none is left out. */
    void requireAllRounds() {
        List<String> rounds = IntStream.rangeClosed(1, tests.size()).mapToObj(Integer::toString).toList();

        assertThat(column("repetition")).as("the rounds of %s", tests.getFirst().getFirst()).isEqualTo(rounds)
                .hasSizeGreaterThanOrEqualTo(StoppingRule.RELIABLE_ROUNDS);
    }

    /** Returns the same tests with one figure multiplied. */
    MaelstromSeries times(String figure, int factor) {
        int column = columns.indexOf(figure);
        return new MaelstromSeries(columns, tests.stream().map(test -> {
            List<String> cells = new ArrayList<>(test);
            cells.set(column, Double.toString(factor * Double.parseDouble(test.get(column))));
            return cells;
        }).toList());
    }

    List<String> column(String name) {
        return tests.stream().map(test -> test.get(columns.indexOf(name))).toList();
    }

    List<Double> figures(String name) {
        return column(name).stream().map(Double::valueOf).toList();
    }

    double median(String name) {
        return Quantiles.median().compute(figures(name));
    }

    ExpectedRatio ratioTo(MaelstromSeries reference, String figure) {
        return ExpectedRatio.of(Doubles.toArray(figures(figure)), Doubles.toArray(reference.figures(figure)));
    }

    /** Returns a ratio with its interval, as a sweep prints it. */
    String dividedBy(MaelstromSeries reference, String figure) {
        ExpectedRatio ratio = ratioTo(reference, figure);
        return factor(ratio.value()) + "× (" + factor(ratio.low()) + " to " + factor(ratio.high()) + ")";
    }

    private static String factor(double ratio) {
        return ratio < SMALL ? Numbers.format(ratio) : String.format(Locale.ROOT, "%.2f", ratio);
    }
}
