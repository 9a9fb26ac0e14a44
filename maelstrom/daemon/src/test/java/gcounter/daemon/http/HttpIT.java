package gcounter.daemon.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.HostAndPort;
import gcounter.daemon.Daemons;
import gcounter.daemon.store.EtcdStore;
import gcounter.services.Fixtures;
import gcounter.services.etcd.EtcdOptions;
import gcounter.services.tls.Credentials;
import gcounter.services.tls.TestAuthority;
import gcounter.testkit.Await;
import gcounter.testkit.BadJson;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A daemon on loopback, and clients that speak HTTP to it, well and badly. Requests over TLS are thorough, because a
 * slow machine misses the daemon's five seconds for the handshake and the first request.
 */
@Execution(ExecutionMode.CONCURRENT)
class HttpIT {
    private static final Queue<String> LEAKS = new ConcurrentLinkedQueue<>();

    @TempDir
    private Path directory;
    private Daemons daemons;
    private String scheme = "http://";

    @BeforeAll
    static void watchForLeaks() {
        ByteBufUtil.setLeakListener((type, records) -> LEAKS.add(type + " " + records));
    }

    @AfterAll
    static void nothingLeaked() {
        ByteBufUtil.setLeakListener(null);
        assertThat(LEAKS).isEmpty();
    }

    @BeforeEach
    void start() throws IOException {
        daemons = new Daemons(1);
        daemons.start("n0");
    }

    @AfterEach
    void stop() {
        daemons.close();
    }

    /** Restarts the daemon with TLS, which HTTP/2 needs, and returns a client's credentials. */
    private Credentials withTls() throws Exception {
        TestAuthority authority = new TestAuthority(directory);
        daemons.close();
        daemons = new Daemons(1).tls(authority.issue("n0"));
        daemons.start("n0");
        scheme = "https://";
        return authority.issue("me");
    }

    private HttpClient client(Version version) throws Exception {
        return HttpClient.newBuilder().version(version).sslContext(context(withTls())).build();
    }

    @ParameterizedTest
    @EnumSource(Version.class)
    @Thorough
    void counts(Version version) throws Exception {
        HttpClient client = client(version);
        HttpResponse<String> added = client.send(add(3, "x"), BodyHandlers.ofString());
        assertThat(added.version()).isEqualTo(version);
        assertThat(added.statusCode()).isEqualTo(200);
        assertThat(added.body()).isEqualTo("{\"added\":3}");
        client.send(add(3, "x"), BodyHandlers.ofString());
        assertThat(client.send(add(4, "x"), BodyHandlers.ofString()).statusCode()).as("another add").isEqualTo(422);
        assertThat(get(client, "/v1/counter")).as("the same add").isEqualTo("{\"value\":3}");
        assertThat(get(client, "/v1/counter?read=fresh")).isEqualTo("{\"value\":3}");
        assertThat(get(client, "/readyz")).isEqualTo("{\"ready\":true}");
        assertThat(get(client, "/v1/cluster")).contains("\"node\":\"n0\"").contains("\"total\":3");
    }

