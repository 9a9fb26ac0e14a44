package gcounter.daemon.http;

import static gcounter.daemon.http.StillServer.add;
import static gcounter.daemon.http.StillServer.get;
import static org.assertj.core.api.Assertions.assertThat;

import gcounter.daemon.http.StillServer.Answer;
import gcounter.daemon.server.HttpRules;
import gcounter.daemon.store.Term;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that could count twice, return an old value or come from a web page are refused. */
class SafeDefaultsTest {
    private static final String KEY = "Idempotency-Key: k\r\n";

    private final StillServer server = new StillServer(1, new HttpRules(false, List.of("proxy")));

    @BeforeEach
    void begin() throws IOException {
        server.daemon.begin();
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Answer ask(String request) throws IOException {
        return server.send(request).turn().answer();
    }

    private void assertRefused(String request, int status, String named) throws IOException {
        Answer answer = ask(request);
        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.body()).contains(named);
        assertThat(ask(get("/v1/counter")).body()).isEqualTo("{\"value\":0}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "X-Idempotency-Key: k\r\n"})
    void refusesAnAddWithoutAKey(String headers) throws IOException {
        assertRefused(add("{\"delta\":1}", headers), 400, "needs the header Idempotency-Key");
    }

    @Test
    void takesAKeyInTheHeaderOrInTheBody() throws IOException {
        assertThat(ask(add("{\"delta\":1}", KEY)).status()).isEqualTo(200);
        assertThat(ask(add("{\"delta\":1,\"key\":\"other\"}")).status()).isEqualTo(200);
    }

    @Test
    void closesAnOlderConnectionThatDoesNotEndByItself() {
        server.daemon.enterTerm(2);
        server.send(add("{\"delta\":1}", KEY)); // the flusher takes no turn, so the request stays open
        server.passSeconds(5);
        assertThat(server.channel.isOpen()).isFalse();
    }

    @Test
    void takesNoKeyAfterALapseAndThenClosesTheOlderConnection() throws IOException {
        server.daemon.enterTerm(Term.LAPSED);
        assertRefused(add("{\"delta\":1}", KEY), 503, "paused or cut off");

        server.daemon.enterTerm(2);
        assertThat(ask(get("/v1/counter")).status()).isEqualTo(200);
        Answer answer = ask(add("{\"delta\":1}", KEY) + add("{\"delta\":1}", KEY));
        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.body()).contains("repeat them on a new one");
        assertThat(server.channel.isOpen()).isFalse();
        assertThat(server.daemon.figures().flusher().value()).isZero();
    }

    /** A restore usually ends the term too. */
    @Test
    void saysForHowLongARestoredStoreRefusesKeysAndStaysReady() throws IOException {
        server.daemon.restore(700, true);
        server.daemon.enterTerm(Term.LAPSED);

        assertRefused(add("{\"delta\":1}", KEY), 503, "adds with keys are refused for up to 700 s");
        assertThat(ask(add("{\"delta\":1}", KEY)).retryAfter()).as("no client sleeps past its key").isEqualTo("1");
        assertThat(ask(get("/readyz")).status()).isEqualTo(200);
        assertThat(ask(get("/v1/counter?read=fresh")).status()).isEqualTo(200);
        assertThat(ask(get("/metrics")).body()).contains("counterd_key_pause_seconds 700");
    }

    @Test
    void refusesFreshReadsAndKeysUntilARestoredStoreHasItsGeneration() throws IOException {
        server.daemon.restore(700, false);

        assertRefused(get("/v1/counter?read=fresh"), 503, "until the operator writes the next generation");
        assertThat(ask(get("/v1/counter?read=fresh")).retryAfter()).isEqualTo("1");
        assertRefused(add("{\"delta\":1}", KEY), 503, "until the operator writes the next generation");
    }

    @Test
    void namesAnUnknownFieldOrParameterOfAnAdd() throws IOException {
        assertRefused(add("{\"delta\":1,\"counter\":\"likes\"}", KEY), 400, "not [counter]");
        assertRefused(add("{\"delta\":1}", KEY).replace("/add", "/add?key=b"), 400, "has ?key=b");
    }

    @ParameterizedTest
    @CsvSource({"fresh=true, [fresh]", "Read=fresh, [Read]", "read=fresh&_=1, [_]", "read=frsh, frsh"})
    void namesAnUnknownParameterOfARead(String query, String named) throws IOException {
        assertRefused(get("/v1/counter?" + query), 400, "not " + named);
    }

    @Test
    void refusesAReadWithABody() throws IOException {
        assertRefused(get("/v1/counter", "Content-Length: 14\r\n") + "{\"fresh\":true}", 400, "a read has no body");
    }

    @ParameterizedTest
    @ValueSource(strings = {"page.example:8080", "localhost.example", "notlocalhost", "127.0.0.1.example", "0.0.0.0",
        "10.0.0.1", "[::1", "localhost:x", ""})
    void answersOnlyProbesUnderAForeignName(String host) throws IOException {
        String foreign = "Host: " + host;
        assertRefused(add("{\"delta\":1}", KEY).replace("Host: localhost", foreign), 421, "--allow-host");
        for (String path : List.of("/v1/counter", "/v1/cluster", "/metrics", "/openapi.json")) {
            assertRefused(get(path).replace("Host: localhost", foreign), 421, "not " + host);
        }
        for (String path : List.of("/healthz", "/readyz")) {
            assertThat(ask(get(path).replace("Host: localhost", foreign)).status()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "LOCALHOST.:8080", "counter.localhost", "127.0.0.1", "127.7.7.7:80",
        "[::1]:8080", "PROXY:80"})
    void answersUnderALocalOrAllowedName(String host) throws IOException {
        assertThat(ask(get("/v1/counter").replace("localhost", host)).status()).isEqualTo(200);
    }
}
