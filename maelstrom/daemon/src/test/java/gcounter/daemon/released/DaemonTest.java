package gcounter.daemon.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import gcounter.daemon.Daemons;
import gcounter.testkit.Await;
import gcounter.testkit.Release;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Clients and dashboards that were written for a released counterd still get the same answers. */
class DaemonTest {
    private final Daemons daemons = new Daemons(2);
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start() throws IOException {
        daemons.start("n0");
    }

    @AfterEach
    void stop() {
        daemons.close();
    }

    private HttpResponse<String> ask(String method, String path, String body) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(URI.create("http://" + daemons.http("n0") + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }

    private static JsonNode releasedDocument() throws IOException {
        return new ObjectMapper().readTree(Release.offered("openapi.json").toFile());
    }

    /** Texts of errors are for people, and may improve. */
    @Test
    void answersTheSameLines() throws Exception {
        List<String> dialogue = Files.readAllLines(Release.offered("lines.jsonl"));
        HostAndPort address = daemons.address("n0");
        try (Socket socket = new Socket(address.getHost(), address.getPort());
                BufferedReader in = new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            socket.setSoTimeout(Await.DEADLINE_MILLIS);
            for (Iterator<String> lines = dialogue.iterator(); lines.hasNext();) {
                String request = lines.next();
                socket.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
                JsonNode reply = new ObjectMapper().readTree(in.readLine());
                ((ObjectNode) reply.path("body")).remove("text");
                assertThat(reply).as(request).isEqualTo(new ObjectMapper().readTree(lines.next()));
            }
        }
    }

    @Test
    void answersEachRouteWithTheSameFields() throws Exception {
        JsonNode document = releasedDocument();
        for (var path : document.path("paths").properties()) {
            for (var operation : path.getValue().properties()) {
                String body = operation.getValue().at("/requestBody/content/application~1json/example").toString();
                HttpResponse<String> answer = ask(operation.getKey().toUpperCase(Locale.ROOT), path.getKey(),
                        body);
                assertThat(answer.statusCode()).as(path.getKey() + ": " + answer.body()).isEqualTo(200);
                JsonNode content = operation.getValue().at("/responses/200/content");
                String type = answer.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
                assertThat(content.propertyNames()).as(path.getKey()).containsExactly(type);
                JsonNode schema = OpenApi.resolve(document, content.path(type).path("schema"));
                for (JsonNode field : schema.path("required")) {
                    assertThat(new ObjectMapper().readTree(answer.body()).has(field.asString()))
                            .as(path.getKey() + " has " + field).isTrue();
                }
            }
        }
    }

    /** {@code OpenApiTest} shows that the daemon answers as its document says. */
    @Test
    void promisesAllThatTheReleasedDocumentDid() throws Exception {
        JsonNode today = new ObjectMapper().readTree(ask("GET", "/openapi.json", "").body());
        assertThat(OpenApi.missing(releasedDocument(), today)).isEmpty();
    }

    @Test
    void keepsTheMetricsAndTheirLabels() throws Exception {
        ask("POST", "/v1/counter/add", "{\"delta\":1}");
        List<String> today = ask("GET", "/metrics", "").body().lines().map(line -> line.startsWith("#") ? line
                : line.replaceAll("=\"[^\"]*\"", "").replaceFirst(" \\S+$", "")).toList();
        assertThat(today).containsAll(Files.readAllLines(Release.offered("metrics.txt")));
    }
}
