package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.etcd.EtcdError.Action;
import gcounter.services.tls.Credentials;
import gcounter.testkit.Await;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The first of two members fails once with each error, and the store has to react as the error's row says. */
class EtcdErrorTest {
    private static final TxnResponse DONE = TxnResponse.newBuilder().setSucceeded(true).build();
    private static final String CAS = "{\"type\":\"cas\",\"key\":\"k\",\"from\":1,\"to\":2";

    private static boolean isCode(String text) {
        return Arrays.stream(Status.Code.values()).anyMatch(code -> code.name().equals(text));
    }

    private static Status status(EtcdError row) {
        return isCode(row.text()) ? Status.fromCode(Status.Code.valueOf(row.text())).withDescription("something")
                : Status.UNKNOWN.withDescription("etcdserver: " + row.text());
    }

    /** The expected reaction to an error. It gets the calls that the members have received, and the store's log. */
    private interface Reaction {
        void verify(Asker asker, ScratchStore store, List<String> asked, List<String> logged)
                throws InterruptedException;
    }

    @TestFactory
    Stream<DynamicTest> givesUp() {
        return forEachRow(row -> row.then() == Action.GIVE_UP, (asker, store, asked, logged) -> {
            assertThat(asker.ask(store, "n0", "seq-kv", CAS).path("code").asInt()).isIn(11, 12);
            assertThat(transactions(asked)).containsExactly("m0 cas");
        });
    }

    @TestFactory
    Stream<DynamicTest> retriesAtTheSameMemberAfterALogin() {
        return forEachRow(row -> row.then() == Action.LOG_IN, succeedsWith("m0 cas"));
    }

    @TestFactory
    Stream<DynamicTest> retriesAtTheNextMemberIfNothingHasHappened() {
        return forEachRow(row -> row.then() == Action.NEXT_MEMBER && !row.happened(), succeedsWith("m1 cas"));
    }

    @TestFactory
    Stream<DynamicTest> leavesTheRetryToTheSenderIfTheOutcomeIsUnknown() {
        return forEachRow(row -> row.then() == Action.NEXT_MEMBER && row.happened(), isSilentUntilResent("m1 cas"));
    }

    @TestFactory
    Stream<DynamicTest> waitsAtTheSameMember() {
        return forEachRow(row -> row.then() == Action.WAIT, isSilentUntilResent("m0 cas"));
    }

    private static Reaction succeedsWith(String secondCall) {
        return (asker, store, asked, logged) -> {
            JsonNode answer = asker.ask(store, "n0", "seq-kv", CAS);
            assertThat(answer).hasToString("{\"type\":\"cas_ok\"}");
            assertThat(transactions(asked)).containsExactly("m0 cas", secondCall);
        };
    }

    private static Reaction isSilentUntilResent(String secondCall) {
        return (asker, store, asked, logged) -> {
            JsonNode answer = asker.ask(store, "n0", "seq-kv", CAS, Await.DEADLINE_MILLIS, () -> !logged.isEmpty());
            assertThat(answer).isNull();
            assertThat(transactions(asked)).containsExactly("m0 cas");
            succeedsWith(secondCall).verify(asker, store, asked, logged);
        };
    }

    private static Stream<DynamicTest> forEachRow(Predicate<EtcdError> selection, Reaction expected) {
        return EtcdError.ALL.values().stream().filter(selection)
                .map(row -> DynamicTest.dynamicTest(row.text(), () -> check(row, expected)));
    }

    private static void check(EtcdError row, Reaction expected) throws IOException, InterruptedException {
        List<String> asked = Collections.synchronizedList(new ArrayList<>());
        List<String> logged = new ArrayList<>();
        Asker asker = new Asker();
        try (FakeMember first = new FakeMember(0, asked, status(row), DONE);
                FakeMember second = new FakeMember(1, asked, DONE);
                ScratchStore store = new ScratchStore(new EtcdOptions(List.of(first.uri(), second.uri()), "p/",
                        Duration.ofMinutes(5), Credentials.NONE, "u",
                        () -> "secret"), asker.waker(), (kind, sentence) -> logged.add(sentence))) {
            expected.verify(asker, store, asked, logged);
        }
    }

    private static List<String> transactions(List<String> asked) {
        return List.copyOf(asked).stream().filter(call -> !call.contains("login")).toList();
    }

    @Test
    void hasARowForEachCode() {
        assertThat(Arrays.stream(Status.Code.values()).filter(code -> code != Status.Code.OK).map(Enum::name))
                .isSubsetOf(EtcdError.ALL.keySet());
    }

    @Test
    void givesUpOnlyWhatHasCertainlyNotHappened() {
        assertThat(EtcdError.ALL.values()).filteredOn(EtcdError::happened).extracting(EtcdError::then)
                .containsOnly(Action.NEXT_MEMBER, Action.WAIT);
    }

    /** Etcd 3.5 and 3.6 give some errors with different codes. */
    @ParameterizedTest
    @CsvSource({"UNAVAILABLE,rpc not supported for learner,NEXT_MEMBER",
        "FAILED_PRECONDITION,rpc not supported for learner,NEXT_MEMBER",
        "INVALID_ARGUMENT,revision of auth store is old,LOG_IN", "INVALID_ARGUMENT,user name is empty,LOG_IN",
        "RESOURCE_EXHAUSTED,mvcc: database space exceeded,WAIT", "INVALID_ARGUMENT,anything else,GIVE_UP",
        "UNAUTHENTICATED,invalid auth token,LOG_IN", "UNAVAILABLE,leader changed,NEXT_MEMBER",
        "FAILED_PRECONDITION,not leader,NEXT_MEMBER", "NOT_FOUND,requested lease not found,WAIT",
        "UNKNOWN,invalid auth token,LOG_IN", "UNKNOWN,rpc error: desc = etcdserver: invalid auth token,LOG_IN"})
    void looksAtTheTextBeforeTheCode(Status.Code code, String text, Action then) {
        assertThat(EtcdError.of(code.toStatus().withDescription("etcdserver: " + text)).then()).isEqualTo(then);
    }
}
