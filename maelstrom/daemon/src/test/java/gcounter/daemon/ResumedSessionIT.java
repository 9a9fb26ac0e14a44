package gcounter.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.HostAndPort;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A TLS session can be resumed only while its certificates are valid. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class ResumedSessionIT {
    /** Enough for a few handshakes on a busy machine. */
    private static final Duration LIFE = Duration.ofSeconds(15);
    /** How long a client waits between its connect and its handshake. Certificates expire on a whole second. */
    private static final Duration BEFORE_HANDSHAKE = Duration.ofSeconds(3);

    @TempDir
    private Path directory;
    private TestAuthority authority;

    private final Daemons daemons = new Daemons(2);

    /** Requests that raise the counter by an amount, with a part of their answers. */
    private enum Request {
        HTTP("POST /v1/counter/add HTTP/1.1\r\nHost: n0\r\nContent-Length: 11\r\n\r\n{\"delta\":%d}", "200 OK"),
        LINE("{\"src\":\"c1\",\"body\":{\"type\":\"add\",\"msg_id\":1,\"delta\":%d}}\n", "add_ok"),
        GOSSIP("{\"src\":\"n1\",\"body\":{\"type\":\"gossip\",\"totals\":{\"n1\":%d}}}\n"
                + "{\"src\":\"n1\",\"body\":{\"type\":\"ping\"}}\n", "pong");

        private final String format;
        private final String answer;

        Request(String format, String answer) {
            this.format = format;
            this.answer = answer;
        }
    }

    @BeforeEach
    void createAuthority() throws IOException {
        authority = new TestAuthority(directory);
    }

    @AfterEach
    void stop() {
        daemons.close();
    }

    @ParameterizedTest
    @CsvSource({"HTTP, true", "LINE, true", "GOSSIP, true", "HTTP, false", "LINE, false", "GOSSIP, false"})
    void aClientResumesUntilItsCertificateExpires(Request request, boolean hasKeyFile) throws Exception {
        start(hasKeyFile);
        SslContext client = resuming(authority.issue("n1", LIFE));
        Instant expiry = Instant.now().plus(LIFE);

        long session = send(request, 0, client);
        assertThat(send(request, 0, client)).as("the resumed session").isEqualTo(session);
        awaitTime(expiry);

        assertThatThrownBy(() -> send(request, 7, client)).isInstanceOf(IOException.class);
        awaitRefusal();
        try (Talker other = new Talker(connect(daemons.address("n0"), resuming(authority.issue("other"))), "n0")) {
            other.add("other", 1);
            assertThat(other.read("other")).isEqualTo(1);
        }
    }

    private void start(boolean hasKeyFile) throws Exception {
        Credentials own = authority.issue("n0");
        daemons.tls(own).start("n0");
        if (!hasKeyFile) {
            Files.delete(own.key());
        }
    }

    private void awaitRefusal() {
        Await.value("the refusal", daemons.told::toString, log -> log.contains("validity check failed"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClientThatHasRenewedItsCertificateNeverFails(boolean hasKeyFile) throws Exception {
        start(hasKeyFile);
        AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
        SslContext client = SslContextBuilder.forClient().trustManager(authority.certificate().toFile())
                .keyManager(keys).build();
        show(authority.issue("n1", LIFE), keys);
        Instant expiry = Instant.now().plus(LIFE);
        long first = send(Request.HTTP, 0, client);

        show(authority.issue("n1"), keys);
        awaitTime(expiry.minus(BEFORE_HANDSHAKE));
        SSLSocket early = connect(daemons.http("n0"), client);
        awaitTime(expiry);

        send(Request.HTTP, 0, early);
        long second = send(Request.HTTP, 0, client);
        assertThat(second).isGreaterThan(first);
        assertThat(send(Request.HTTP, 0, client)).as("the resumed session").isEqualTo(second);
    }

    /**
     * A load balancer resets its checks of a port, and a client may leave in the middle of a request. The log has one
     * line on failed connections in ten seconds.
     */
    @ParameterizedTest
    @EnumSource(names = {"HTTP", "LINE"})
    void clientsThatLeaveDoNotHideARefusal(Request request) throws Exception {
        start(true);
        SslContext expired = resuming(authority.issue("test", -1));
        for (int i = 0; i < 20; i++) {
            try (Socket probe = new Socket(address(request).getHost(), address(request).getPort())) {
                probe.setSoLinger(true, 0);
            }
        }
        SslContext valid = resuming(authority.issue("other"));
        try (Talker impatient = new Talker(connect(address(request), valid), "n0")) {
            impatient.send(request.format.substring(0, request.format.indexOf("%d")));
        }
        send(request, 0, valid);

        assertThatThrownBy(() -> send(request, 0, expired)).isInstanceOf(IOException.class);

        awaitRefusal();
        assertThat(daemons.told).filteredOn(line -> line.contains("A connection has failed")).hasSize(1);
    }

    private static void show(Credentials own, AdvancedTlsX509KeyManager keys) throws Exception {
        keys.updateIdentityCredentials(own.certificate().toFile(), own.key().toFile());
    }

    @Test
    void aNeedlessExpiredCertificateInTheChainDoesNoHarm() throws Exception {
        daemons.tls(authority.issue("n0")).start("n0");
        Credentials own = authority.issue("n1");
        Files.write(own.certificate(), Files.readAllBytes(authority.certificate()), StandardOpenOption.APPEND);
        Files.write(own.certificate(), Files.readAllBytes(authority.issue("test", -1).certificate()),
                StandardOpenOption.APPEND);
        SslContext client = resuming(own);

        long session = send(Request.LINE, 0, client);

        assertThat(send(Request.LINE, 0, client)).isEqualTo(session);
    }

    @Test
    void ourClientsRefuseAServerWhoseCertificateHasExpired() throws Exception {
        SslContext client = authority.issue("n1").client().build();
        daemons.tls(authority.issue("n0", LIFE)).start("n0");
        Instant expiry = Instant.now().plus(LIFE);

        send(Request.LINE, 0, client);
        awaitTime(expiry.plusSeconds(1));

        assertThatThrownBy(() -> send(Request.LINE, 0, client)).hasStackTraceContaining("CertificateExpiredException");
    }

    private static void awaitTime(Instant time) {
        Await.value("the expiry", Instant::now, time::isBefore);
    }

    /** A client with the JDK's defaults, which keeps its session for a day. */
    private static SslContext resuming(Credentials own) throws IOException {
        return SslContextBuilder.forClient().trustManager(own.authority().toFile())
                .keyManager(own.certificate().toFile(), own.key().toFile()).build();
    }

    private HostAndPort address(Request request) {
        return request == Request.HTTP ? daemons.http("n0") : daemons.address("n0");
    }

    /** The handshake begins with the first request. */
    private static SSLSocket connect(HostAndPort address, SslContext tls) throws IOException {
        return (SSLSocket) ((JdkSslContext) tls).context().getSocketFactory()
                .createSocket(address.getHost(), address.getPort());
    }

    /**
     * Sends a request on a new connection, and returns when its session began.
     *
     * @throws IOException if there is no answer
     */
    private long send(Request request, int amount, SslContext tls) throws IOException {
        return send(request, amount, connect(address(request), tls));
    }

    private static long send(Request request, int amount, SSLSocket socket) throws IOException {
        try (Talker talker = new Talker(socket, "n0")) {
            talker.send(request.format.replace("%d", Integer.toString(amount)));
            String answer = talker.line();
            if (answer == null) {
                throw new IOException("the connection is closed");
            }
            assertThat(answer).contains(request.answer);
            return socket.getSession().getCreationTime();
        }
    }
}
