package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** Certificates and passwords, between the store and real etcd members. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class EtcdSecurityIT {
    private static final String WRITE = "{\"type\":\"write\",\"key\":1,\"value\":1";

    @TempDir
    private Path directory;

    private final Asker asker = new Asker();
    private final List<String> told = new ArrayList<>();

    private static EtcdOptions options(EtcdMembers members, Path authority, Path certificate, Path key) {
        return new EtcdOptions(members.uris(), "a/", Duration.ofSeconds(30),
                new Credentials(authority, certificate, key), null, null);
    }

    /** @param password of the user root; null for no user */
    private static EtcdOptions options(EtcdMembers members, String password) {
        return new EtcdOptions(members.uris(), "a/", Duration.ofSeconds(30),
                Credentials.NONE, password == null ? null : "root", password == null ? null : () -> password);
    }

    private JsonNode write(ScratchStore store) throws InterruptedException {
        return asker.ask(store, "n0", "lin-kv", WRITE);
    }

    private ScratchStore store(EtcdOptions options) {
        return new ScratchStore(options, asker.waker(), (kind, sentence) -> told.add(sentence));
    }

    @Test
    void certificatesAreShownOnBothSides() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("ours"));
        Credentials own = authority.issue("client");
        try (EtcdMembers members = new EtcdMembers(3, directory, authority.issue("etcd"));
                ScratchStore store = store(options(members, own.authority(), own.certificate(), own.key()))) {
            assertThat(write(store)).hasToString("{\"type\":\"write_ok\"}");
            assertThat(ScratchStore.problem(options(members, own.authority(), null, null)))
                    .as("without a certificate").isNotNull();
            Credentials foreign = new TestAuthority(directory.resolve("theirs")).issue("client");
            assertThat(ScratchStore.problem(options(members, own.authority(), foreign.certificate(), foreign.key())))
                    .as("with another's").isNotNull();
            assertThat(ScratchStore.problem(options(members, foreign.authority(), own.certificate(), own.key())))
                    .contains("PKIX path");
        }
    }

    @Test
    void aCertificateThatIsReplacedIsTaken() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("ours"));
        Credentials stranger = new TestAuthority(directory.resolve("theirs")).issue("client");
        Credentials known = authority.issue("client");
        try (EtcdMembers members = new EtcdMembers(1, directory, authority.issue("etcd"));
                ScratchStore store = store(options(members, authority.certificate(), stranger.certificate(),
                        stranger.key()))) {
            assertThat(asker.ask(store, "n0", "lin-kv", WRITE, Await.DEADLINE_MILLIS, () -> !told.isEmpty())).isNull();
            Files.move(known.certificate(), stranger.certificate(), StandardCopyOption.REPLACE_EXISTING);
            Files.move(known.key(), stranger.key(), StandardCopyOption.REPLACE_EXISTING);
            JsonNode answer = null;
            while (answer == null) {
                // One that has gone out by a connection with the old certificate is in doubt, and so never repeated.
                answer = asker.ask(store, "n0", "lin-kv", WRITE, 3_000);
            }
            assertThat(answer).hasToString("{\"type\":\"write_ok\"}");
        }
    }

    private static void createRoot(EtcdMembers members) {
        members.ask(0, AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder().setName("root").setPassword("secret").build());
        members.ask(0, AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
    }

    private static void enable(EtcdMembers members) {
        members.ask(0, AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
    }

    @Test
    void logsInOnceAuthenticationIsOnAndAgainWhenTheTokenIsForgotten() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory, null, "--bcrypt-cost", "4");
                ScratchStore store = store(options(members, "secret"))) {
            assertThat(write(store)).as("while authentication is off").hasToString("{\"type\":\"write_ok\"}");
            createRoot(members);
            enable(members);
            assertThat(ScratchStore.problem(options(members, null))).contains("user name is empty");
            assertThat(ScratchStore.problem(options(members, "guess"))).contains("no login: ");
            assertThat(write(store)).hasToString("{\"type\":\"write_ok\"}");
            forgetTokens(members);
            assertThat(write(store)).hasToString("{\"type\":\"write_ok\"}");
            assertThat(told).isEmpty();
        }
    }

    @Test
    void logsInWhenEtcdTakesTheCertificateForAnotherUser() throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("ours"));
        try (EtcdMembers members = new EtcdMembers(1, directory, authority.issue("etcd"), "--bcrypt-cost", "4");
                ScratchStore store = store(new EtcdOptions(members.uris(), "a/", Duration.ofSeconds(30),
                        authority.issue("n0"), "root", () -> "secret"))) {
            assertThat(write(store)).hasToString("{\"type\":\"write_ok\"}");
            createRoot(members);
            enable(members);
            assertThat(write(store)).hasToString("{\"type\":\"write_ok\"}");
            assertThat(told).isEmpty();
        }
    }

    /** Such a token names the version of the users that it was made for. */
    @Test
    void logsInAgainWhenUsersChangeWhoseTokensAreJwt() throws Exception {
        TestAuthority.keyPair(directory, "jwt");
        try (EtcdMembers members = new EtcdMembers(1, directory, null, "--bcrypt-cost", "4", "--auth-token",
                "jwt,sign-method=RS256,ttl=10m,pub-key=" + directory.resolve("jwt.pub") + ",priv-key="
                        + directory.resolve("jwt.key"))) {
            createRoot(members);
            enable(members);
            try (ScratchStore store = store(options(members, "secret"));
                    EtcdClient admin = new EtcdClient(options(members, "secret"), () -> { }, (kind, text) -> { })) {
                for (int i = 0; i < 3; i++) {
                    assertThat(write(store)).hasToString("{\"type\":\"write_ok\"}");
                    assertThat(admin.ask(AuthGrpc.getUserAddMethod(), AuthUserAddRequest.newBuilder().setName("u" + i)
                            .setPassword("x").build()).answer()).isNotNull();
                }
            }
            assertThat(told).isEmpty();
        }
    }

    /** Setting a password, even the same one, invalidates the user's tokens. */
    private static void forgetTokens(EtcdMembers members) {
        try (EtcdClient client = new EtcdClient(options(members, "secret"), () -> { }, (kind, sentence) -> { })) {
            assertThat(client.ask(AuthGrpc.getUserChangePasswordMethod(), AuthUserChangePasswordRequest.newBuilder()
                    .setName("root").setPassword("secret").build()).answer()).isNotNull();
        }
    }
}
