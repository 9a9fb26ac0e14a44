package gcounter.bench.cli;

import static gcounter.bench.tool.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.JmhJson;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * There is only one way to a verdict. So {@code bench compare} on two files has to agree with {@code bench report --by}
 * on one file that holds the same results, in any order. The test tries that on random suites.
 */
class OneComparisonTest extends AbstractReportTest {
    private static final int FORKS = 5;
    private static final int ITERATIONS = 2;
    private static final double NOISE = 1.04;
    private static final double OLD_SCORE = 100;
    private static final double OLD_BYTES = 24;
    /** In sample mode, two samples of a hundred take this many times as long as the others. */
    private static final double OLD_TAIL = 1.5;

    private final List<JmhJson> old = new ArrayList<>();
    private final List<JmhJson> now = new ArrayList<>();
    private Random random;

    static LongStream seeds() {
        return LongStream.range(0, TestSize.of(10, 100));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void twoFilesAndOneFileInAnyOrderGiveTheSameVerdicts(long seed) throws IOException {
        random = new Random(new SplittableRandom(seed).nextLong()); // consecutive seeds would draw alike
        int cases = random.nextInt(1, 7);
        IntStream.range(0, cases).forEach(this::addCase);
        String gate = any(List.of("--threshold 5", "--threshold 10%", "--fail-on alloc"));
        Collections.shuffle(old, random);
        Collections.shuffle(now, random);
        int ofTwoFiles = compare(gate, old, now);

        List<JmhJson> both = new ArrayList<>();
        old.forEach(result -> both.add(result.param("impl", "old")));
        now.forEach(result -> both.add(result.param("impl", "new")));
        Collections.shuffle(both, random);
        int ofOneFile = report("--by impl=old " + gate, both);

        assertThat(ofOneFile).as(this::output).isEqualTo(ofTwoFiles).isIn(PASSES, FAILS, CANT_TELL);
        assertThat(json("verdicts.json").get("comparisons")).hasSizeGreaterThanOrEqualTo(cases)
                .containsExactlyInAnyOrderElementsOf(json("comparison.json").get("comparisons"));
    }

    /** Adds a result to the old run. In the new run, it may be missing, or have another score, allocation or tail. */
    private void addCase(int number) {
        String benchmark = any(List.of("a.B.c", "a.B.d", "a.E.c"));
        String mode = any(List.of("avgt", "thrpt", "sample"));
        String size = Integer.toString(number);
        old.add(noisyResult(benchmark, mode, OLD_SCORE, OLD_BYTES, OLD_TAIL).param("size", size));

        boolean isMissing = number > 0 && oneIn(8);
        if (!isMissing) {
            double score = OLD_SCORE * any(List.of(1.0, 1.0, 1.0, 0.95, 1.05, 0.8, 1.3));
            double bytes = oneIn(5) ? 2 * OLD_BYTES : OLD_BYTES;
            double tail = oneIn(3) ? 2 * OLD_TAIL : OLD_TAIL;
            now.add(noisyResult(benchmark, mode, score, bytes, tail).param("size", size));
        }
    }

    private JmhJson noisyResult(String benchmark, String mode, double score, double bytes, double tail) {
        double[][] forks = new double[FORKS][];
        Arrays.setAll(forks, fork -> random.doubles(ITERATIONS, score, NOISE * score).toArray());
        JmhJson result = new JmhJson(benchmark, forks).field("rounds", null).field("mode", mode)
                .unit(mode.equals("thrpt") ? "ops/us" : "ns/op").secondary(ALLOCATION, "B/op", forks(bytes));
        if (mode.equals("sample")) {
            List<double[][][]> histograms = Stream.of(forks).map(fork -> histogram(fork[0], tail * fork[1])).toList();
            result.field("primaryMetric", Map.of("scoreUnit", "ns/op", "rawDataHistogram", histograms));
        }
        return result;
    }

    /** Returns a fork with one iteration, as pairs of a time and its number of samples. */
    private static double[][][] histogram(double usual, double slow) {
        return new double[][][] {{{usual, 98}, {slow, 2}}};
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
