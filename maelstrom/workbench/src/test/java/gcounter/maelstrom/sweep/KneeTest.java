package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Verdict;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KneeTest {
    /** @param p99 followed by a ! when it was not kept up with, or by a ? when there was no verdict */
    private static RateStep step(String p99) {
        double millis = Double.parseDouble(p99.replaceAll("[!?]", ""));
        return new RateStep(1000, List.of(FakeFigures.of(p99.endsWith("?") ? Verdict.UNKNOWN : Verdict.VALID,
                p99.endsWith("!") ? 0.5 : 0, millis, Map.of())));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', value = {
        "the last rate that is kept up with at less than ten times the best latency | 2 1 10 10.1 1! | 2",
        "no rate whose test was not valid | 1 1? | 0",
        "it does not suffer from a bad minute at a low rate | 80 5 | 1",
        "it is not hidden by a rate without latencies | 1 NaN | 0",
        "none when no rate is kept up with | 1! NaN | -1"})
    void theKneeIs(String what, String p99s, int knee) {
        List<RateStep> steps = Stream.of(p99s.split(" ")).map(KneeTest::step).toList();
        assertThat(Knee.of(steps)).as(what).isEqualTo(knee);
    }
}
