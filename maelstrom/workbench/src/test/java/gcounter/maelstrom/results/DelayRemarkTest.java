package gcounter.maelstrom.results;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.LatencyResult.Percentiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DelayRemarkTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                 | verdict | in doubt | operations | p99 | own p99 | own max | said
            a stop in a short test                 | VALID   | 0        | 500        | 190 | 150     | 200     | true
            a long p99 at a high rate              | VALID   | 0        | 450000     | 27  | 20      | 40      | true
            a short p99 at a high rate             | VALID   | 0        | 450000     | 4   | 3       | 12      | false
            a few slow operations at a low rate    | VALID   | 0        | 2000       | 20  | 15      | 30      | false
            a stop beside a much longer backlog    | VALID   | 0        | 10000      | 900 | 150     | 200     | false
            a stop beside timeouts                 | VALID   | 3        | 500        | 190 | 150     | 200     | false
            a stop in a test that is not valid     | INVALID | 0        | 500        | 190 | 150     | 200     | false
            a stop in a test without a verdict     | UNKNOWN | 0        | 500        | 190 | 150     | 200     | false
            """)
    void appearsOnlyIfItChangesTheConclusion(String what, Verdict verdict, long inDoubt, long operations, double p99,
                                             double ownP99, double ownMax, boolean isSaid) {
        Percentiles own = new Percentiles(operations, 0, 0, ownP99, ownMax, ownMax);
        Percentiles all = new Percentiles(operations, 0, 0, p99, p99, p99);
        DelayResult delay = new DelayResult(own, own, own, ownP99 / p99, 0.0, null);
        StatsResult stats = new StatsResult(verdict, null, operations + inDoubt, operations, 0, inDoubt, null);

        assertThat(DelayRemark.of(verdict, stats, new LatencyResult("ms", all, all, all, delay)).isPresent()).as(what)
                .isEqualTo(isSaid);
    }

    @Test
    void aReplyThatWaitedWhileTheConductorRanGetsNoReason() {
        Percentiles brief = new Percentiles(500, 0, 0, 10, 10, 10);
        Percentiles lengthy = new Percentiles(500, 0, 0, 400, 400, 400);
        DelayResult delay = new DelayResult(brief, lengthy, lengthy, 0.2, 0.004, null);
        StatsResult stats = new StatsResult(Verdict.VALID, null, 500, 500, 0, 0, null);

        assertThat(DelayRemark.of(Verdict.VALID, stats, new LatencyResult("ms", lengthy, lengthy, lengthy, delay)))
                .contains("Operations waited up to 400 ms for the workbench.");
    }
}
