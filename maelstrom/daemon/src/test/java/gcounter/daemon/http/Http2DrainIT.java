package gcounter.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import gcounter.daemon.Daemons;
import gcounter.daemon.store.EtcdStore;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import io.netty.handler.codec.http.HttpMethod;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When connections of HTTP/2 get their GOAWAY from a daemon that stops. */
@Thorough
class Http2DrainIT {
    private static final String GO_AWAY = "GOAWAY";

    @TempDir
    private Path directory;
    private final Daemons daemons = new Daemons(1);
    private final Thread stopper = new Thread(() -> daemons.stop("n0"));
    private HostAndPort address;
    private Credentials client;

    @AfterEach
    void stop() throws InterruptedException {
        stopper.join();
        daemons.close();
    }

    @Test
    void aConnectionThatOpensDuringTheDrainIsServedUntilItsGoAway() throws Exception {
        start(8); // longer than the five seconds for a handshake and the first request
        beginDrain();
        try (Http2Client late = connect()) {
            List<String> responses = new ArrayList<>();
            for (String next = add(late); !next.equals(GO_AWAY); next = add(late)) {
                responses.add(next);
            }

            assertThat(responses).hasSizeGreaterThan(1).containsOnly("200 {\"added\":1}");
        }
    }

    @Test
    void theGoAwayPrecedesTheRejectionOfAdds() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            List<URI> members = List.of(URI.create("http://127.0.0.1:" + silent.getLocalPort()));
            EtcdOptions etcd = new EtcdOptions(members, "c/", Duration.ofSeconds(1));
            daemons.store(waker -> new EtcdStore(etcd, Daemons.RETENTION, waker, (kind, sentence) -> { }));
            start(1); // shorter than the four seconds that an add may wait
            try (Http2Client late = connect()) {
                late.ask(HttpMethod.GET, "/healthz", "").get();
                beginDrain();

                assertThat(add(late)).isEqualTo(GO_AWAY);
            }
        }
    }

    @Test
    void aConnectionThatHasOnlyProbedGetsAGoAwayToo() throws Exception {
        start(0);
        try (Http2Client probe = connect()) {
            probe.ask(HttpMethod.GET, "/healthz", "").get();
            stopper.start();

            assertThat(probe.goAway()).succeedsWithin(Duration.ofMillis(Await.DEADLINE_MILLIS));
        }
    }

    private void start(int drainSeconds) throws Exception {
        TestAuthority authority = new TestAuthority(directory);
        client = authority.issue("me");
        daemons.tls(authority.issue("n0")).drain(drainSeconds).start("n0");
        address = daemons.http("n0");
    }

    /** Begins to stop the daemon, and waits until an earlier client has got its GOAWAY. */
    private void beginDrain() throws Exception {
        try (Http2Client early = connect()) {
            early.ask(HttpMethod.GET, "/v1/cluster", "").get();
            stopper.start();
            early.goAway().get();
        }
    }

    private Http2Client connect() throws Exception {
        return new Http2Client(address, client);
    }

    /** Sends an add, and returns its response or {@link #GO_AWAY}, whichever comes first. */
    private static String add(Http2Client connection) throws Exception {
        CompletableFuture<String> response = connection.ask(HttpMethod.POST, "/v1/counter/add", "{\"delta\":1}");
        return connection.goAway().thenApply(received -> GO_AWAY).applyToEither(response, Function.identity()).get();
    }
}
