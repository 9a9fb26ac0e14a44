package gcounter.daemon.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.net.HostAndPort;
import gcounter.daemon.DaemonProcess;
import gcounter.services.Fixtures;
import gcounter.services.etcd.EtcdMembers;
import gcounter.testkit.Await;
import gcounter.testkit.Release;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A daemon continues from the keys that two nodes of a release left in etcd. Each had added 4 with a key. The nodes of
 * ca01803 were killed while they used eight slots each, and their largest totals are not in their main slots.
 */
class StoredKeysIT {
    @TempDir
    private Path directory;

    private final HttpClient client = HttpClient.newHttpClient();

    private HttpResponse<String> post(URI address, String body) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(address).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }

    /** Writes the keys by etcd's own HTTP, which takes them as it gave them: in Base64. */
    private void restore(Release release, EtcdMembers members) throws IOException, InterruptedException {
        for (JsonNode pair : release.json("etcd.json").path("kvs")) {
            HttpResponse<String> answer = post(members.uris().get(0).resolve("v3/kv/put"), "{\"key\":"
                    + pair.path("key") + ",\"value\":" + pair.path("value") + "}");
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        }
    }

    private void awaitReady(HostAndPort address, DaemonProcess daemon) throws IOException, InterruptedException {
        daemon.awaitListening(address);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + "/readyz")).build();
        Await.until("a ready daemon", () -> client.send(request, BodyHandlers.discarding()).statusCode() == 200,
                daemon::log);
    }

    private static List<Arguments> releases() {
        return TestSize.sample(1, List.of(arguments(Release.FD948D07, 4008), arguments(Release.E64FC9B, 4008),
                arguments(Release.E353EC9, 4008), arguments(Release.CA01803, 6008),
                arguments(Release.R20E1B48, 4008), arguments(Release.B89B819, 14)));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void countOn(Release release, long stored) throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory)) {
            restore(release, members);
            HostAndPort address = Fixtures.freeAddress();
            DaemonProcess daemon = new DaemonProcess("n0", directory, List.of("--http", address.toString(), "--store",
                    members.flag()));
            daemon.start();
            try {
                URI adds = URI.create("http://" + address + "/v1/counter/add");
                awaitReady(address, daemon);
                assertThat(post(adds, "{\"delta\":4,\"key\":\"invoice-n1\"}").body()).isEqualTo("{\"added\":4}");
                assertThat(post(adds, "{\"delta\":5,\"key\":\"invoice-n0\"}").statusCode()).isEqualTo(422);
                assertThat(post(adds, "{\"delta\":2}").body()).isEqualTo("{\"added\":2}");
                HttpRequest read = HttpRequest.newBuilder(adds.resolve("/v1/counter?read=fresh")).build();
                assertThat(client.send(read, BodyHandlers.ofString()).body())
                        .isEqualTo("{\"value\":" + (stored + 2) + "}");
                assertThat(daemon.stop()).isZero();
            } finally {
                daemon.kill();
            }
        }
    }
}
