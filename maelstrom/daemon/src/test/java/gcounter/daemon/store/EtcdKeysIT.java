package gcounter.daemon.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import gcounter.services.etcd.Asker;
import gcounter.services.etcd.EtcdError;
import gcounter.services.etcd.EtcdMembers;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.etcd.ModelComparison;
import gcounter.services.kv.Backend;
import gcounter.testkit.Await;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The keys of adds, which make a value's change safe to repeat, on real etcd members. */
@Execution(ExecutionMode.CONCURRENT)
class EtcdKeysIT {
    private static final int KNOWN = 1000;
    private static final Duration RETENTION = Duration.ofMinutes(10);

    @TempDir
    private Path directory;

    private final Asker asker = new Asker();
    private final List<String> logged = new ArrayList<>();

    private EtcdStore store(EtcdMembers members) {
        return store(members, asker, RETENTION);
    }

    private EtcdStore store(EtcdMembers members, Asker to, Duration retention) {
        members.found("c/");
        EtcdOptions options = new EtcdOptions(members.uris(), "c/", Duration.ofMinutes(5));
        EtcdStore store = new EtcdStore(options, retention, to.waker(), (kind, sentence) -> logged.add(sentence));
        store.tick();
        String noKey = cas("none", 0, 1, "\"none\":1");
        Await.value("a term and an open store", () -> to.ask(store, "n0", "seq-kv", noKey, 200), Objects::nonNull);
        return store;
    }

    private static String cas(String slot, int from, int to, String keys) {
        return "{\"type\":\"cas\",\"key\":\"" + slot + "\",\"from\":" + from + ",\"to\":" + to + ",\"keys\":{" + keys
                + "}";
    }

    private static String create(String slot, int to, String keys) {
        return cas(slot, 0, to, keys) + ",\"create_if_not_exists\":true";
    }

    private JsonNode ask(Backend store, String openBody) throws InterruptedException {
        return asker.ask(store, "n0", "seq-kv", openBody);
    }

    private static void assertDone(JsonNode answer) {
        assertThat(answer).hasToString("{\"type\":\"cas_ok\"}");
    }

    private static void assertCode(JsonNode answer, int code) {
        assertThat(answer.path("code").asInt()).as(answer.toString()).isEqualTo(code);
    }

