package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.etcd.Etcd;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TermTest {
    private final Timeline time = new Timeline();
    private final FaultyEtcd etcd = new FaultyEtcd(new EtcdModel(time), time, new Random(1), 0);
    private final List<String> events = new ArrayList<>();
    private final List<Long> breaks = new ArrayList<>();
    /** The milliseconds that only the calendar has seen. */
    private long slept;
    private final Term term = new Term(etcd, breaks::add, time::nanos,
            () -> Instant.ofEpochMilli(time.now() + slept), (kind, sentence) -> events.add(kind));

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            term.tick();
            time.pass(1000);
        }
    }

    @Test
    void outlastsPausesThatAreShorterThanItsLease() {
        for (int i = 0; i < 10; i++) {
            run(2);
            time.pass(28_000);
        }
        assertThat(term.number()).isEqualTo(1);
        assertThat(events).isEmpty();
    }

    @Test
    void hasNoLeaseForFiveSecondsAfterALongerPause() {
        run(2);
        time.pass(30_000);

        run(5);
        assertThat(term.number()).isEqualTo(Term.LAPSED);
        assertThat(term.lease()).isEqualTo(Etcd.NO_LEASE);
        assertThat(events).containsExactly("etcd term");
        assertThat(breaks).isNotEmpty();

        run(2);
        assertThat(term.number()).isEqualTo(2);
        assertThat(term.lease()).isNotEqualTo(Etcd.NO_LEASE);
    }

    /** In the last case, the request for a lease has waited in the process. */
    @ParameterizedTest
    @CsvSource({"1", "4", "6"})
    void aPauseBetweenTwoTermsStartsTheQuarantineAgain(int secondsAfterTheLapse) {
        run(2);
        time.pass(30_000);
        run(secondsAfterTheLapse);
        term.tick();

        slept += 3_000;
        time.pass(1000);
        run(4);
        assertThat(term.number()).isEqualTo(Term.LAPSED);

        run(2);
        assertThat(term.number()).isEqualTo(2);
    }

    @Test
    void aPauseAndAFailedRenewalAreBreaks() {
        run(10);
        assertThat(breaks).isEmpty();

        time.pass(3_000);
        term.noticePause();
        run(2);
        etcd.start(FaultyEtcd.Fault.DOWN, 500);
        run(5);

        assertThat(breaks).extracting(TimeUnit.NANOSECONDS::toSeconds).containsExactly(13L, 15L);
        assertThat(term.number()).isEqualTo(1);
    }

    /** No lease can show a pause before the first one, and connections may be that old. */
    @ParameterizedTest
    @CsvSource({"20, 1", "40, 2"})
    void keepsTheFirstTermOnlyIfItsLeaseComesInTime(int secondsWithoutEtcd, int number) {
        etcd.start(FaultyEtcd.Fault.DOWN, secondsWithoutEtcd * 1000L);
        run(secondsWithoutEtcd + 2);
        assertThat(term.number()).isEqualTo(number);
        assertThat(term.lease()).isNotEqualTo(Etcd.NO_LEASE);
    }
}
