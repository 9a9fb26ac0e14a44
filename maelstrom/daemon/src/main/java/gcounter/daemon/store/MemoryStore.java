package gcounter.daemon.store;

import gcounter.services.json.Json;
import gcounter.services.kv.Answers;
import gcounter.services.kv.QueuedBackend;
import gcounter.services.kv.MemoryServices;
import gcounter.services.message.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A store in this process: the workbench's linearizable store, extended by {@code read_all}. Totals die with the
 * process. One thread only.
 */
public final class MemoryStore extends QueuedBackend implements Store {
    /** The keys of adds may take one in so many bytes of the heap. */
    private static final int HEAP_SHARE = 5;
    /** The objects that remember a key, or a commit, in bytes. */
    private static final int ENTRY_BYTES = 160;

    private final MemoryServices services;
    private final Set<String> keys = new LinkedHashSet<>();
    private final long retentionNanos;
    private final long maxKeyBytes;
    /** The newest commits whose keys fit into {@link #maxKeyBytes}, oldest first. */
    private final Queue<KeyedCommit> commits = new ArrayDeque<>();
    private long keyBytes;
    private volatile long fullUntil = System.nanoTime();

    private record KeyedCommit(long expiresAt, long bytes) {
    }

    /** @param retention how long it remembers the keys of adds */
    public MemoryStore(Duration retention) {
        this(retention, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    MemoryStore(Duration retention, long maxKeyBytes) {
        services = new MemoryServices(new SplittableRandom(), retention);
        retentionNanos = retention.toNanos();
        this.maxKeyBytes = maxKeyBytes;
    }

    @Override
    public boolean hasRoomForKeys() {
        return System.nanoTime() - fullUntil >= 0;
    }

    @Override
    public void submit(Message request) {
        JsonNode body = json(request);
        if (body.path("type").asString("").equals("read_all")) {
            reply(Answers.to(request, body.path("msg_id"), Answers.of("read_all_ok").set("value", values())));
            return;
        }
        keys.add(body.path("key").asString(""));
        Message answer = ask(request.body());
        if (!body.path("keys").isEmpty() && json(answer).path("type").asString("").equals("cas_ok")) {
            count(body.path("keys"));
        }
        reply(answer);
    }

    /** Counts the keys of a commit. The store is full until the commits that no longer fit have expired. */
    private void count(JsonNode addKeys) {
        long bytes = ENTRY_BYTES + addKeys.propertyStream().mapToLong(key -> ENTRY_BYTES + key.getKey().length()).sum();
        commits.add(new KeyedCommit(System.nanoTime() + retentionNanos, bytes));
        keyBytes += bytes;
        while (keyBytes > maxKeyBytes) {
            KeyedCommit oldest = commits.remove();
            keyBytes -= oldest.bytes();
            fullUntil = oldest.expiresAt();
        }
    }

    private ObjectNode values() {
        ObjectNode values = Json.MAPPER.createObjectNode();
        for (String key : keys) {
            String read = Json.MAPPER.createObjectNode().put("type", "read").put("key", key).toString();
            JsonNode found = json(ask(read.getBytes(StandardCharsets.UTF_8)));
            if (found.has("value")) {
                values.set(key, found.path("value"));
            }
        }
        return values;
    }

    private Message ask(byte[] body) {
        return services.answer(new Message("", "lin-kv", "", body));
    }

    private static JsonNode json(Message message) {
        return Json.MAPPER.readTree(message.body());
    }
}
