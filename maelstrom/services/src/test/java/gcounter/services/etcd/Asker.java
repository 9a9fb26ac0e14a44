package gcounter.services.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.services.kv.Backend;
import gcounter.services.message.Message;
import gcounter.testkit.Await;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Asks a store and waits for the answers. */
public final class Asker {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Semaphore waker = new Semaphore(0);
    private final Map<Long, JsonNode> answers = new HashMap<>();
    private long lastId;

    public Runnable waker() {
        return waker::release;
    }

    /** The answer without its {@code in_reply_to}. Fails if there is none before the deadline. */
    public JsonNode ask(Backend store, String client, String service, String openBody) throws InterruptedException {
        JsonNode answer = ask(store, client, service, openBody, Await.DEADLINE_MILLIS);
        assertThat(answer).as("the answer of %s to %s", service, openBody).isNotNull();
        return answer;
    }

    /** The answer without its {@code in_reply_to}, or null when none came in so many milliseconds. */
    public JsonNode ask(Backend store, String client, String service, String openBody, long millis)
            throws InterruptedException {
        return ask(store, client, service, openBody, millis, () -> false);
    }

    /** @param silence whether it is known that there will be no answer */
    public JsonNode ask(Backend store, String client, String service, String openBody, long millis,
            BooleanSupplier silence) throws InterruptedException {
        return await(store, submit(store, client, service, openBody), millis, silence);
    }

    /** Sends a request without waiting, and returns its id. */
    public long submit(Backend store, String client, String service, String openBody) {
        long id = ++lastId;
        String body = openBody + ",\"msg_id\":" + id + "}";
        store.submit(new Message(client, service, "", body.getBytes(StandardCharsets.UTF_8)));
        return id;
    }

    public JsonNode await(Backend store, long id, long millis, BooleanSupplier silence) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            store.drain(this::note);
            JsonNode answer = answers.remove(id);
            long left = deadline - System.nanoTime();
            if (answer != null || left <= 0 || silence.getAsBoolean()) {
                return answer;
            }
            waker.tryAcquire(left, TimeUnit.NANOSECONDS);
        }
    }

    private void note(Message message) {
        JsonNode body = JSON.readTree(message.body());
        long id = body.path("in_reply_to").asLong();
        answers.put(id, ((ObjectNode) body).without("in_reply_to"));
    }
}
