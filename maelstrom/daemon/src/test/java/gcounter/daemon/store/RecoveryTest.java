package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import gcounter.services.etcd.Contents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryTest {
    private static final String KEY = "p/keys-complete";
    private static final int LIFE_SECONDS = 100;

    private final Timeline time = new Timeline();
    private final EtcdModel model = new EtcdModel(time);
    private final FaultyEtcd etcd = new FaultyEtcd(model, time, new Random(1), 0);
    private final List<String> log = new ArrayList<>();
    private Contents store = Contents.UNKNOWN;
    private final Recovery recovery = new Recovery(etcd, () -> store, "p/", Duration.ofSeconds(LIFE_SECONDS),
            time::nanos, (kind, sentence) -> log.add(sentence));

    private void use(String id, long cluster) {
        store = new Contents(cluster, ByteString.copyFromUtf8(id));
        run(1);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            recovery.pollIfDue();
            time.pass(1000);
        }
    }

    @Test
    void aNewOrUpgradedStoreOpensAtOnceAndInSilence() {
        use("a", 0xC1);
        assertThat(recovery.awaitsOtherNodes()).isFalse();
        long calls = etcd.calls();
        run(60);

        assertThat(recovery.takesKeys()).isTrue();
        assertThat(recovery.allowsListings()).isTrue();
        assertThat(model.get(KEY)).isEqualTo("a@c1");
        assertThat(etcd.calls()).isEqualTo(calls);
        assertThat(log).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a.1, a@c1", "a.1, ", "a.2, a.1@c1 closed", "a.2, a.2@c2 closed"})
    void aStartingNodeOpensANewGenerationAfterTheLifeOfAKey(String id, String complete) {
        if (complete != null) {
            model.put(KEY, complete);
        }

        use(id, 0xC2);
        run(LIFE_SECONDS - 11);
        assertThat(recovery.takesKeys()).isFalse();
        assertThat(recovery.closedSeconds()).isEqualTo(10);
        assertThat(recovery.lacksGeneration()).isFalse();
        assertThat(model.get(KEY)).isEqualTo(id + "@c2 closed");

        run(12);
        assertThat(recovery.takesKeys()).isTrue();
        assertThat(recovery.closedSeconds()).isZero();
        assertThat(model.get(KEY)).isEqualTo(id + "@c2");
    }

    /** The second snapshot is from the pause after an earlier restore. */
    @ParameterizedTest
    @CsvSource({"a, a@c1", "a.1, a.1@c1 closed"})
    void aRestoredStoreNeverOpensWithoutItsGeneration(String id, String complete) {
        model.put(KEY, complete);

        use(id, 0xC2);
        run(2 * LIFE_SECONDS);

        assertThat(recovery.lacksGeneration()).isTrue();
        assertThat(recovery.takesKeys()).isFalse();
        assertThat(model.get(KEY)).isEqualTo(complete);
        assertThat(log).anyMatch(line -> line.contains("next generation")).noneMatch(line -> line.contains("etcdctl"));
    }

    @Test
    void theCommandInTheLogOpensTheStoreButListingsStillWaitForTheOtherNodes() {
        use("a", 0xC1);
        use("a.1", 0xC2);
        assertThat(log).last().asString().endsWith("etcdctl put " + KEY + " a.1@c2");

        model.put(KEY, "a.1@c2");
        run(2);
        assertThat(recovery.takesKeys()).isTrue();
        assertThat(recovery.allowsListings()).isFalse();
        assertThat(recovery.awaitsOtherNodes()).isTrue();

        run(3);
        assertThat(recovery.allowsListings()).isTrue();
        assertThat(recovery.awaitsOtherNodes()).isFalse();
    }

    @Test
    void aNewStoreIsClosedBeforeTheNextPoll() {
        use("a", 0xC1);

        store = new Contents(0xC2, ByteString.copyFromUtf8("a.1"));

        assertThat(recovery.takesKeys()).isFalse();
        assertThat(recovery.allowsListings()).isFalse();
    }
}
