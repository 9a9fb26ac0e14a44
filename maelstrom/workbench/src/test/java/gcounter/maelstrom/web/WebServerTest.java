package gcounter.maelstrom.web;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.document.Page;
import gcounter.maelstrom.run.TestProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

class WebServerTest {
    @TempDir
    private Path directory;

    private final HttpClient client = HttpClient.newHttpClient();
    private Path store;
    private WebServer server;
    private int port;

    @BeforeEach
    void start() throws Exception {
        store = Files.createDirectories(directory.resolve("store"));
        CommandSpec test = CommandSpec.create().name("test").addPositional(PositionalParamSpec.builder().build())
                .addOption(OptionSpec.builder("--bin").arity("1").build());
        RunForm form = new RunForm(test, List.of("--bin"));
        RunQueue runs = new RunQueue(directory, directory.resolve("out"), () -> new TestProcess("none"));
        server = new WebServer(store, new InetSocketAddress("localhost", 0),
                new RunPage(List.of(form), arguments -> "No " + arguments, runs));
        server.start();
        port = URI.create(server.url()).getPort();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(URI.create(server.url() + path)).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String origin, String form) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(URI.create(server.url() + "run")).header("Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString(form)).build(), BodyHandlers.ofString());
    }

    /** Sends a raw request, which the JDK's client would refuse to send. */
    private String raw(String request) throws IOException {
        try (Socket socket = new Socket("localhost", port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)).lines()
                    .collect(Collectors.joining("\n"));
        }
    }

    @Test
    void answersHeadWithTheHeadersOfGet() throws Exception {
        Files.writeString(store.resolve("notes.txt"), "twelve bytes");

        String head = " HTTP/1.1\r\nHost: localhost:" + port + "\r\nConnection: close\r\n\r\n";
        assertThat(raw("HEAD /store/notes.txt" + head)).startsWith("HTTP/1.1 200").containsIgnoringCase(
                "content-length: 12").doesNotContain("twelve");
        assertThat(raw("HEAD /" + head)).startsWith("HTTP/1.1 200").doesNotContain("<html");
    }

    @Test
    void aPageThatWasReachedByAForeignNameIsRefused() throws Exception {
        assertThat(raw("GET / HTTP/1.1\r\nHost: evil.example:" + port + "\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 403").contains("does not accept that host name: use " + server.url());
        assertThat(raw("GET / HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void aFormIsTakenFromItsOwnPageAndWithItsTokenOnly() throws Exception {
        String page = get("run").body();
        String token = page.replaceAll("(?s).*name=\"token\" value=\"([0-9a-f-]{36})\".*", "$1");
        String origin = "http://localhost:" + port;
        String form = "command=test&--bin=x&token=" + token;
        assertThat(post("http://evil.example", form).statusCode()).isEqualTo(403);
        assertThat(post("null", form).statusCode()).isEqualTo(403);
        assertThat(post(origin, "command=test&--bin=x&token=guess").statusCode()).isEqualTo(403);
        assertThat(post(origin, form).body()).contains("No [test, --bin, x]", "name=\"--bin\" value=\"x\"");
        assertThat(post(origin, form.replace("test", "serve")).body()).contains("There is no command &#39;serve&#39;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"store/../secret", "store/%2e%2e/secret", "store/link", "store//etc/passwd",
        "store/%00", "assets/../plot/page.css", "assets/none.css", "test/..", "test/../..", "test/nothing", "no"})
    void nothingOutsideTheStoreIsShown(String path) throws Exception {
        Files.writeString(directory.resolve("secret"), "secret");
        Files.createSymbolicLink(store.resolve("link"), directory.resolve("secret"));
        assertThat(raw("GET /" + path + " HTTP/1.1\r\nHost: localhost:" + port + "\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 404").doesNotContain("secret\n");
    }

    @Test
    void everyAnswerSaysWhatABrowserMayDoWithIt() throws Exception {
        Path test = Files.createDirectories(store.resolve("g-counter/x/plots"));
        Files.writeString(test.resolve("a.svg"), "<svg/>");
        Files.writeString(test.resolve("a.json"), "<script>");
        for (String asset : List.of("web.css", "web.js", "charts.js", "theme.js", "icon.svg", "page.css",
                "uPlot.iife.min.js", "uPlot.min.css")) {
            assertThat(get("assets/" + asset).statusCode()).as(asset).isEqualTo(200);
        }
        assertThat(get("").headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'; script-src 'self'").doesNotContain("unsafe");
        assertThat(get("store/g-counter/x/plots/a.svg").headers().firstValue("Content-Security-Policy").orElseThrow())
                .isEqualTo("default-src 'none'; script-src " + Page.scriptSources() + "; style-src 'unsafe-inline'; "
                        + "img-src data:; sandbox allow-scripts; frame-ancestors 'self'");
        assertThat(get("store/g-counter/x/plots/a.json").headers().map())
                .containsEntry("content-type", List.of("text/plain; charset=utf-8"))
                .containsEntry("x-content-type-options", List.of("nosniff"));
    }

    private Path live(String lines) throws IOException {
        return Files.writeString(Files.createDirectories(store.resolve("g-counter/x")).resolve("live.jsonl"), lines);
    }

    @Test
    void aLineThatIsBeingWrittenIsLeftOut() throws Exception {
        live("{\"test\":{}}\n{\"seconds\":1,\"rate\":77}\n{\"seconds\":2,\"rate\":8");

        assertThat(get("test/g-counter/x").body()).contains("<dd>77/s</dd>", "&quot;y&quot;:[77]", "data-follow");
    }

    @Test
    void aTestWhoseWriterHasDiedIsStillFollowed() throws Exception {
        Files.setLastModifiedTime(live("{\"test\":{}}\n"), FileTime.from(Instant.now().minusSeconds(60)));

        assertThat(get("test/g-counter/x").body()).contains("no results", "it was interrupted", "data-follow");
    }

    @Test
    void aTestThatSeemedInterruptedShowsItsLaterEnd() throws Exception {
        Files.setLastModifiedTime(live("{\"test\":{}}\n"), FileTime.from(Instant.now().minusSeconds(60)));
        assertThat(get("test/g-counter/x").body()).contains("it was interrupted");

        Files.setLastModifiedTime(live("{\"end\":\"Node died.\"}\n"), FileTime.from(Instant.now().minusSeconds(30)));

        assertThat(get("test/g-counter/x").body()).contains("Node died.");
    }

    @Test
    void aPartialSweepIsNotValid() throws Exception {
        storeSweep("", "{\"partial\": true, \"curves\": [{\"steps\": [{\"valid\": true}]}]}");

        assertThat(get("store/sweep/mine/").body()).contains("verdict unknown", "Partial.");
    }

    @Test
    void aKilledSweepIsNeitherRunningNorValid() throws Exception {
        storeSweep("", "{\"curves\": [{\"steps\": [{\"valid\": true}]}]}");
        Path pid = Files.writeString(store.resolve("sweep/mine/.pid"), Long.toString(ProcessHandle.current().pid()));
        assertThat(get("store/sweep/mine/").body()).contains("verdict running");

        Files.setLastModifiedTime(pid, FileTime.from(Instant.EPOCH)); // so another process has had this id

        assertThat(get("store/sweep/mine/").body()).contains("verdict unknown", "Partial.");
    }

    @Test
    void aTestThatCouldNotRunHasFailed() throws Exception {
        live("{\"test\":{}}\n{\"end\":\"Node n0 has <ended>.\"}\n");

        assertThat(get("test/g-counter/x").body()).contains("<strong>failed</strong><span>Node n0 has &lt;ended&gt;.");
    }

    /** The first rows are those of a test of 2.0.0, whose first window began before its clients. */
    @ParameterizedTest
    @CsvSource({"0.3, 113, false", "0.2, 0, false", "0.55, 0, false", "0.55, 113, true", "1.2, 0, true"})
    void aCurveBeginsWithAMeasuredRate(double seconds, int rate, boolean isShown) throws Exception {
        live("{\"test\":{}}\n{\"seconds\":" + seconds + ",\"rate\":" + rate + "}\n{\"seconds\":2,\"rate\":199}\n");

        assertThat(get("test/g-counter/x").body()).contains("&quot;y&quot;:[" + (isShown ? rate + "," : "") + "199]");
    }

    @Test
    void eachFaultHasItsSpans() throws Exception {
        live("""
                {"test":{}}
                {"seconds":1,"rate":1,"faults":"kill n0"}
                {"seconds":2,"rate":1,"faults":"kill n0, pause n1"}
                {"seconds":3,"rate":1,"faults":""}
                {"seconds":4,"rate":1,"faults":"pause n2"}
                {"seconds":5,"rate":1,"faults":"pause n2"}
                """);

        String page = get("test/g-counter/x").body().replace("&quot;", "").replaceAll("color:\\w+,", "");

        assertThat(page).contains("{name:kill,from:1.0,to:3.0}", "{name:pause,from:2.0,to:3.0}",
                "{name:pause,from:4.0,to:5.0}", "<li>3.0 s: all faults healed</li>");
    }

    @Test
    void aListThatDidNotChangeIsNotSentAgain() throws Exception {
        HttpResponse<String> first = get("");
        HttpRequest again = HttpRequest.newBuilder(URI.create(server.url()))
                .header("If-None-Match", first.headers().firstValue("ETag").orElseThrow()).build();
        assertThat(client.send(again, BodyHandlers.ofString()).statusCode()).isEqualTo(304);
        Files.createDirectories(store.resolve("g-counter/20260101T000000.000Z"));
        assertThat(client.send(again, BodyHandlers.ofString()).body()).contains("2026-01-01 00:00:00");
    }

    /** Stores a sweep of two variants, two rates and two rounds, of which one test has finished. */
    private void storeSweep(String moreOfGrid, String results) throws IOException {
        Path sweep = store.resolve("sweep/mine");
        Files.createFile(Files.createDirectories(sweep.resolve("001-x")).resolve("results.json"));
        Files.createDirectories(sweep.resolve("002-x"));
        Files.writeString(sweep.resolve("grid.json"),
                "{\"series\": {\"a\": {}, \"b\": {}}, \"rates\": [1, 2], \"repetitions\": 2" + moreOfGrid + "}");
        Files.writeString(sweep.resolve("sweep.json"), results);
    }

    @Test
    void sweepsAndBenchmarksAreListed() throws Exception {
        storeSweep("", """
                {"partial": true, "curves": [{"series": "ours", "knee": 4000,
                 "steps": [{"rate": 4000, "achieved": 3990, "valid": true}]}]}""");
        Path bench = Files.createDirectories(store.resolve("bench/20260101T000000Z"));
        Files.writeString(bench.resolve("results.environment.json"), "{\"command\": \"bench quick\"}");
        assertThat(get("").body()).contains("1 of 8 done", "Partial. ours: 3,990/s at least", "bench quick");
    }

    @ParameterizedTest
    @ValueSource(strings = {"budget", "find-knee"})
    void anOpenSweepHasNoTotal(String key) throws Exception {
        storeSweep(", \"" + key + "\": 10", "");
        assertThat(get("").body()).contains(">1 done</a>");
    }

    @Test
    void aSweepThatIsNotValidStandsOut() throws Exception {
        storeSweep("", """
                {"curves": [{"series": "ours", "steps": [{"valid": true}, {"valid": false}], "knee": null}]}""");
        assertThat(get("").body()).contains("<span class=\"state invalid\">not valid</span>").doesNotContain("no knee");
    }

    @Test
    void aTestWithoutAReportShowsItsReasonAndItsFigures() throws Exception {
        Files.writeString(Files.createDirectories(store.resolve("g-counter/x")).resolve("results.json"), """
                {"valid?": false, "nodes": {"valid?": true},
                 "workload": {"valid?": false, "acceptable": [[1, 2]], "reason": "Read 7 went <down>."},
                 "stats": {"ok-count": 9}, "latency": {"add": {"count": 3, "p50": 1.5}}, "test": {}}""");
        assertThat(get("test/g-counter/x").body())
                .contains("Read 7 went &lt;down&gt;.", "<dt>ok</dt><dd>9</dd>", "<dt>add p50</dt><dd>1.5 ms</dd>");
    }

    @Test
    void aTestOfMaelstromNamesTheCheckThatFailed() throws Exception {
        Files.writeString(Files.createDirectories(store.resolve("g-counter/x")).resolve("results.edn"),
                "{:perf {:valid? :unknown}, :workload {:valid? true}, :valid? :unknown}");
        Files.createFile(store.resolve("g-counter/x/jepsen.log"));
        assertThat(get("store/g-counter/x/").headers().firstValue("Location")).hasValue("/test/g-counter/x");
        assertThat(get("test/g-counter/x").body()).contains("The check &#39;perf&#39; did not pass: see results.edn.");
    }

    @Test
    void theOlderOfTwoTestsIsA() throws Exception {
        for (String name : List.of("g-counter/20260102T000000.001Z", "load/20260102T000000.000Z")) {
            Files.writeString(Files.createDirectories(store.resolve(name)).resolve("results.json"),
                    "{\"valid?\": true, \"test\": {}}");
        }
        assertThat(get("compare?t=g-counter/20260102T000000.001Z&t=load/20260102T000000.000Z").body())
                .containsSubsequence("<td>A</td>", "/test/load/", "<td>B</td>", "/test/g-counter/");
    }

    @Test
    void toCompareTakesTwoTests() throws Exception {
        assertThat(get("compare?t=a").body()).contains("Tick two tests to compare them; there are 1.");
        assertThat(get("compare?t=a&t=b").statusCode()).isEqualTo(404);
        assertThat(raw("GET /compare?t=%zz HTTP/1.1\r\nHost: localhost:" + port + "\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 400");
    }
}
