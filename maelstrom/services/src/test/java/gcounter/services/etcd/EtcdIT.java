package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Await;
import gcounter.testkit.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** The stores on real etcd members. */
@Execution(ExecutionMode.CONCURRENT)
class EtcdIT {
    @TempDir
    private Path directory;

    private final Asker asker = new Asker();

    private ScratchStore store(EtcdMembers members, String prefix) {
        return store(members, prefix, Duration.ofSeconds(30));
    }

    private ScratchStore store(EtcdMembers members, String prefix, Duration timeout) {
        return new ScratchStore(new EtcdOptions(members.uris(), prefix, timeout), asker.waker(), (kind, text) -> { });
    }

    /** For one client that waits for each answer, both stores are as good as the linearizable one in memory. */
    @Test
    void theAnswersAreThoseOfTheStoreInMemory() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); ScratchStore store = store(members, "a/")) {
            ModelComparison.check(asker, store);
            assertThat(ScratchStore.problem(members.options("any"))).isNull();
        }
    }

    @Test
    void erasesOnlyItsOwnPrefixOnClose() throws Exception {
        try (EtcdMembers members = new EtcdMembers(1, directory); ScratchStore kept = store(members, "b/")) {
            asker.ask(kept, "n0", "lin-kv", "{\"type\":\"write\",\"key\":1,\"value\":1");
            ScratchStore erased = store(members, "a/");
            asker.ask(erased, "n0", "lin-kv", "{\"type\":\"write\",\"key\":1,\"value\":1");
            erased.close();
            String read = "{\"type\":\"read\",\"key\":1";
            try (ScratchStore empty = store(members, "a/")) {
                assertThat(asker.ask(empty, "n0", "lin-kv", read).path("code").asInt()).isEqualTo(20);
            }
            assertThat(asker.ask(kept, "n0", "lin-kv", read).path("value").asInt()).isEqualTo(1);
        }
    }

    @Test
    void listsAllKeysOfAServiceHoweverManyThereAre() throws Exception {
        int keys = 2 * Listing.PAGE + 1;
        try (EtcdMembers members = new EtcdMembers(1, directory); ScratchStore store = store(members, "a/")) {
            asker.ask(store, "n0", "lin-kv", "{\"type\":\"write\",\"key\":\"other\",\"value\":1");
            assertThat(list(store)).as("of another service").isEmpty();
            members.put("a/seq-kv/no text", "1");
            members.put("a/seq-kv/\"k\"", "no JSON");
            for (int i = 1; i < keys; i += EtcdMembers.MOST_AT_ONCE) {
                members.putAll(IntStream.range(i, Math.min(keys, i + EtcdMembers.MOST_AT_ONCE)).boxed().collect(
                        Collectors.toMap(k -> "a/seq-kv/\"k" + k + "\"", k -> "{\"total\":" + k + "}")));
            }
            JsonNode listed = list(store);
            assertThat(listed).hasSize(keys);
            assertThat(listed.path("k").asString()).isEqualTo("no JSON");
            assertThat(listed.path("k" + Listing.PAGE).path("total").asInt()).isEqualTo(Listing.PAGE);
        }
    }

    private JsonNode list(ScratchStore store) throws InterruptedException {
        return asker.ask(store, "n0", "seq-kv", "{\"type\":\"read_all\"").path("value");
    }

    @Test
    void aMemberOfAnotherClusterNeverStandsIn() throws Exception {
        List<String> log = new ArrayList<>();
        String write = "{\"type\":\"write\",\"key\":1,\"value\":1";
        try (EtcdMembers ours = new EtcdMembers(1, Files.createDirectory(directory.resolve("ours")));
                EtcdMembers other = new EtcdMembers(1, Files.createDirectory(directory.resolve("other")));
                ScratchStore store = new ScratchStore(
                        new EtcdOptions(List.of(ours.uris().get(0), other.uris().get(0)), "a/", Duration.ofSeconds(30)),
                        asker.waker(), (kind, sentence) -> log.add(sentence))) {
            asker.ask(store, "n0", "seq-kv", write);
            ours.kill(0);

            for (int i = 0; i < 3; i++) {
                int lines = log.size();
                assertThat(asker.ask(store, "n0", "seq-kv", write, Await.DEADLINE_MILLIS, () -> log.size() > lines))
                        .isNull();
            }
            assertThat(other.keys()).isZero();
            assertThat(log).anyMatch(line -> line.contains("can't be reached"));
        }
    }

    /** Counts by compare-and-swap, with retries. After a lost reply, it reads the value. */
    @Test
    @Thorough
    void nothingIsLostOrDoneTwiceWhenMembersAreKilled() throws Exception {
        try (EtcdMembers members = new EtcdMembers(3, directory);
                ScratchStore store = store(members, "c/", Duration.ofSeconds(1))) {
            asker.ask(store, "n0", "seq-kv", "{\"type\":\"write\",\"key\":1,\"value\":0");
            for (int i = 0; i < 150; i++) {
                if (i == 50) {
                    members.kill(members.leader());
                }
                if (i == 100) {
                    for (int member = 0; member < 3; member++) {
                        members.restart(member);
                    }
                }
                swap(store, i);
            }
            for (int i = 0; i < 150; i++) {
                JsonNode repeated = asker.ask(store, "n0", "seq-kv", cas(150, i));
                assertThat(repeated.path("value").path("k" + i).asInt()).as(repeated.toString()).isEqualTo(1);
            }
        }
    }

    /** @param key of the add that it makes */
    private static String cas(int from, int key) {
        return "{\"type\":\"cas\",\"key\":1,\"from\":" + from + ",\"to\":" + (from + 1) + ",\"keys\":{\"k" + key
                + "\":1}";
    }

    private void swap(ScratchStore store, int from) throws InterruptedException {
        String client = "n" + from % 2;
        for (int attempt = 0; attempt < 60; attempt++) {
            JsonNode answer = asker.ask(store, client, "seq-kv", cas(from, from), 1000);
            if (answer != null && answer.path("type").asString().equals("cas_ok")) {
                return;
            }
            if (answer != null) {
                assertThat(answer.path("text").asString()).as("an earlier attempt was carried out")
                        .isEqualTo("current value " + (from + 1) + " is not " + from);
                assertThat(attempt).isPositive();
                return;
            }
        }
        throw new AssertionError("no answer in a minute");
    }
}