    @Test
    void aKnownKeyKeepsTheWholeGroupFromBeingWritten() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); EtcdStore store = store(members)) {
            assertCode(ask(store, cas("n0", 0, 3, "\"a\":1,\"b\":2")), 20);
            assertDone(ask(store, create("n0", 3, "\"a\":1,\"b\":2")));
            assertKnown(ask(store, cas("n0", 3, 8, "\"c\":4,\"b\":1")), "{\"b\":2}");
            assertKnown(ask(store, create("n0", 3, "\"c\":4,\"b\":1").replace("\"from\":0", "\"from\":3")),
                    "{\"b\":2}");
            assertKnown(ask(store, create("n1", 3, "\"b\":2,\"c\":1,\"a\":1")), "{\"b\":2,\"a\":1}");
            assertCode(ask(store, cas("n0", 4, 8, "\"b\":2")), 22);
            assertCode(ask(store, create("n0", 8, "\"b\":2")), 22);
            assertThat(ask(store, "{\"type\":\"read\",\"key\":\"n0\"").path("value").asInt()).isEqualTo(3);
            assertCode(ask(store, "{\"type\":\"read\",\"key\":\"n1\""), 20);
            assertKnown(ask(store, "{\"type\":\"read\",\"key\":\"n0\",\"keys\":{\"b\":0}"), "{\"b\":2}");
            assertCode(ask(store, "{\"type\":\"read\",\"key\":\"n1\",\"keys\":{\"c\":0}"), 20);
            assertDone(ask(store, cas("n0", 3, 7, "\"c\":4")));
        }
    }

    private static void assertKnown(JsonNode answer, String known) throws IOException {
        assertCode(answer, KNOWN);
        assertThat(answer.path("value")).isEqualTo(new ObjectMapper().readTree(known));
    }

    /** The daemon's transactions also compare the store id, and need the lease of the term. */
    @Test
    void theAnswersAreThoseOfTheStoreInMemory() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); EtcdStore store = store(members)) {
            ModelComparison.check(asker, store);
        }
    }

    @Test
    void aHundredKeysFitIntoATransactionOfAnyKind() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); EtcdStore store = store(members)) {
            String keys = IntStream.range(0, 100).mapToObj(i -> "\"" + i + "\":" + i).collect(Collectors.joining(","));
            assertDone(ask(store, create("n0", 1, keys)));
            assertDone(ask(store, cas("n0", 1, 2, keys.replace("\":", "x\":"))));
            assertDone(ask(store, create("n0", 3, keys.replace("\":", "y\":")).replace("\"from\":0", "\"from\":2")));
            assertKnown(ask(store, cas("n0", 3, 4, keys)), "{" + keys + "}");
        }
    }

    @Test
    void ofTwoStoresThatBringTheSameKeyOneWins() throws Exception {
        try (EtcdMembers members = new EtcdMembers(3, directory); EtcdStore one = store(members)) {
            Asker second = new Asker();
            EtcdStore other = store(members, second, RETENTION);
            assertDone(ask(one, create("n0", 0, "")));
            assertDone(second.ask(other, "n1", "seq-kv", create("n1", 0, "")));
            int[] totals = new int[2];
            for (int i = 0; i < 100; i++) {
                long asked = asker.submit(one, "n0", "seq-kv", cas("n0", totals[0], totals[0] + 1, "\"k" + i + "\":1"));
                JsonNode there = second.ask(other, "n1", "seq-kv",
                        cas("n1", totals[1], totals[1] + 1, "\"k" + i + "\":1"));
                JsonNode here = asker.await(one, asked, Await.DEADLINE_MILLIS, () -> false);
                assertThat(List.of(here.path("code").asInt(), there.path("code").asInt())).as("round " + i)
                        .containsExactlyInAnyOrder(0, KNOWN);
                totals[here.path("code").asInt() == 0 ? 0 : 1]++;
            }
            other.close();
        }
    }

    @Test
    void aKeyHasALeaseThatOutlivesTheRetention() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory);
                EtcdStore store = store(members, asker, Duration.ofSeconds(2))) {
            assertDone(ask(store, create("n0", 1, "\"k\":1")));
            long lease = members.ask(0, KVGrpc.getRangeMethod(), RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("c/keys/k")).build()).getKvs(0).getLease();
            LeaseTimeToLiveRequest life = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
            assertThat(members.ask(0, LeaseGrpc.getLeaseTimeToLiveMethod(), life).getGrantedTTL()).isEqualTo(102);
        }
    }

    @Test
    void aLeaseThatIsGoneIsReplaced() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); EtcdStore store = store(members)) {
            assertDone(ask(store, create("n0", 1, "\"a\":1")));
            long lease = members.ask(0, KVGrpc.getRangeMethod(), RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("c/keys/a")).build()).getKvs(0).getLease();
            members.ask(0, LeaseGrpc.getLeaseRevokeMethod(), LeaseRevokeRequest.newBuilder().setID(lease).build());
            String next = cas("n0", 1, 2, "\"b\":1");
            assertThat(asker.ask(store, "n0", "seq-kv", next, Await.DEADLINE_MILLIS,
                    () -> !logged.isEmpty())).as("not carried out").isNull();
            assertDone(ask(store, next));
            assertDone(ask(store, cas("n0", 2, 3, "\"c\":1")));
        }
    }

    /** With so long a timeout there is no further probe, so only the request itself can notice the other id. */
    @ParameterizedTest
    @ValueSource(strings = {"{\"type\":\"write\",\"key\":1,\"value\":2", "{\"type\":\"read\",\"key\":1",
        "{\"type\":\"read_all\"", "{\"type\":\"cas\",\"key\":1,\"from\":1,\"to\":2,\"keys\":{\"k\":1}",
        "{\"type\":\"cas\",\"key\":1,\"from\":1,\"to\":2,\"create_if_not_exists\":true",
        "{\"type\":\"cas\",\"key\":2,\"from\":1,\"to\":2,\"create_if_not_exists\":true"})
    void eachRequestComparesTheStoreId(String request) throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); EtcdStore store = store(members)) {
            ask(store, "{\"type\":\"write\",\"key\":1,\"value\":1");
            members.put("c/store-id", "another");

            assertThat(asker.ask(store, "n0", "seq-kv", request, Await.DEADLINE_MILLIS, () -> !logged.isEmpty()))
                    .isNull();

            assertThat(logged).singleElement().asString().contains(EtcdError.NO_STORE_ID);
            members.put("c/store-id", store.name().id());
            assertThat(ask(store, "{\"type\":\"read\",\"key\":1").path("value").asInt()).isOne();
            assertThat(members.keys()).as("the id, keys-complete and the value").isEqualTo(3);
        }
    }
}
