package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.within;

import gcounter.maelstrom.check.Verdict;
import gcounter.testkit.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoublePredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KneeSearchTest {
    private final SortedMap<Double, List<TestFigures>> tried = new TreeMap<>();
    private TestFigures failure = FakeFigures.of(Verdict.VALID, 0, 50, Map.of());
    private int tests;
    private int mostTests = 100;

    /** Searches from 1000/s on, in a cluster that carries some rates; answers what is found. */
    private String search(DoublePredicate carried) {
        KneeSearch search = new KneeSearch(1000, 1e6, 10, 3);
        for (double rate = search.next(tried); !Double.isNaN(rate); rate = search.next(tried)) {
            TestFigures figures = carried.test(rate) ? FakeFigures.of(Verdict.VALID, 0, 5, Map.of()) : failure;
            tried.computeIfAbsent(rate, key -> new ArrayList<>()).add(figures);
            assertThat(++tests).isLessThan(mostTests);
        }
        List<RateStep> steps = tried.entrySet().stream().map(one -> new RateStep(one.getKey(), one.getValue()))
                .toList();
        return new KneeInterval(steps, 10).sentence();
    }

    @Test
    void saysTheKneeWithItsInterval() {
        assertThat(search(rate -> rate <= 212_000)).isEqualTo("carries 212,000 ± 4,000 operations/s at p99 ≤ 10 ms");
        assertThat(tests).isLessThan(20);
        assertThat(tried.get(1000.0)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {3, 170, 999, 1000, 1001, 5432, 77_777, 999_999})
    void theKneeIsInTheIntervalAndBothItsEndsWereTriedThreeTimes(double knee) {
        String[] said = search(rate -> rate <= knee).replace(",", "").split(" ");
        double half = Double.parseDouble(said[3]);
        assertThat(Double.parseDouble(said[1])).isCloseTo(knee, within(half));
        assertThat(half).isLessThanOrEqualTo(Math.max(1, 0.04 * knee));
        assertThat(tried.values().stream().filter(tests -> tests.size() == 3)).hasSizeGreaterThanOrEqualTo(2);
    }

    @Test
    void oneBadTestNextToTheKneeWidensItsInterval() {
        int[] seen = new int[1];
        assertThat(search(rate -> rate <= 8000 && (rate < 7900 || seen[0]++ > 0)))
                .isEqualTo("carries 8,000 ± 300 operations/s at p99 ≤ 10 ms");
    }

    @Test
    void noTestContradictsTheInterval() {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        for (int search = 0; search < TestSize.of(20, 200); search++) {
            tests = 0;
            tried.clear();
            String[] said = search(rate -> rate <= 200_000 + random.nextInt(50_000)).replace(",", "").split(" ");
            double middle = Double.parseDouble(said[1]);
            double half = Double.parseDouble(said[3]);
            tried.headMap(Math.nextUp(middle - half)).values()
                    .forEach(below -> assertThat(below).as("seed " + seed).doesNotContain(failure));
            tried.tailMap(middle + half).values()
                    .forEach(above -> assertThat(above).as("seed " + seed).containsOnly(failure));
        }
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', value = {
        "none        | 0.1 | 1.35 | 0.47 | Beyond that, the workbench gave out before the nodes did. To load a node",
        "none        | 0.9 | 0.3  | 0.3  | Beyond that, the workbench gave out",
        "workbench   | 0.1 | 1.0  | 0.3  | bench run FloodBenchmark",
        "machine     | 0.1 | 0.5  | 1.4  | Beyond that, the machine had no processor to spare",
        "machine     | 0.1 | 1.4  | 0.5  | Beyond that, the machine",
        "concurrency | 0.1 | 0.2  | 0.2  | A higher --concurrency shows"})
    void aKneeThatIsNotTheNodesIsALowerBound(String limit, double share, double workbench, double nodes, String why) {
        failure = FakeFigures.slow(limit, share, workbench, nodes);
        assertThat(search(rate -> rate <= 212_000)).startsWith("carries at least 208,000 operations/s").contains(why);
    }

    @ParameterizedTest
    @CsvSource({"node, 0.9, 1.0, 0.95", "none, 0.1, 0.3, 1.5", "none, 0.1, 0.3, 0.1"})
    void aKneeThatIsTheNodesHasBothEnds(String limit, double share, double workbench, double nodes) {
        failure = FakeFigures.slow(limit, share, workbench, nodes);
        assertThat(search(rate -> rate <= 212_000)).startsWith("carries 212,000 ± 4,000");
    }

    @ParameterizedTest
    @CsvSource({"nodes, the machine had no", "others, the machine had no", "workbench, the workbench gave out"})
    void aWorkbenchWithoutAProcessorHasNotGivenOut(String takenBy, String why) {
        failure = FakeFigures.starved(takenBy);

        assertThat(search(rate -> rate <= 212_000)).contains(why);
    }

    @Test
    void reportsABoundIfEveryRatePassesOrNone() {
        assertThat(search(rate -> true)).isEqualTo("carries at least 1,000,000 operations/s at p99 ≤ 10 ms");
        tried.clear();
        assertThat(search(rate -> false)).isEqualTo("carries less than 1 operations/s at p99 ≤ 10 ms");
    }

    @Test
    void theSearchEndsForAnyResultsOfItsTests() {
        long seed = Long.getLong("seed", System.nanoTime());
        Random random = new Random(seed);
        mostTests = 1000; // tosses of a coin now and then take more than a hundred tests
        IntStream.range(0, 200).forEach(i -> {
            tests = 0;
            tried.clear();
            assertThatCode(() -> assertThat(search(rate -> random.nextBoolean())).contains("carries"))
                    .as("-Dseed=" + seed).doesNotThrowAnyException();
        });
    }
}
