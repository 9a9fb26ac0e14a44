package gcounter.maelstrom.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AnalysisTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    /** The width of an interval in these tests, which last for one second. */
    private static final int INTERVAL_MILLIS = 50;
    /** Indexes into {@code Latencies.PERCENTILES}. */
    private static final int P50 = 0;
    private static final int P99_9 = 2;

    private final History history = new History();

    /** Begins an operation at the millisecond at which it is due. */
    private int begin(Operation operation, int client, int node, long at, long delta) {
        return history.begin(operation, client, node, at * MILLI, at * MILLI, delta);
    }

    private static double atMillis(double[] series, int millis) {
        return series[millis / INTERVAL_MILLIS];
    }

    private static double sum(double[] values) {
        return Arrays.stream(values).filter(value -> !Double.isNaN(value)).sum();
    }

    @Test
    void intervalsAreRoundAndNotTooMany() {
        assertThat(Intervals.of(20 * SECOND, 2000)).isEqualTo(new Intervals(200 * MILLI, 100));
        assertThat(Intervals.of(60 * SECOND, 10_000_000)).isEqualTo(new Intervals(500 * MILLI, 120));
        assertThat(Intervals.of(60 * SECOND, 0).count()).isEqualTo(12);
        assertThat(Intervals.of(0, 0).count()).isEqualTo(1);
        assertThat(Intervals.of(3600 * SECOND, 3600).width()).isEqualTo(50 * SECOND);
    }

    @Test
    void throughputCountsByEndAndAvailabilityByWhenItWasDue() {
        history.complete(begin(Operation.ADD, 0, 0, 100, 1), 900 * MILLI, Outcome.OK, 0);
        history.complete(begin(Operation.ADD, 1, 0, 150, 1), 200 * MILLI, Outcome.FAIL, 11);
        begin(Operation.ADD, 2, 0, 160, 1);
        Analysis analysis = Analysis.of(history, 1, SECOND);
        double[] ok = analysis.throughput().rates(Outcome.OK);
        assertThat(analysis.intervals().seconds()).isEqualTo(0.05);
        assertThat(atMillis(ok, 900)).isCloseTo(20, within(1e-9));
        assertThat(sum(ok)).isCloseTo(20, within(1e-9));
        double[] available = analysis.throughput().availability();
        assertThat(atMillis(available, 100)).isEqualTo(100);
        assertThat(atMillis(available, 150)).isZero();
        assertThat(atMillis(available, 200)).isNaN();
        assertThat(analysis.throughput().any(Outcome.INFO)).isFalse();
    }

    @Test
    void latencyCountsFromWhenAnOperationWasDue() {
        int row = history.begin(Operation.READ, 0, 0, 100 * MILLI, 130 * MILLI, 0);
        history.complete(row, 150 * MILLI, 7);
        row = history.begin(Operation.READ, 0, 0, 600 * MILLI, 600 * MILLI, 0);
        history.complete(row, 610 * MILLI, 7);
        Latencies reads = Analysis.of(history, 1, SECOND).reads();
        assertThat(reads.count()).isEqualTo(2);
        assertThat(atMillis(reads.percentile(P50), 100)).isCloseTo(50, within(0.1));
        assertThat(atMillis(reads.percentile(P99_9), 600)).isCloseTo(10, within(0.1));
        assertThat(reads.points()[1]).containsExactlyInAnyOrder(50, 10);
        double[] rarities = reads.distribution()[0];
        double[] millis = reads.distribution()[1];
        assertThat(rarities[0]).isEqualTo(1);
        assertThat(rarities[rarities.length - 1]).isEqualTo(2);
        assertThat(millis[millis.length - 1]).isCloseTo(50, within(0.1));
    }

    @Test
    void aReadLagsBehindWhatWasAcknowledgedAnywhereWhenItBegan() {
        int before = begin(Operation.READ, 0, 1, 100, 0);
        history.complete(begin(Operation.ADD, 1, 0, 110, 5), 120 * MILLI, Outcome.OK, 0);
        int after = begin(Operation.READ, 2, 1, 300, 0);
        history.complete(begin(Operation.ADD, 1, 0, 310, 9), 320 * MILLI, Outcome.OK, 0);
        history.complete(before, 400 * MILLI, 0);
        history.complete(after, 410 * MILLI, 2);
        history.complete(begin(Operation.READ, 3, 0, 500, 0), 510 * MILLI, 99);
        Lags lags = Analysis.of(history, 2, SECOND).lags();
        assertThat(lags.acknowledged()).isEqualTo(14);
        assertThat(atMillis(lags.at(1), 100)).isZero();
        assertThat(atMillis(lags.at(1), 300)).isEqualTo(3);
        assertThat(atMillis(lags.at(0), 500)).isZero();
        assertThat(atMillis(lags.at(0), 300)).isNaN();
        assertThat(atMillis(lags.over(1), 300)).isEqualTo(3);
    }

    @Test
    void finalReadsAreLeftOut() {
        history.complete(begin(Operation.ADD, 0, 0, 100, 1), 110 * MILLI, Outcome.OK, 0);
        history.complete(begin(Operation.FINAL_READ, 0, 0, 99_000, 0), 99_100 * MILLI, 1);
        Analysis analysis = Analysis.of(history, 1, SECOND);
        assertThat(analysis.adds().count()).isEqualTo(1);
        assertThat(analysis.intervals().count() * analysis.intervals().seconds()).isEqualTo(1);
        assertThat(analysis.reads().count()).isZero();
    }
}
