package gcounter.maelstrom.cause;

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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A node of any {@link Design} that makes any {@link Mistake}s, or none. It runs in a {@link Simulation}, or as a
 * process. One thread.
 */
public final class ModelNode {
    static final String KEY = "counter";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_MILLIS = 200;
    private static final int GOSSIP_MILLIS = 10;
    private static final int PUSH_MILLIS = 70;
    private static final int POLL_MILLIS = 50;
    private static final int FLUSH_MILLIS = 100;
    private static final int RARE_FLUSH_MILLIS = 400;
    private static final int RACE_MILLIS = 20;
    private static final int LOCK_MILLIS = 40;
    private static final int REJECTED_EVERY = 7;

    private final Setup setup;
    private final Consumer<String> out;
    private final Timers timers;
    private final Adder adder;
    private final List<String> peers = new ArrayList<>();
    private final Map<String, Long> totals = new HashMap<>();
    private final Map<Long, Consumer<JsonNode>> pending = new HashMap<>();
    /** The requests that wait for the end of a flush; null between flushes. */
    private List<JsonNode> blocked;
    private String name;
    private long nextId;
    private long sharedDelta;
    private int adds;

    interface Timers {
        void after(int millis, Runnable task);
    }

    /** Serves a node's adds in place of its design. */
    interface Adder {
        /** @param number counts the node's adds from 1 */
        void add(ModelNode node, int number, long delta, Runnable done);
    }

