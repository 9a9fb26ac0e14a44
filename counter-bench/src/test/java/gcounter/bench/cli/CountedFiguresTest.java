package gcounter.bench.cli;

import static gcounter.bench.tool.results.JmhJson.forks;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.JmhJson;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which figures decide a gate's exit status, and in which direction. */
class CountedFiguresTest extends AbstractReportTest {
    /**
     * The loss is barely significant alone, but not as one of two comparisons. Holm's correction gets milder with each
     * clear difference. So if it mixed wins and losses, speeding up the other benchmark would fail the gate.
     */
    @Test
    void aWinInAnotherBenchmarkDoesNotMakeALossSignificant() throws IOException {
        JmhJson before = new JmhJson("a.B.c", new double[][] {{100}, {110}, {120}}).field("rounds", null);
        JmhJson loss = new JmhJson("a.B.c", new double[][] {{125}, {137.5}, {150}}).field("rounds", null);
        JmhJson other = result("B.d: 10 ns");
        JmhJson win = result("B.d: 1 ns");

        assertThat(compare("", List.of(before), List.of(loss))).isEqualTo(FAILS);
        assertThat(compare("", List.of(before, other), List.of(loss, other))).isEqualTo(CANT_TELL);
        assertThat(compare("", List.of(before, other), List.of(loss, win))).isEqualTo(CANT_TELL);
    }

    @Test
    void aFigureThatEitherSideLacksLeavesTheVerdictOpen() throws IOException {
        JmhJson measured = result("B.c: 1 ns").secondary(ALLOCATION, "B/op", forks(8));
        List<JmhJson> without = List.of(measured, result("B.d: 1 ns"));
        List<JmhJson> with = List.of(measured, result("B.d: 1 ns").secondary(ALLOCATION, "B/op", forks(99)));

        assertThat(compare("--fail-on alloc", without, with)).isEqualTo(CANT_TELL);
        assertThat(output()).contains("B.d allocation can't be compared: old has no value for it.");
        assertThat(compare("--fail-on alloc", with, without)).isEqualTo(CANT_TELL);
    }

    @ParameterizedTest
    @CsvSource({"0.49, 0.51, " + PASSES, "0.0001, 0.0004, " + PASSES, "2, 2.4, " + PASSES,
        "0.0001, 0.8, " + FAILS, "0.3, 24, " + FAILS, "24, 32, " + FAILS})
    void aRiseOfLessThanHalfAByteDoesNotCount(double old, double now, int status) throws IOException {
        assertThat(compare("--fail-on alloc", figure(ALLOCATION, old, "B/op"), figure(ALLOCATION, now, "B/op")))
                .as(this::output).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({
        "ops/us, '', " + PASSES,
        "ops/us, --less-is-better hits, " + FAILS,
        "#/op, '', " + FAILS,
        "#/op, --more-is-better hits, " + PASSES,
        "ns/op, '', " + FAILS,
        "ops/us, --less-is-better typo, " + CANT_TELL,
        "ops/us, --less-is-better hits --more-is-better hits, " + BAD_ARGUMENTS})
    void theUnitOrAFlagDecidesWhetherARiseIsALoss(String unit, String flag, int status) throws IOException {
        assertThat(compare("--fail-on hits " + flag, figure("hits", 1, unit), figure("hits", 4, unit)))
                .as(this::output).isEqualTo(status);
    }

    @Test
    void aFailureIsNotHeadedByASentenceOnAnotherFigure() throws IOException {
        assertThat(compare("--fail-on hits", figure("hits", 1, "#"), figure("hits", 4, "#"))).isEqualTo(FAILS);

        assertThat(output()).contains("B.c hits 4.00× (3.91 to 4.09), worse").doesNotContain("old: time per operation");
        assertThat(directory.resolve("comparison.md")).content().doesNotContain("old: time per operation");
    }

    @Test
    void aFigureThatIsInfiniteInSomeForksDoesNotPass() throws IOException {
        double[][] someNever = {{10}, {Double.POSITIVE_INFINITY}, {10.1}, {9.9}};
        List<JmhJson> now = List.of(result("B.c: 1 ns").secondary("hits", "ns/op", someNever));

        assertThat(compare("--fail-on hits", figure("hits", 10, "ns/op"), now)).isEqualTo(CANT_TELL);
        assertThat(output()).contains("B.c hits is infinite in 1 of the forks of new");
        assertThat(compare("--fail-on hits", figure("hits", 1, "ns/op"), now)).isEqualTo(FAILS);
    }

    @Test
    void aCountHasTheScoreThatItsRangeDescribes() throws IOException {
        Map<String, Object> count = Map.of("score", 18, "scoreError", "NaN", "scoreUnit", "counts",
                "rawData", new double[][] {{3, 3}, {4, 3}, {2, 3}});

        assertThat(report("", List.of(result("B.c: 1 ns").field("secondaryMetrics", Map.of("gc.count", count)))))
                .isZero();

        assertThat(directory.resolve("report.txt")).content()
                .containsPattern("gc.count +3 +counts +± 1.24 +2.5 to 3.5");
    }

    /** Returns a run of one benchmark, with a constant time and this secondary figure. */
    private static List<JmhJson> figure(String name, double value, String unit) {
        return List.of(result("B.c: 1 ns").secondary(name, unit, forks(value)));
    }
}
