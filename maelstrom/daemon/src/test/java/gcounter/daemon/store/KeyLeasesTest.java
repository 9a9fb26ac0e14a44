package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.etcd.Etcd;
import gcounter.services.etcd.EtcdClient;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.etcd.EtcdResult;
import gcounter.services.etcd.FakeMember;
import gcounter.testkit.Await;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyLeasesTest {
    /** A lease outlives these 600 s by a minute and three terms, so it is granted for 750 s at least. */
    private static final Duration RETENTION = Duration.ofMinutes(10);
    /** For how long a lease takes keys: that minute, less 5 s for the last transaction. */
    private static final Duration WINDOW = Duration.ofSeconds(55);
    private static final int ONE_KEY = 1;
    /** The fake member numbers its leases from 1. */
    private static final long FIRST_LEASE = 1;
    private static final long SECOND_LEASE = 2;
    private static final long UNKNOWN_LEASE = 7;

    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final List<Long> taken = new ArrayList<>();
    /** The results of grants, which wait until a test lets them arrive. */
    private final Queue<Runnable> results = new ArrayDeque<>();
    private FakeMember member;
    private EtcdClient client;
    private RandomGenerator random = () -> 0;
    private long now;

    @BeforeEach
    void start() throws IOException {
        member = new FakeMember(0, asked);
        client = new EtcdClient(new EtcdOptions(List.of(member.uri()), "p/", Duration.ofMinutes(5)),
                () -> { }, (kind, sentence) -> { });
    }

    @AfterEach
    void stop() {
        client.close();
        member.close();
    }

    private KeyLeases leases(Duration retention) {
        Etcd delayed = new Etcd() {
            @Override
            public <Q, A> void call(MethodDescriptor<Q, A> method, Q request, Consumer<EtcdResult<A>> to) {
                client.call(method, request, result -> results.add(() -> to.accept(result)));
            }
        };
        return new KeyLeases(delayed, retention, () -> now, random);
    }

    private void arrive() {
        Await.value("a result", () -> {
            client.drain();
            return results.poll();
        }, Objects::nonNull).run();
    }

    @Test
    void theNextLeaseIsGrantedBeforeTheTimeIsUp() throws Exception {
        KeyLeases leases = leases(RETENTION);
        leases.take(ONE_KEY, taken::add);
        leases.take(ONE_KEY, taken::add);
        assertThat(taken).as("nothing is granted yet").isEmpty();
        arrive();
        now = WINDOW.toNanos() - 1;
        leases.take(ONE_KEY, taken::add);
        assertThat(taken).containsExactly(FIRST_LEASE, FIRST_LEASE, FIRST_LEASE);
        arrive();
        now++;
        leases.take(ONE_KEY, taken::add);
        assertThat(taken).containsExactly(FIRST_LEASE, FIRST_LEASE, FIRST_LEASE, SECOND_LEASE);
        assertThat(asked).containsExactly("m0 lease of 750 s", "m0 lease of 750 s");
    }

    @Test
    void aResendDuringAGrantWaitsForTheNewLease() throws Exception {
        KeyLeases leases = leases(RETENTION);
        leases.take(ONE_KEY, taken::add);
        arrive();
        now = Duration.ofSeconds(746).toNanos(); // the first lease still lives, but would keep a key for only 4 s
        leases.take(ONE_KEY, taken::add);
        leases.take(ONE_KEY, taken::add);
        arrive();
        assertThat(taken).containsExactly(FIRST_LEASE, SECOND_LEASE, SECOND_LEASE);
    }

    @Test
    void theNextLeaseIsGrantedBeforeThisOneIsFull() throws Exception {
        KeyLeases leases = leases(Duration.ofSeconds(2)); // a lease outlives the retention by at least 10 s
        leases.take(KeyLeases.MAX_KEYS / 2, taken::add);
        arrive();
        arrive();
        leases.take(KeyLeases.MAX_KEYS / 2, taken::add);
        leases.take(ONE_KEY, taken::add);
        assertThat(taken).containsExactly(FIRST_LEASE, FIRST_LEASE, SECOND_LEASE);
        assertThat(asked).containsExactly("m0 lease of 102 s", "m0 lease of 102 s");
    }

    /** An election restarts them all at once. */
    @Test
    void leasesEndOverAMinute() {
        random = new Random(1);
        KeyLeases leases = leases(RETENTION);
        for (int i = 0; i < 100; i++) {
            leases.take(KeyLeases.MAX_KEYS, taken::add);
            arrive();
        }
        List<Integer> seconds = List.copyOf(asked).stream().map(line -> Integer.valueOf(line.split(" ")[3])).toList();
        assertThat(seconds).allMatch(life -> life >= 750 && life <= 810);
        assertThat(Set.copyOf(seconds)).hasSizeGreaterThan(40);
    }

    @Test
    void aLeaseThatWasGrantedTooSlowlyIsNotUsed() throws Exception {
        leases(RETENTION).take(ONE_KEY, taken::add);
        now = WINDOW.toNanos();
        arrive();
        assertThat(taken).containsExactly(Etcd.NO_LEASE);
    }

    @Test
    void aLeaseThatIsGoneIsNotGivenAgain() throws Exception {
        KeyLeases leases = leases(RETENTION);
        leases.take(ONE_KEY, taken::add);
        arrive();
        leases.forget(UNKNOWN_LEASE);
        leases.take(ONE_KEY, taken::add);
        leases.forget(FIRST_LEASE);
        leases.take(ONE_KEY, taken::add);
        arrive();
        assertThat(taken).containsExactly(FIRST_LEASE, FIRST_LEASE, SECOND_LEASE);
    }

    @Test
    void allWaitersGetNoLeaseIfTheGrantFails() throws Exception {
        member.close();
        KeyLeases leases = leases(RETENTION);
        leases.take(ONE_KEY, taken::add);
        leases.take(ONE_KEY, taken::add);
        arrive();
        assertThat(taken).containsExactly(Etcd.NO_LEASE, Etcd.NO_LEASE);
    }
}
