package gcounter.maelstrom.cause;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import gcounter.maelstrom.cluster.fault.FaultKind;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** A node that makes one {@link Mistake}. It runs in a {@link Simulation}, or as a process. One thread. */
public final class WrongNode {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String KEY = "counter";
    private static final int TIMEOUT_MILLIS = 200;
    private static final int GOSSIP_MILLIS = 10;
    private static final int RACE_MILLIS = 20;

    private final Mistake mistake;
    private final Consumer<String> out;
    private final Timers timers;
    private final List<String> peers = new ArrayList<>();
    private final Map<String, Long> totals = new HashMap<>();
    private final Map<Long, Consumer<JsonNode>> pending = new HashMap<>();
    private String name;
    private long nextId;
    private long sharedDelta;

    interface Timers {
        void after(int millis, Runnable task);
    }

    /** @param firstId differs from process to process */
    WrongNode(Mistake mistake, long firstId, Consumer<String> out, Timers timers) {
        this.mistake = mistake;
        this.nextId = firstId;
        this.out = out;
        this.timers = timers;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // timers are never cancelled
    public static void main(String[] args) throws Exception {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        WrongNode node = new WrongNode(Mistake.valueOf(args[0]), System.currentTimeMillis() * 1000, System.out::println,
                (millis, task) -> thread.schedule(task, millis, TimeUnit.MILLISECONDS));
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                JsonNode message = JSON.readTree(line);
                thread.submit(() -> node.handle(message)).get();
            }
        } finally {
            thread.shutdownNow();
        }
    }

    /** @throws IllegalStateException if the node crashes */
    void handle(JsonNode message) {
        JsonNode body = message.path("body");
        String src = message.path("src").asText();
        Consumer<ObjectNode> reply = answer -> send(src, answer.set("in_reply_to", body.path("msg_id")));
        switch (body.path("type").asText()) {
            case "init" -> init(body, () -> reply.accept(body("init_ok")));
            case "add" -> add(body.path("delta").asLong(), () -> reply.accept(body("add_ok")));
            case "read" -> read(value -> reply.accept(body("read_ok").put("value", value)));
            case "ask" -> reply.accept(body("ask_ok").put("value", own()));
            case "plus" -> totals.merge(src, body.path("amount").asLong(), Long::sum);
            case "gossip" -> merge(src, body.path("total").asLong());
            default -> onReply(body);
        }
    }

    private void init(JsonNode body, Runnable done) {
        name = body.path("node_id").asText();
        body.path("node_ids").forEach(node -> peers.add(node.asText()));
        peers.remove(name);
        if (mistake == Mistake.INIT_WRITES_ZERO) {
            barrier(() -> call("seq-kv", write(KEY, 0), answer -> done.run()));
            return;
        }
        done.run();
        if (mistake == Mistake.ANSWERS_INIT_TWICE) {
            done.run();
        }
        if (mistake.design == Mistake.Design.GOSSIP) {
            gossip();
        }
    }

    private void add(long delta, Runnable done) {
        if (mistake == Mistake.RACE) {
            long before = own();
            timers.after(RACE_MILLIS, () -> {
                totals.put(name, before + delta);
                done.run();
            });
        } else if (mistake == Mistake.RACE_BEFORE_THE_STORE) {
            sharedDelta = delta;
            timers.after(RACE_MILLIS, () -> {
                addInStore(KEY, sharedDelta, done);
                sharedDelta = 0;
            });
        } else {
            switch (mistake.design) {
                case SHARED_KEY -> addInStore(KEY, delta, done);
                case OWN_KEY -> addInStore(name, delta, done);
                default -> addInMemory(delta, done);
            }
        }
    }

    private void addInMemory(long delta, Runnable done) {
        totals.merge(name, delta, Long::sum);
        if (mistake.design == Mistake.Design.DELTAS) {
            peers.forEach(peer -> send(peer, body("plus").put("amount", delta)));
        }
        done.run();
    }

    private void addInStore(String key, long delta, Runnable done) {
        load(key, value -> {
            boolean blind = mistake == Mistake.WRITES_WITHOUT_CAS;
            call("seq-kv", blind ? write(key, value + delta) : cas(key, value, value + delta), answer -> {
                if (isOk(answer) || mistake == Mistake.ACKNOWLEDGES_FAILED_CAS) {
                    done.run();
                } else {
                    addInStore(key, delta, done);
                }
            });
        });
    }

    private void read(LongConsumer done) {
        switch (mistake.design) {
            case SHARED_KEY -> readSharedKey(done);
            case OWN_KEY -> load(name, own -> sum(peers, own, this::load, done));
            case ASKS_PEERS -> sum(peers, own(), this::ask, done);
            default -> done.accept(totals.values().stream().mapToLong(Long::longValue).sum());
        }
    }

    private void readSharedKey(LongConsumer done) {
        switch (mistake) {
            case NO_BARRIER -> load(KEY, done);
            case CAS_AS_BARRIER -> load(KEY, value -> call("seq-kv", cas(KEY, value, value), answer -> {
                if (isOk(answer)) {
                    done.accept(value);
                } else {
                    readSharedKey(done);
                }
            }));
            default -> barrier(() -> load(KEY, done));
        }
    }

    private static void sum(List<String> nodes, long soFar, BiConsumer<String, LongConsumer> get, LongConsumer done) {
        if (nodes.isEmpty()) {
            done.accept(soFar);
        } else {
            get.accept(nodes.get(0), value -> sum(nodes.subList(1, nodes.size()), soFar + value, get, done));
        }
    }

    private void ask(String peer, LongConsumer done) {
        call(peer, body("ask"), answer -> done.accept(answer.path("value").asLong()));
    }

    private void gossip() {
        peers.forEach(peer -> send(peer, body("gossip").put("total", own())));
        timers.after(GOSSIP_MILLIS, this::gossip);
    }

    private void merge(String peer, long total) {
        if (mistake == Mistake.KEEPS_LAST_GOSSIP) {
            totals.put(peer, total);
        } else {
            totals.merge(peer, total, Math::max);
        }
    }

    private long own() {
        return totals.getOrDefault(name, 0L);
    }

    private void barrier(Runnable done) {
        callUntilAnswered(write("barrier-" + name, nextId), answer -> done.run());
    }

    private void load(String key, LongConsumer done) {
        callUntilAnswered(body("read").put("key", key), answer -> done.accept(answer.path("value").asLong()));
    }

    private void callUntilAnswered(ObjectNode request, Consumer<JsonNode> done) {
        call("seq-kv", request, answer -> {
            if (answer.isMissingNode()) {
                callUntilAnswered(request, done);
            } else {
                done.accept(answer);
            }
        });
    }

    /** Only nodes that expect losses have timeouts, so that a slow machine gives the others no second mistake. */
    private void call(String dest, ObjectNode request, Consumer<JsonNode> done) {
        long id = nextId++;
        pending.put(id, done);
        send(dest, request.put("msg_id", id));
        if (mistake.faults.contains(FaultKind.LOSS) && mistake != Mistake.WAITS_FOR_EVER) {
            timers.after(TIMEOUT_MILLIS, () -> {
                if (pending.remove(id) != null) {
                    done.accept(MissingNode.getInstance());
                }
            });
        }
    }

    private void onReply(JsonNode body) {
        Consumer<JsonNode> waiting = pending.remove(body.path("in_reply_to").asLong());
        if (waiting != null) {
            waiting.accept(body);
        } else if (mistake == Mistake.CRASHES_ON_SECOND_REPLY) {
            throw new IllegalStateException("nothing waits for " + body);
        }
    }

    private void send(String dest, ObjectNode body) {
        out.accept(JSON.createObjectNode().put("src", name).put("dest", dest).set("body", body).toString());
    }

    private static boolean isOk(JsonNode answer) {
        return answer.path("type").asText().endsWith("_ok");
    }

    private static ObjectNode write(String key, long value) {
        return body("write").put("key", key).put("value", value);
    }

    private static ObjectNode cas(String key, long from, long to) {
        return body("cas").put("key", key).put("from", from).put("to", to).put("create_if_not_exists", true);
    }

    private static ObjectNode body(String type) {
        return JSON.createObjectNode().put("type", type);
    }
}
