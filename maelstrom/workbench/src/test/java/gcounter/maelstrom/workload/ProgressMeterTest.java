package gcounter.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.maelstrom.console.ProgressSnapshot;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressMeterTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    private final History history = new History();
    private final ProgressMeter progress = new ProgressMeter(2);

    private void operations(int count, long millis, Outcome outcome) {
        for (int i = 0; i < count; i++) {
            history.complete(history.begin(Operation.ADD, 0, 0, 0, 0, 1), millis * MILLI, outcome, 0);
        }
    }

    @Test
    void thePaceIsThatOfTheLastHalfSecondAlone() {
        operations(99, 2, Outcome.OK);
        operations(2, 40, Outcome.OK);
        operations(5, 5000, Outcome.INFO);
        assertThat(pace(SECOND / 4)).isEqualTo(ProgressSnapshot.Pace.NONE);
        ProgressSnapshot.Pace pace = pace(SECOND / 2);
        assertThat(pace.rate()).isEqualTo(202);
        assertThat(pace.p50()).isCloseTo(2, within(0.05));
        assertThat(pace.p99()).isCloseTo(40, within(0.5));
        operations(10, 7, Outcome.OK);
        assertThat(pace(SECOND / 4 * 3)).isEqualTo(pace);
        assertThat(pace(SECOND / 2 * 3).rate()).isEqualTo(10);
        assertThat(pace(2 * SECOND).p50()).isNaN();
    }

    @Test
    void theFirstWindowBeginsWithTheClients() {
        assertThat(pace(SECOND).rate()).isZero();
        long origin = SECOND + 300 * MILLI;
        operations(100, 2, Outcome.OK);

        assertThat(progress.pace(history, origin, origin + 200 * MILLI)).isEqualTo(ProgressSnapshot.Pace.NONE);
        assertThat(progress.pace(history, origin, origin + 500 * MILLI).rate()).isEqualTo(200);
    }

    @Test
    void ofVeryManyOperationsItLooksAtSome() {
        operations(1_000_000, 3, Outcome.OK);
        assertThat(pace(SECOND).p50()).isCloseTo(3, within(0.05));
    }

    private ProgressSnapshot.Pace pace(long now) {
        return progress.pace(history, 0, now);
    }

    private void add(long delta) {
        history.complete(history.begin(Operation.ADD, 0, 0, 0, 0, delta), 0, Outcome.OK, 0);
    }

    /** An add that overlaps a read does not count towards the read's lag. */
    @Test
    void aNodeLagsByWhatHadBeenAcknowledgedBefore() {
        add(100);
        pace(SECOND);
        history.complete(history.begin(Operation.READ, 0, 0, 0, SECOND - MILLI, 0), SECOND + MILLI, 7);
        history.complete(history.begin(Operation.READ, 0, 0, 0, SECOND + MILLI, 0), SECOND + MILLI, 90);
        history.complete(history.begin(Operation.READ, 0, 0, 0, SECOND + MILLI, 0), SECOND + MILLI, 140);
        add(50);
        assertThat(pace(2 * SECOND).lags()).containsExactly(10L, null);
    }
}
