package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyLeasesTest {
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final List<Long> taken = new ArrayList<>();
    private final Semaphore arrived = new Semaphore(0);
    private FakeMember member;
    private EtcdClient client;
    private long now;

    @BeforeEach
    void start() throws IOException {
        member = new FakeMember(0, asked);
        client = new EtcdClient(new EtcdOptions(List.of(member.uri()), "p/", Duration.ofMinutes(5), false),
                arrived::release, (kind, sentence) -> { });
    }

    @AfterEach
    void stop() {
        client.close();
        member.close();
    }

    private KeyLeases leases(Duration retention) {
        return new KeyLeases(client, retention, () -> now);
    }

    private void arrive() throws InterruptedException {
        assertThat(arrived.tryAcquire(Await.DEADLINE_MILLIS, TimeUnit.MILLISECONDS)).as("an answer").isTrue();
        client.drain();
    }

    @Test
    void theNextLeaseIsGrantedBeforeTheTimeIsUp() throws Exception {
        KeyLeases leases = leases(Duration.ofMinutes(10));
        leases.take(1, taken::add);
        leases.take(1, taken::add);
        assertThat(taken).as("nothing is granted yet").isEmpty();
        arrive();
        now = Duration.ofSeconds(55).toNanos() - 1;
        leases.take(1, taken::add);
        assertThat(taken).containsExactly(1L, 1L, 1L);
        arrive();
        now++;
        leases.take(1, taken::add);
        assertThat(taken).containsExactly(1L, 1L, 1L, 2L);
        assertThat(asked).containsExactly("m0 lease of 660 s", "m0 lease of 660 s");
    }

    @Test
    void aResendDuringAGrantWaitsForTheNewLease() throws Exception {
        KeyLeases leases = leases(Duration.ofMinutes(10));
        leases.take(1, taken::add);
        arrive();
        now = Duration.ofSeconds(656).toNanos();
        leases.take(1, taken::add);
        leases.take(1, taken::add);
        arrive();
        assertThat(taken).containsExactly(1L, 2L, 2L);
    }

    @Test
    void theNextLeaseIsGrantedBeforeThisOneIsFull() throws Exception {
        KeyLeases leases = leases(Duration.ofSeconds(2));
        leases.take(100, taken::add);
        arrive();
        arrive();
        leases.take(100, taken::add);
        leases.take(1, taken::add);
        assertThat(taken).containsExactly(1L, 1L, 2L);
        assertThat(asked).containsExactly("m0 lease of 12 s", "m0 lease of 12 s");
    }

    @Test
    void aLeaseThatWasGrantedTooSlowlyIsNotUsed() throws Exception {
        leases(Duration.ofMinutes(10)).take(1, taken::add);
        now = Duration.ofSeconds(55).toNanos();
        arrive();
        assertThat(taken).containsExactly(KeyLeases.NONE);
    }

    @Test
    void aLeaseThatIsGoneIsNotGivenAgain() throws Exception {
        KeyLeases leases = leases(Duration.ofMinutes(10));
        leases.take(1, taken::add);
        arrive();
        leases.forget(7);
        leases.take(1, taken::add);
        leases.forget(1);
        leases.take(1, taken::add);
        arrive();
        assertThat(taken).containsExactly(1L, 1L, 2L);
    }

    @Test
    void whoWaitsHearsThatNoneIsGranted() throws Exception {
        member.close();
        KeyLeases leases = leases(Duration.ofMinutes(10));
        leases.take(1, taken::add);
        leases.take(1, taken::add);
        arrive();
        assertThat(taken).containsExactly(KeyLeases.NONE, KeyLeases.NONE);
    }
}
