package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A daemon with TLS reveals nothing to a client without a trusted certificate. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class DaemonTlsIT {
    private static final String READ = "{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"read\",\"msg_id\":1}}\n";

    @TempDir
    private Path directory;
    private TestAuthority authority;
    private Credentials own;

    private final Daemons daemons = new Daemons(2);
    private final List<Socket> stalled = new ArrayList<>();

    @BeforeEach
    void issue() throws Exception {
        authority = new TestAuthority(directory.resolve("ours"));
        own = authority.issue("n0");
        daemons.tls(own);
    }

    @AfterEach
    void stop() throws IOException {
        daemons.close();
        for (Socket socket : stalled) {
            socket.close();
        }
    }

    @Test
    void strangersGetNothing() throws Exception {
        Credentials foreign = new TestAuthority(directory.resolve("theirs")).issue("client");
        daemons.start("n0");
        try (Talker friend = talker(authority.issue("client").client().build())) {
            friend.add("friend", 5);
            assertThat(heard(plain())).as("in the clear").isNull();
            assertThat(heard(trusting())).as("without a certificate").isNull();
            assertThat(heard(trusting(foreign))).as("of another authority").isNull();
            assertThat(heard(trusting(authority.issue("client", -1)))).as("expired").isNull();
            assertThat(friend.read("friend")).isEqualTo(5);
        }
    }

    @Test
    void onlyWhoHasACertificateOfThePeersNameGossips() throws Exception {
        String gossip = "{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"gossip\",\"totals\":{\"n1\":9}}}\n";
        daemons.start("n0");
        SslContext client = authority.issue("client").client().build();
        SslContext n1 = authority.issue("n1").client().build();
        try (Talker friend = talker(client); Talker impostor = talker(client); Talker peer = talker(n1)) {
            impostor.send(gossip);
            assertThat(impostor.line()).contains("gossip is for the cluster's nodes");
            assertThat(impostor.line()).isNull();
            assertThat(friend.read("friend")).isZero();
            peer.send(gossip);
            Await.value("the value 9", () -> friend.read("friend"), read -> read == 9);
        }
    }

    @Test
    void peersGetInHoweverManyClientsThereAre() throws Exception {
        daemons.clients(1);
        daemons.start("n0");
        SslContext client = authority.issue("client").client().build();
        SslContext n1 = authority.issue("n1").client().build();
        try (Talker only = talker(client); Talker peer = talker(n1)) {
            assertThat(only.read("only")).isZero();
            peer.send("{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"gossip\",\"totals\":{\"n1\":9}}}\n");
            Await.value("the value 9", () -> only.read("only"), read -> read == 9);
        }
    }

    @Test
    void newCertificatesAreTakenWithoutARestart() throws Exception {
        TestAuthority next = new TestAuthority(directory.resolve("next"));
        Credentials after = next.issue("n0");
        SslContext old = trusting(authority.issue("client"));
        daemons.start("n0");
        try (Talker before = talker(authority.issue("client").client().build())) {
            before.add("before", 5);
            replace(after.authority(), own.authority());
            replace(after.certificate(), own.certificate());
            replace(after.key(), own.key());
            SslContext client = trusting(next.issue("client"));
            Await.value("an answer", () -> heard(client), Objects::nonNull);
            assertThat(heard(old)).as("of the old authority").isNull();
            assertThat(before.read("before")).as("who was there stays").isEqualTo(5);
        }
    }

    @Test
    void handshakesThatStallKeepNobodyOut() throws Exception {
        daemons.start("n0");
        for (int i = 0; i < 2000; i++) {
            Socket socket = plain();
            stalled.add(socket);
            socket.getOutputStream().write(new byte[] {0x16, 0x03, 0x01, 0x02, 0x00, 0x01});
        }
        try (Talker friend = talker(authority.issue("client").client().build())) {
            assertThat(friend.add("friend", 5).path("type").asString()).isEqualTo("add_ok");
        }
    }

    private static void replace(Path from, Path to) throws IOException {
        Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
    }

    /** A client that trusts any server, so that only the daemon can refuse. */
    private static SslContext trusting(Credentials... shown) throws IOException {
        SslContextBuilder builder = SslContextBuilder.forClient()
                .trustManager(InsecureTrustManagerFactory.INSTANCE);
        for (Credentials credentials : shown) {
            builder.keyManager(credentials.certificate().toFile(), credentials.key().toFile());
        }
        return builder.build();
    }

    private Talker talker(SslContext tls) throws IOException {
        return new Talker(socket(tls), "n0");
    }

    private Socket plain() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), daemons.address("n0").getPort());
    }

    private Socket socket(SslContext tls) throws IOException {
        return ((JdkSslContext) tls).context().getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), daemons.address("n0").getPort());
    }

    private String heard(SslContext tls) throws IOException {
        return heard(socket(tls));
    }

    /** The reply to a read, or null. */
    private static String heard(Socket socket) {
        try (Talker talker = new Talker(socket, "n0")) {
            talker.send(READ);
            String line = talker.line();
            return line != null && line.contains("read_ok") ? line : null;
        } catch (IOException e) {
            return null;
        }
    }
}
