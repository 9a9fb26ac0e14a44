package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.HostAndPort;
import com.google.protobuf.ByteString;
import gcounter.services.Fixtures;
import gcounter.services.tls.Credentials;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests the store against fake members, with responses that a healthy etcd seldom gives. */
class ScratchStoreTest {
    private static final TxnResponse DONE = response(6).setSucceeded(true).build();

    private final List<FakeMember> servers = new ArrayList<>();
    private final List<URI> members = new ArrayList<>();
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final List<String> told = new ArrayList<>();
    private final Asker asker = new Asker();
    private Duration timeout = Duration.ofSeconds(30);
    private Credentials credentials = Credentials.NONE;
    private String user;
    private ScratchStore store;

    private EtcdOptions options() {
        return new EtcdOptions(members, "p/", timeout,
                credentials, user, user == null ? null : () -> "secret");
    }

    private void member(Object... answers) throws IOException {
        FakeMember member = new FakeMember(servers.size(), asked, answers);
        servers.add(member);
        members.add(member.uri());
    }

    private JsonNode ask(String service, String openBody) throws InterruptedException {
        return ask(service, openBody, () -> false);
    }

    /** Sends a request, and waits for its reply or for a line in the log. */
    private JsonNode askInVain(String openBody) throws InterruptedException {
        int before = told.size();
        return ask("seq-kv", openBody, () -> told.size() > before);
    }

    private JsonNode ask(String service, String openBody, BooleanSupplier silence) throws InterruptedException {
        if (store == null) {
            store = new ScratchStore(options(), asker.waker(), (kind, sentence) -> told.add(sentence));
        }
        return asker.ask(store, "n0", service, openBody, Await.DEADLINE_MILLIS, silence);
    }

