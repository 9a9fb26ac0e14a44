package gcounter.daemon.store;

import gcounter.services.json.Json;
import gcounter.services.kv.Answers;
import gcounter.services.kv.MemoryServices;
import gcounter.services.kv.QueuedBackend;
import gcounter.services.message.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A store in this process: the services' linearizable store, extended by {@code read_all}. Totals die with the
 * process. One thread only.
 */
public final class MemoryStore extends QueuedBackend implements Store {
    /** The keys of adds may take one in so many bytes of the heap. */
    private static final int HEAP_SHARE = 5;
    /** The objects that remember a key, or a commit, in bytes. */
    private static final int ENTRY_BYTES = 160;

    private final MemoryServices services;
    /** What has been written, because the services can't list it. */
    private final ObjectNode values = Json.MAPPER.createObjectNode();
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
        JsonNode body = Json.MAPPER.readTree(request.body());
        if (body.path("type").asString("").equals("read_all")) {
            reply(Answers.to(request, body.path("msg_id"), Answers.of("read_all_ok").set("value", values)));
            return;
        }
        Message answer = services.answer(new Message(request.src(), "lin-kv", "", request.body()));
        if (answer.type().equals("cas_ok") || answer.type().equals("write_ok")) {
            values.set(body.path("key").asString(""), body.has("to") ? body.get("to") : body.get("value"));
        }
        if (answer.type().equals("cas_ok") && !body.path("keys").isEmpty()) {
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
}