    /**
     * @param adder   null for that of the design
     * @param firstId differs from process to process
     */
    ModelNode(Setup setup, Adder adder, long firstId, Consumer<String> out, Timers timers) {
        this.setup = setup;
        this.adder = adder;
        this.nextId = firstId;
        this.out = out;
        this.timers = timers;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // timers are never cancelled
    public static void main(String[] args) throws Exception {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        Setup setup = Setup.of(0, Mistake.valueOf(args[0]));
        ModelNode node = new ModelNode(setup, null, System.currentTimeMillis() * 1000, System.out::println,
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
        String src = message.path("src").asString();
        if (blocked != null && src.startsWith("c")) {
            blocked.add(message);
            return;
        }
        Consumer<ObjectNode> reply = answer -> send(src, answer.set("in_reply_to", body.path("msg_id")));
        switch (body.path("type").asString()) {
            case "init" -> init(body, reply);
            case "add" -> add(body.path("delta").asLong(), reply);
            case "read" -> read(value -> reply.accept(body("read_ok").put("value", value)));
            case "ask" -> reply.accept(body("ask_ok").put("value", own()));
            case "plus" -> totals.merge(src, body.path("amount").asLong(), Long::sum);
            case "gossip" -> merge(src, body.path("total").asLong());
            case "push" -> {
                merge(src, body.path("total").asLong());
                reply.accept(body("push_ok"));
            }
            default -> onReply(body);
        }
    }

    String name() {
        return name;
    }

    void after(int millis, Runnable task) {
        timers.after(millis, task);
    }

    private boolean makes(Mistake mistake) {
        return setup.mistakes().contains(mistake);
    }

    private void init(JsonNode body, Consumer<ObjectNode> reply) {
        name = body.path("node_id").asString();
        body.path("node_ids").forEach(node -> peers.add(node.asString()));
        peers.remove(name);
        Runnable ready = () -> {
            reply.accept(body("init_ok"));
            if (makes(Mistake.ANSWERS_INIT_TWICE)) {
                reply.accept(body("init_ok"));
            }
        };
        if (makes(Mistake.INIT_PASSES_ON_ERROR)) {
            callUntilAnswered(cas(KEY, 0, 0), answer -> reply.accept(isOk(answer) ? body("init_ok") : error(22)));
        } else if (makes(Mistake.INIT_WRITES_ZERO)) {
            barrier(() -> call("seq-kv", write(KEY, 0), answer -> ready.run()));
        } else if (setup.design() == Design.POLLED_KEYS) {
            barrier(() -> loadAll(() -> {
                ready.run();
                poll();
            }));
        } else {
            ready.run();
        }
        if (setup.design() == Design.GOSSIP) {
            gossip();
        } else if (makes(Mistake.SUM_WITHOUT_BARRIER) && name.equals("n0")) {
            storeSum();
        } else if (setup.design() == Design.PLAIN_READS) {
            refresh();
        } else if (setup.design() == Design.WRITE_BEHIND) {
            load(name, this::flushLater);
        }
    }

    private void add(long delta, Consumer<ObjectNode> reply) {
        adds++;
        boolean rejects = makes(Mistake.REJECTS_AFTER_ADDING) && adds % REJECTED_EVERY == 0;
        Runnable done = () -> reply.accept(rejects ? error(11) : body("add_ok"));
        if (adder != null) {
            adder.add(this, adds, delta, done);
        } else if (makes(Mistake.RACE)) {
            long before = own();
            timers.after(RACE_MILLIS, () -> {
                totals.put(name, before + delta);
                done.run();
            });
        } else if (makes(Mistake.RACE_BEFORE_THE_STORE)) {
            sharedDelta = delta;
            timers.after(RACE_MILLIS, () -> {
                addInStore(KEY, sharedDelta, body("add_ok"), reply);
                sharedDelta = 0;
            });
        } else if (makes(Mistake.APPLIES_AFTER_ACKNOWLEDGING)) {
            timers.after(RACE_MILLIS, () -> addInMemory(delta, () -> { }));
            done.run();
        } else if (makes(Mistake.STORES_BUT_NEVER_LOADS)) {
            addInMemory(delta, () -> callUntilAnswered(write(name, own()), written -> done.run()));
        } else if (makes(Mistake.WAITS_WHILE_IT_POLLS)) {
            addUntilLoss(delta, done);
        } else {
            switch (setup.design()) {
                case SHARED_KEY, PLAIN_READS -> addInStore(KEY, delta, body("add_ok"), reply);
                case OWN_KEY, POLLED_KEYS -> addInStore(name, delta, body("add_ok"), reply);
                case OWN_TOTAL -> addToOwnTotal(delta, done);
                case LOCK -> addUnderLock(delta, value -> done.run());
                default -> addInMemory(delta, done);
            }
        }
    }

    void addInMemory(long delta, Runnable done) {
        totals.merge(name, delta, Long::sum);
        if (setup.design() == Design.DELTAS) {
            peers.forEach(peer -> send(peer, body("plus").put("amount", delta)));
        }
        done.run();
    }

    /** Keeps the add in memory, and sends it nowhere. */
    void addAlone(long delta, Runnable done) {
        totals.merge(name, delta, Long::sum);
        done.run();
    }

    void addByCas(long delta, Runnable done) {
        addInStore(KEY, delta, body("add_ok"), reply -> done.run());
    }

    /** @param success the reply once the delta is stored */
    private void addInStore(String key, long delta, ObjectNode success, Consumer<ObjectNode> reply) {
        load(key, value -> {
            boolean blind = makes(Mistake.WRITES_WITHOUT_CAS);
            call("seq-kv", blind ? write(key, value + delta) : cas(key, value, value + delta), answer -> {
                if (isOk(answer) || makes(Mistake.ACKNOWLEDGES_FAILED_CAS)) {
                    totals.merge(key, value + delta, Math::max);
                    reply.accept(success);
                } else if (answer.isMissingNode() && makes(Mistake.FORGETS_CLIENT_AFTER_RETRY)) {
                    load(key, ignored -> { });
                } else if (answer.isMissingNode() || !makes(Mistake.FALLS_SILENT_ON_ERROR)) {
                    addInStore(key, delta, makes(Mistake.PASSES_ON_FIRST_ERROR) ? error(22) : success, reply);
                }
            });
        });
    }

    /** Only the polls have timeouts. */
    private void addUntilLoss(long delta, Runnable done) {
        long total = totals.merge(name, delta, Long::sum);
        callWithoutTimeout("seq-kv", write(name, total), written -> {
            if (own() == total) {
                done.run();
            } else { // a concurrent write may have been overtaken
                addUntilLoss(0, done);
            }
        });
    }

    private void addToOwnTotal(long delta, Runnable done) {
        totals.merge(name, delta, Long::sum);
        if (makes(Mistake.ACKNOWLEDGES_EARLY)) {
            done.run();
            raiseOwnKey(own(), () -> { });
        } else {
            raiseOwnKey(own(), done);
        }
    }

    private void raiseOwnKey(long total, Runnable done) {
        load(name, value -> {
            if (value >= total) {
                done.run();
            } else {
                call("seq-kv", cas(name, value, total), answer -> raiseOwnKey(total, done));
            }
        });
    }

    /** @param done receives the counter's value before the add */
    private void addUnderLock(long delta, LongConsumer done) {
        call("seq-kv", cas("lock", 0, 1), answer -> {
            if (isOk(answer)) {
                load(KEY, value -> callUntilAnswered(write(KEY, value + delta),
                        written -> callUntilAnswered(write("lock", 0), released -> done.accept(value))));
            } else {
                timers.after(LOCK_MILLIS, () -> addUnderLock(delta, done));
            }
        });
    }

    private void read(LongConsumer done) {
        switch (setup.design()) {
            case SHARED_KEY -> readSharedKey(done);
            case PLAIN_READS -> load(KEY, done);
            case OWN_KEY, OWN_TOTAL -> readAllKeys(done);
            case LOCK -> addUnderLock(0, done);
            case ASKS_PEERS -> sum(peers, own(), this::ask, done);
            default -> done.accept(totals.values().stream().mapToLong(Long::longValue).sum());
        }
    }

    private void readSharedKey(LongConsumer done) {
        if (makes(Mistake.NO_BARRIER)) {
            load(KEY, done);
        } else if (makes(Mistake.CAS_AS_BARRIER)) {
            load(KEY, value -> call("seq-kv", cas(KEY, value, value), answer -> {
                if (isOk(answer)) {
                    done.accept(value);
                } else {
                    readSharedKey(done);
                }
            }));
        } else {
            barrier(() -> load(KEY, done));
        }
    }

    private void readAllKeys(LongConsumer done) {
        Runnable readKeys = () -> load(name, own -> sum(peers, own, this::load, done));
        if (makes(Mistake.SUM_WITHOUT_BARRIER)) {
            load("sum", done);
        } else if (makes(Mistake.OWN_KEYS_WITHOUT_BARRIER)) {
            readKeys.run();
        } else {
            barrier(readKeys);
        }
    }

    private void storeSum() {
        LongConsumer store = total -> callUntilAnswered(write("sum", total), written -> storeSum());
        timers.after(FLUSH_MILLIS, () -> barrier(() -> load(name, own -> sum(peers, own, this::load, store))));
    }

    private void refresh() {
        timers.after(TIMEOUT_MILLIS, () -> barrier(this::refresh));
    }

    private void flushLater(long stored) {
        totals.merge(name, stored, Long::sum);
        int millis = makes(Mistake.FLUSHES_RARELY) ? RARE_FLUSH_MILLIS : FLUSH_MILLIS;
        timers.after(millis + POLL_MILLIS * Integer.parseInt(name.substring(1)), this::flush); // nodes drift apart
    }

    private void flush() {
        blocked = new ArrayList<>();
        callUntilAnswered(write(name, own()), written -> barrier(() -> sum(peers, 0, this::raisePeer, ignored -> {
            List<JsonNode> waiting = blocked;
            blocked = null;
            waiting.forEach(this::handle);
            flushLater(0);
        })));
    }

    private void raisePeer(String peer, LongConsumer done) {
        load(peer, value -> done.accept(totals.merge(peer, value, Math::max)));
    }

    private void poll() {
        if (makes(Mistake.WAITS_WHILE_IT_POLLS)) {
            timers.after(POLL_MILLIS, () -> sum(peers, 0, this::loadPeer, ignored -> poll()));
        } else {
            timers.after(GOSSIP_MILLIS, () -> loadAll(this::poll));
        }
    }

    private void loadAll(Runnable done) {
        load(name, own -> {
            totals.merge(name, own, Math::max);
            sum(peers, 0, this::loadPeer, ignored -> done.run());
        });
    }

    private void loadPeer(String peer, LongConsumer done) {
        load(peer, value -> {
            totals.put(peer, value);
            done.accept(value);
        });
    }

    private static void sum(List<String> nodes, long soFar, BiConsumer<String, LongConsumer> get, LongConsumer done) {
        if (nodes.isEmpty()) {
            done.accept(soFar);
        } else {
            get.accept(nodes.get(0), value -> sum(nodes.subList(1, nodes.size()), soFar + value, get, done));
        }
    }

    private void ask(String peer, LongConsumer done) {
        call(peer, body("ask"), answer -> {
            long answered = answer.path("value").asLong();
            done.accept(makes(Mistake.COUNTS_SILENCE_AS_ZERO) ? answered : totals.merge(peer, answered, Math::max));
        });
    }

    private void gossip() {
        for (String peer : peers) {
            if (makes(Mistake.RESENDS_OLD_TOTAL)) {
                callUntilAnswered(peer, body("push").put("total", own()), answer -> { });
            } else {
                send(peer, body("gossip").put("total", own()));
            }
        }
        timers.after(makes(Mistake.RESENDS_OLD_TOTAL) ? PUSH_MILLIS : GOSSIP_MILLIS, this::gossip);
    }

    private void merge(String peer, long total) {
        if (makes(Mistake.KEEPS_LAST_GOSSIP) || makes(Mistake.RESENDS_OLD_TOTAL)) {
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

    void load(String key, LongConsumer done) {
        callUntilAnswered(body("read").put("key", key), answer -> done.accept(answer.path("value").asLong()));
    }

    private void callUntilAnswered(ObjectNode request, Consumer<JsonNode> done) {
        callUntilAnswered("seq-kv", request, done);
    }

    private void callUntilAnswered(String dest, ObjectNode request, Consumer<JsonNode> done) {
        call(dest, request, answer -> {
            if (answer.isMissingNode()) {
                callUntilAnswered(dest, request, done);
            } else {
                done.accept(answer);
            }
        });
    }

    /** @param done receives the reply, or a missing node after a timeout */
    void call(String dest, ObjectNode request, Consumer<JsonNode> done) {
        long id = callWithoutTimeout(dest, request, done);
        if (setup.hasTimeouts()) {
            timers.after(TIMEOUT_MILLIS, () -> {
                if (pending.remove(id) == null) {
                    return;
                }
                if (makes(Mistake.CRASHES_ON_TIMEOUT)) {
                    throw new IllegalStateException("no reply to " + request);
                }
                done.accept(MissingNode.getInstance());
            });
        }
    }

    /** Returns the request's id. */
    long callWithoutTimeout(String dest, ObjectNode request, Consumer<JsonNode> done) {
        long id = nextId++;
        pending.put(id, done);
        send(dest, request.put("msg_id", id));
        return id;
    }

    private void onReply(JsonNode body) {
        Consumer<JsonNode> waiting = pending.remove(body.path("in_reply_to").asLong());
        if (waiting != null) {
            waiting.accept(body);
        } else if (makes(Mistake.CRASHES_ON_SECOND_REPLY)) {
            throw new IllegalStateException("nothing waits for " + body);
        }
    }

    private void send(String dest, ObjectNode body) {
        out.accept(JSON.createObjectNode().put("src", name).put("dest", dest).set("body", body).toString());
    }

    static boolean isOk(JsonNode answer) {
        return answer.path("type").asString().endsWith("_ok");
    }

    static ObjectNode write(String key, long value) {
        return body("write").put("key", key).put("value", value);
    }

    static ObjectNode cas(String key, long from, long to) {
        return body("cas").put("key", key).put("from", from).put("to", to).put("create_if_not_exists", true);
    }

    private static ObjectNode error(int code) {
        return body("error").put("code", code);
    }

    static ObjectNode body(String type) {
        return JSON.createObjectNode().put("type", type);
    }
}