    private static TxnResponse.Builder response(long revision) {
        return TxnResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(revision));
    }

    private static TxnResponse found(long revision, String value) {
        KeyValue found = KeyValue.newBuilder().setValue(ByteString.copyFromUtf8(value)).build();
        return response(revision).setSucceeded(true).addResponses(ResponseOp.newBuilder()
                .setResponseRange(RangeResponse.newBuilder().addKvs(found))).build();
    }

    @AfterEach
    void stop() {
        if (store != null) {
            store.close();
        }
        servers.forEach(FakeMember::close);
    }

    private static final String READ = "{\"type\":\"read\",\"key\":\"k\"";
    private static final String CAS = "{\"type\":\"cas\",\"key\":\"k\",\"from\":1,\"to\":2";

    @Test
    void aTransactionIsNeverRepeated() throws Exception {
        member(found(7, "1"), response(8).setSucceeded(true).build());
        ask("seq-kv", READ);
        assertThat(ask("seq-kv", CAS).path("type").asString()).isEqualTo("cas_ok");
        assertThat(asked).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void renewsALeaseBehindEitherKindOfProxy(boolean buffersStreams) throws IOException {
        member();
        servers.get(0).buffersStreams = buffersStreams;
        timeout = Duration.ofMillis(500);
        try (EtcdClient client = new EtcdClient(options(), () -> { }, (kind, sentence) -> told.add(sentence))) {
            LeaseKeepAliveRequest renewal = LeaseKeepAliveRequest.getDefaultInstance();
            IntPredicate renews = i -> client.ask(LeaseGrpc.getLeaseKeepAliveMethod(), renewal).answer() != null;
            Await.until("two renewals in a row", () -> IntStream.range(0, 2).allMatch(renews), () -> told);
        }
    }

    @Test
    void logsAMalformedResponseAndDoesNotAnswer() throws Exception {
        member(TxnResponse.getDefaultInstance(), DONE);
        assertThat(askInVain(CAS)).isNull();
        assertThat(asked).hasSize(1);
        assertThat(told).singleElement().asString().contains("makes no sense");
    }

    @Test
    void noAnswerIsSilenceAndTheNextMemberIsAskedFromThenOn() throws Exception {
        member(Status.UNAVAILABLE);
        member(DONE);
        assertThat(askInVain(CAS)).isNull();
        assertThat(ask("seq-kv", CAS).path("type").asString()).isEqualTo("cas_ok");
        assertThat(asked).containsExactly("m0 cas", "m1 cas");
    }

    @Test
    @Thorough
    void anAnswerThatTakesTooLongIsNotWaitedFor() throws Exception {
        member(FakeMember.NEVER);
        timeout = Duration.ofSeconds(1);
        assertThat(askInVain(CAS)).isNull();
        assertThat(told).singleElement().asString().endsWith(": there was no answer in time.");
    }

    @Test
    void aConnectionOnWhichNothingComesIsReplaced() throws Exception {
        member(Collections.nCopies(600, found(7, "1")).toArray());
        timeout = Duration.ofSeconds(1);
        int port = members.get(0).getPort();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            members.set(0, URI.create("http://127.0.0.1:" + listener.getLocalPort() + "/"));
            assertThat(askInVain(READ)).isNull();
            try (Socket silent = listener.accept()) {
                Fixtures.beside(() -> passOn(listener, port));
                // The log does not repeat a failure, so each read waits for as long as a call can take.
                long longestCall = 3 * timeout.toMillis();
                JsonNode answer = Await.value("an answer", () -> asker.ask(store, "n0", "seq-kv", READ, longestCall),
                        Objects::nonNull);
                assertThat(answer).hasToString("{\"type\":\"read_ok\",\"value\":1}");
                assertThat(silent.isClosed()).isFalse();
            }
        }
    }

    private static void passOn(ServerSocket listener, int port) throws IOException {
        while (true) {
            Socket near = listener.accept();
            Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
            Fixtures.beside(() -> far.getInputStream().transferTo(near.getOutputStream()));
            Fixtures.beside(() -> near.getInputStream().transferTo(far.getOutputStream()));
        }
    }

    @Test
    void sendsAnUndeliveredCallToTheNextMember() throws Exception {
        member();
        member(DONE);
        servers.get(0).close();
        assertThat(ask("seq-kv", CAS).path("type").asString()).isEqualTo("cas_ok");
        assertThat(asked).containsExactly("m1 cas");
    }

    @Test
    void leavesAMemberThatIsNamedTwice() throws Exception {
        member();
        members.add(members.get(0));
        member(DONE);
        servers.get(0).close();
        assertThat(ask("seq-kv", CAS).path("type").asString()).isEqualTo("cas_ok");
    }

    @Test
    void aClusterThatIsNotThereIsSilent() throws Exception {
        member();
        servers.get(0).close();
        assertThat(askInVain(CAS)).isNull();
        assertThat(told).containsExactly("etcd can't be reached at http://127.0.0.1:" + members.get(0).getPort()
                + ": nothing listens there.");
        assertThat(ScratchStore.problem(options()))
                .isEqualTo(EtcdOptions.label(members.get(0)) + " says: nothing listens there");
    }

    @ParameterizedTest
    @CsvSource({"INVALID_ARGUMENT,12", "PERMISSION_DENIED,11", "FAILED_PRECONDITION,11"})
    void aRefusalIsAnError(Status.Code code, int expected) throws Exception {
        member(code.toStatus().withDescription("no"));
        JsonNode answer = ask("seq-kv", CAS);
        assertThat(answer.path("code").asInt()).isEqualTo(expected);
        assertThat(answer.path("text").asString()).isEqualTo("etcd: no");
    }

    @Test
    void aTokenThatHasRunOutIsRenewed() throws Exception {
        user = "u";
        member(DONE, Status.UNAUTHENTICATED, DONE);
        assertThat(ask("seq-kv", CAS).path("type").asString()).isEqualTo("cas_ok");
        assertThat(ask("seq-kv", CAS).path("type").asString()).isEqualTo("cas_ok");
        assertThat(asked).containsExactly("m0 login of u", "m0 cas", "m0 cas", "m0 login of u", "m0 cas");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"{\"type\":\"delete\",\"key\":1|10",
        "{\"type\":\"write\",\"key\":1,\"value\":1e999|12", "{\"type\":\"cas\",\"key\":[{\"a\":-1e999}],\"to\":1|12"})
    void nonsenseIsRefusedBeforeItGetsToEtcd(String openBody, int code) throws Exception {
        member();
        assertThat(ask("seq-kv", openBody).path("code").asInt()).isEqualTo(code);
        assertThat(asked).isEmpty();
    }

    @Test
    void membersAreGivenAsAList() {
        assertThat(EtcdOptions.members("http://a:1,b:2,https://[::1]:3")).containsExactly(URI.create("http://a:1/"),
                URI.create("http://b:2/"), URI.create("https://[::1]:3/"));
        assertThat(EtcdOptions.members("http://my_etcd:2379")).extracting(EtcdOptions::address)
                .containsExactly(HostAndPort.fromParts("my_etcd", 2379));
        for (String wrong : List.of("", "a", "http://a", "ftp://a:1", "http://a:1/x", "http://a:1,", "http://a b:1")) {
            assertThatThrownBy(() -> EtcdOptions.members(wrong)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void rejectsInconsistentOptions() {
        members.add(URI.create("http://a:1/"));
        Path file = Path.of("none.pem");
        assertThatThrownBy(() -> new Credentials(null, file, null)).hasMessageContaining("together");
        assertThatThrownBy(() -> new EtcdOptions(members, "p/", timeout,
                credentials, "u", null)).hasMessageContaining("together");
        user = "u";
        assertThat(options().toString()).doesNotContain("secret");
        credentials = new Credentials(file, null, null);
        assertThatThrownBy(this::options).hasMessageContaining("not all of [http://a:1/] are https://");
        members.set(0, URI.create("https://a:1/"));
        assertThatThrownBy(() -> ask("seq-kv", READ)).hasMessage("there is no file 'none.pem'");
    }
}