    @ParameterizedTest
    @EnumSource(Version.class)
    @Thorough
    void manyAddsAtOnceAreAllCounted(Version version) throws Exception {
        HttpClient client = client(version);
        get(client, "/v1/counter"); // and the version is known
        List<CompletableFuture<HttpResponse<String>>> adds = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            adds.add(client.sendAsync(add(i, "key" + i), BodyHandlers.ofString()));
        }
        for (int i = 0; i < 40; i++) {
            assertThat(adds.get(i).get().body()).isEqualTo("{\"added\":" + i + "}");
        }
        assertThat(get(client, "/v1/counter")).isEqualTo("{\"value\":780}");
    }

    @Test
    @Thorough
    void streamsOfVersionTwoAreAnsweredEachByItselfAndToldOfTheEnd() throws Exception {
        Credentials me = withTls();
        try (Http2Client client = new Http2Client(address(), me)) {
            CompletableFuture<String> one = client.ask(HttpMethod.POST, "/v1/counter/add", "{\"delta\":3}");
            CompletableFuture<String> two = client.ask(HttpMethod.POST, "/v1/counter/add", "x".repeat(5000));
            assertThat(one.get()).isEqualTo("200 {\"added\":3}");
            assertThat(two.get()).startsWith("413 ");
            assertThat(client.ask(HttpMethod.GET, "/v1/counter", "").get()).isEqualTo("200 {\"value\":3}");
            assertThat(client.ask(HttpMethod.HEAD, "/openapi.json", "").get()).isEqualTo("200 ");
            daemons.stop("n0");
            client.goAway().get();
        }
    }

    @Test
    @Thorough
    void answersCloseNotifyInVersionTwoWithoutFurtherData() throws Exception {
        Credentials me = withTls();
        try (Http2Client client = new Http2Client(address(), me)) {
            assertThat(client.ask(HttpMethod.GET, "/v1/counter", "").get()).startsWith("200 ");
            client.endOutput(false);
            assertThat(client.goAway()).isNotDone();
        }
    }

    /** Why a connection ends. */
    enum Cause { SHUTDOWN, CLOSE_NOTIFY, CLOSE_NOTIFY_AND_FIN }

    @ParameterizedTest
    @EnumSource
    @Thorough
    void aStreamThatWaitsForTheStoreGetsItsResponseBeforeTheEnd(Cause cause) throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            List<URI> members = List.of(URI.create("http://127.0.0.1:" + silent.getLocalPort()));
            EtcdOptions etcd = new EtcdOptions(members, "c/", Duration.ofSeconds(1));
            Credentials me = withTls();
            daemons.stop("n0");
            daemons.store(waker -> new EtcdStore(etcd, Daemons.RETENTION, waker, (kind, sentence) -> { })).start("n0");
            try (Http2Client client = new Http2Client(address(), me)) {
                CompletableFuture<String> add = client.ask(HttpMethod.POST, "/v1/counter/add", "{\"delta\":3}");
                client.ask(HttpMethod.GET, "/readyz", "").get(); // the add has arrived before it
                if (cause == Cause.SHUTDOWN) {
                    daemons.stop("n0");
                } else {
                    client.endOutput(cause == Cause.CLOSE_NOTIFY_AND_FIN);
                }
                assertThat(add.get()).startsWith("503 ");
            }
        }
    }

    @Test
    void refusesACertificateOfAnotherAuthority(@TempDir Path other) throws Exception {
        Credentials stranger = new TestAuthority(other).issue("me");
        SSLContext tls = context(new Credentials(withTls().authority(), stranger.certificate(), stranger.key()));
        try (Socket socket = tls.getSocketFactory().createSocket(address().getHost(), address().getPort())) {
            socket.setSoTimeout(Await.DEADLINE_MILLIS);
            assertThatThrownBy(() -> {
                socket.getOutputStream().write(StillServer.get("/v1/counter").getBytes(StandardCharsets.US_ASCII));
                throw new IOException("there came " + socket.getInputStream().read());
            }).isInstanceOfAny(SSLException.class, SocketException.class);
        }
    }

    private static SSLContext context(Credentials credentials) throws IOException {
        return ((JdkSslContext) credentials.client().build()).context();
    }

    @Test
    void requestsInARowAreAnsweredInTheirOrder() throws Exception {
        StringBuilder asked = new StringBuilder();
        StringBuilder expected = new StringBuilder();
        for (int i = 0; i < 300; i++) {
            asked.append(StillServer.add("{\"delta\":1}")).append(StillServer.get("/v1/counter"));
            expected.append("{\"added\":1}{\"value\":").append(i + 1).append('}');
        }
        asked.append(StillServer.get("/nowhere", "Connection: close\r\n"));
        String answers = talk(asked.toString(), false);
        assertThat(answers.replaceAll("(?s)HTTP/1.1 200.*?\r\n\r\n", "")).startsWith(expected + "HTTP/1.1 404");
    }

    @Test
    void answersAnOversizedBodyWith413() throws Exception {
        String answer = talk("POST /v1/counter/add HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1000000\r\n\r\n"
                + "x".repeat(1_000_000), false);
        assertThat(answer).startsWith("HTTP/1.1 413").contains("a body may have 4096 bytes");
    }

    /**
     * The body is several times HTTP/2's window of 64 KiB, so the client is still sending when the response comes. It
     * must not be much larger: the daemon resets the stream after 5 s, and JDK 17's client then never returns.
     */
    @Test
    @Thorough
    void theJdksClientSeesThe413OfALargeBodyInVersionTwo() throws Exception {
        HttpClient client = client(Version.HTTP_2);
        HttpResponse<String> refusal = client.send(HttpRequest.newBuilder(uri("/v1/counter/add"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[300_000])).build(), BodyHandlers.ofString());
        assertThat(refusal.statusCode()).isEqualTo(413);
        assertThat(refusal.body()).contains("a body may have 4096 bytes");
        assertThat(get(client, "/v1/counter")).isEqualTo("{\"value\":0}");
    }

    /** A charge without its refund would disconnect a client that stays for long. */
    @ParameterizedTest
    @EnumSource(Version.class)
    @Thorough
    void answeredRequestsHoldNoMemory(Version version) throws Exception {
        HttpClient client = client(version);
        for (int i = 0; i < 100; i++) {
            client.send(add(i - 50, "key" + i), BodyHandlers.discarding());
            get(client, i % 2 == 0 ? "/readyz" : "/nowhere");
        }
        // The client can have the last response before the daemon has released its buffers.
        Await.value("no more memory than the page of metrics itself holds",
                () -> Fixtures.metric(daemons.health("n0"), "client_memory_bytes"), bytes -> bytes < 25_000);
    }

    @Test
    void namesTheLimitThatNestedJsonExceeds() throws Exception {
        assertThat(talk(StillServer.add("[".repeat(1001), "Connection: close\r\n"), false)).startsWith("HTTP/1.1 400")
                .contains("nesting depth (1001) exceeds the maximum allowed (1000); nothing was added");
    }

    @Test
    void anyFieldOfAnAddMayHaveAnyValue() throws Exception {
        for (String body : BadJson.all("{\"delta\":1,\"key\":\"k\"}")) {
            assertThat(talk(StillServer.add(body, "Connection: close\r\n"), false)).as(body)
                    .containsPattern("^HTTP/1.1 (200|400|422)");
        }
    }

    @Test
    void garbageHarmsNobody() throws Exception {
        long seed = Long.getLong("garbage.seed", System.nanoTime());
        Random random = new Random(seed);
        HttpClient client = HttpClient.newBuilder().version(Version.HTTP_1_1).build();
        int requests = TestSize.of(200, 1000);
        for (int i = 1; i <= requests; i++) {
            try {
                talk(garbage(random), true);
            } catch (SocketException e) {
                // Sent away while it was still talking.
            }
            if (i % 10 == 0) {
                assertThat(client.send(add(1, "key" + i), BodyHandlers.ofString()).body())
                        .as("-Dgarbage.seed=" + seed).isEqualTo("{\"added\":1}");
            }
        }
        assertThat(get(client, "/v1/counter")).as("-Dgarbage.seed=" + seed)
                .isEqualTo("{\"value\":" + requests / 10 + "}");
    }

    /** Damaged requests, none of which is an add. */
    private static String garbage(Random random) {
        List<String> sound = List.of(StillServer.get("/v1/counter") + StillServer.get("/metrics"),
                "PUT /v1/counter HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n12345\r\n0\r\n\r\n",
                StillServer.get("/v1/counter", "Connection: Upgrade, HTTP2-Settings\r\n", "Upgrade: h2c\r\n",
                        "HTTP2-Settings: AAMAAABkAAQAAP__\r\n"),
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0\0\0\3\1\5\0\0\0\1\u0082\u0084\u0086");
        return Fixtures.damaged(sound.get(random.nextInt(sound.size())), 256, random);
    }

    @Test
    void everyMetricIsExplained() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        client.send(add(3, "x"), BodyHandlers.ofString());
        String text = get(client, "/metrics");
        assertThat(text).contains("counterd_value 3.0\n", "counterd_adds_total 1.0\n", "counterd_ready 1.0\n",
                "counterd_http_requests_total{path=\"/v1/counter/add\",status=\"200\"} 1.0\n");
        List<String> types = text.lines().filter(line -> line.startsWith("# TYPE")).map(line -> line.split(" ")[2])
                .toList();
        assertThat(types).isNotEmpty().allSatisfy(name ->
                assertThat(text).containsPattern("# HELP " + name + " [A-Z].*\\.\n"));
    }

    @Test
    void answersMonitorsWithoutACertificateAndNothingElse() throws Exception {
        withTls();
        HttpClient monitor = HttpClient.newHttpClient();
        Await.value("a ready daemon", () -> status(monitor, "/readyz"), status -> status == 200);
        assertThat(status(monitor, "/healthz")).isEqualTo(200);
        assertThat(status(monitor, "/metrics")).isEqualTo(200);
        for (String page : List.of("/v1/counter", "/v1/cluster", "/v1/counter/add", "/openapi.json", "/")) {
            assertThat(status(monitor, page)).as(page).isEqualTo(404);
        }
    }

    private int status(HttpClient monitor, String page) throws IOException, InterruptedException {
        URI uri = URI.create("http://" + daemons.health("n0") + page);
        return monitor.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).statusCode();
    }

    private HostAndPort address() {
        return daemons.http("n0");
    }

    private URI uri(String path) {
        return URI.create(scheme + address() + path);
    }

    private HttpRequest add(long delta, String key) {
        return HttpRequest.newBuilder(uri("/v1/counter/add")).timeout(Await.DEADLINE)
                .header("Content-Type", "application/json").header("Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString("{\"delta\":" + delta + "}")).build();
    }

    private String get(HttpClient client, String path) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(uri(path)).timeout(Await.DEADLINE).build(),
                BodyHandlers.ofString()).body();
    }

    /** Sends bytes, and returns what comes back until the other side has nothing more to say. */
    private String talk(String text, boolean andNoMore) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address().getHost(), address().getPort()));
            socket.setSoTimeout(Await.DEADLINE_MILLIS);
            Fixtures.beside(() -> {
                socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
                if (andNoMore) {
                    socket.shutdownOutput();
                }
            });
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
