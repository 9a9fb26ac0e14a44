package gcounter.daemon.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import gcounter.daemon.DaemonProcess;
import gcounter.daemon.store.Store;
import gcounter.services.Fixtures;
import gcounter.services.etcd.EtcdMembers;
import gcounter.testkit.Await;
import gcounter.testkit.Needs;
import gcounter.testkit.Release;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A daemon continues from the keys that two nodes of a release left in etcd. Each had added 4 with a key. The nodes of
 * ca01803 were killed while they used eight slots each, and their largest totals are not in their main slots.
 * The daemon keeps the store id. If the release stored none, it waits until an operator runs the command in its log.
 */
class StoredKeysIT {
    private static final String ID_KEY =
            Base64.getEncoder().encodeToString("gcounter/store-id".getBytes(StandardCharsets.UTF_8));
    private static final Pattern FOUNDING = Pattern.compile("\\{ echo .* put gcounter/store-id (\\w+);.* txn");

    @TempDir
    private Path directory;

    private final HttpClient client = HttpClient.newHttpClient();

    private HttpResponse<String> post(URI address, String body) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(address).header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> get(URI address) throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
    }

    /** Returns the end of {@code keys-complete} in the etcd that gave this answer. */
    private static String cluster(JsonNode answer) {
        return "@" + Long.toHexString(Long.parseUnsignedLong(answer.at("/header/cluster_id").asString()));
    }

    /**
     * Writes the keys by etcd's own HTTP, which takes them as it gave them: in Base64. Replaces etcd's cluster id,
     * because the daemon would otherwise see a restore, and pause adds with keys.
     */
    private void restore(Release release, EtcdMembers members) throws IOException, InterruptedException {
        JsonNode stored = release.json("etcd.json");
        JsonNode today = new ObjectMapper().readTree(post(members.uris().get(0).resolve("v3/maintenance/status"), "{}")
                .body());
        for (JsonNode pair : stored.path("kvs")) {
            byte[] bytes = Base64.getDecoder().decode(pair.path("value").asString());
            String text = new String(bytes, StandardCharsets.UTF_8);
            String value = Base64.getEncoder().encodeToString(
                    text.replace(cluster(stored), cluster(today)).getBytes(StandardCharsets.UTF_8));
            HttpResponse<String> answer = post(members.uris().get(0).resolve("v3/kv/put"), "{\"key\":"
                    + pair.path("key") + ",\"value\":\"" + value + "\"}");
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        }
    }

    /** The store id among the keys of an answer of etcd, in Base64. Releases before ace35cf0 stored none. */
    private static Optional<String> storeId(JsonNode answer) {
        return answer.path("kvs").valueStream().filter(pair -> pair.path("key").asString().equals(ID_KEY))
                .map(pair -> pair.path("value").asString()).findAny();
    }

    private void assertStoreId(Release release, EtcdMembers members) throws IOException, InterruptedException {
        String answer = post(members.uris().get(0).resolve("v3/kv/range"), "{\"key\":\"" + ID_KEY + "\"}").body();
        Optional<String> today = storeId(new ObjectMapper().readTree(answer));
        assertThat(today).as(answer).isPresent();
        if (release.compareTo(Release.ACE35CF0) >= 0) {
            assertThat(today).isEqualTo(storeId(release.json("etcd.json")));
        }
    }

    private void awaitReady(HostAndPort address, DaemonProcess daemon) throws IOException, InterruptedException {
        daemon.awaitListening(address);
        URI readiness = URI.create("http://" + address + "/readyz");
        Await.until("a ready daemon", () -> get(readiness).statusCode() == 200, daemon::log);
    }

    private static void assertRefused(HttpResponse<String> response) {
        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.body()).contains(Store.NO_COUNTER);
    }

    /** The second run has another id, and must change nothing. */
    private static void runTwice(MatchResult offer) throws IOException, InterruptedException {
        Needs.program("etcdctl");
        String again = offer.group().replace(offer.group(1), "other");
        Process shell = new ProcessBuilder("sh", "-c", offer.group() + "; " + again).redirectErrorStream(true).start();

        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(output).containsSubsequence("SUCCESS", "FAILURE");
        assertThat(Await.exit(shell)).isZero();
    }

    private static List<Release> releases() {
        return TestSize.sample(1, Lists.reverse(List.of(Release.values())));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void countOn(Release release) throws Exception {
        long stored = Long.parseLong(release.expected("etcd.value"));
        try (EtcdMembers members = new EtcdMembers(1, directory)) {
            restore(release, members);
            HostAndPort address = Fixtures.freeAddress();
            DaemonProcess daemon = new DaemonProcess("n0", directory, List.of("--http", address.toString(), "--store",
                    members.flag(), "--allow-adds-without-keys"));
            daemon.start();
            try {
                URI adds = URI.create("http://" + address + "/v1/counter/add");
                if (release.compareTo(Release.ACE35CF0) < 0) {
                    Matcher offer = Await.value("the command", () -> FOUNDING.matcher(daemon.log()), Matcher::find);
                    assertRefused(post(adds, "{\"delta\":1,\"key\":\"early\"}"));
                    assertRefused(post(adds, "{\"delta\":1}"));
                    assertRefused(get(adds.resolve("/v1/counter")));
                    assertRefused(get(adds.resolve("/readyz")));
                    runTwice(offer);
                }
                awaitReady(address, daemon);
                assertThat(post(adds, "{\"delta\":4,\"key\":\"invoice-n1\"}").body()).isEqualTo("{\"added\":4}");
                assertThat(post(adds, "{\"delta\":5,\"key\":\"invoice-n0\"}").statusCode()).isEqualTo(422);
                assertThat(post(adds, "{\"delta\":2}").body()).isEqualTo("{\"added\":2}");
                assertThat(get(adds.resolve("/v1/counter?read=fresh")).body())
                        .isEqualTo("{\"value\":" + (stored + 2) + "}");
                assertThat(daemon.stop()).isZero();
                assertStoreId(release, members);
            } finally {
                daemon.kill();
            }
        }
    }
}
