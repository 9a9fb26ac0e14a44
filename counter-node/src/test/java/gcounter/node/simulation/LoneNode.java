package gcounter.node.simulation;

import gcounter.node.FakeClock;
import gcounter.node.NodeRig;
import gcounter.node.flusher.FlusherSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One node, its store, and a network between them that delays and loses messages. Clients send requests at random
 * times. The clock jumps from event to event, so an idle hour costs nothing.
 */
final class LoneNode {
    static final long MILLI = 1_000_000;

    /** Answers a call; null for silence. */
    interface Service {
        ObjectNode answer(StaleStore store, JsonNode call);
    }

    static final Service SOUND = (store, call) -> store.handle("n0", call);
    static final ToLongFunction<Random> AT_ONCE = random -> 0;

    final NodeRig node;
    final FakeClock clock = new FakeClock();
    final Random random;
    /** How long the acknowledged adds took, in nanoseconds. */
    final List<Long> latencies = new ArrayList<>();
    /** How many errors there were, by code. */
    final Map<Integer, Integer> errors = new HashMap<>();
    /** When the unanswered requests were sent, by message id. */
    final Map<Long, Long> waiting = new HashMap<>();
    Service service = SOUND;
    /** The latency of a message, one way. */
    ToLongFunction<Random> latency = AT_ONCE;
    double loss;
    /** Messages to the store and from it. */
    long sent;
    long answered;
    private final StaleStore store;
    private final PriorityQueue<Delivery> network = new PriorityQueue<>((a, b) -> Long.compare(a.at, b.at));
    private long messageId = 1;

    private record Delivery(long at, String line) {}

    LoneNode(long seed, FlusherSettings settings, int maxHeldAdds) {
        this(seed, clock -> new NodeRig(clock, seed, settings, maxHeldAdds));
    }

    LoneNode(long seed, Function<FakeClock, NodeRig> nodeOn) {
        random = new Random(seed);
        store = new StaleStore(random);
        node = nodeOn.apply(clock);
    }

    static ToLongFunction<Random> constant(double millis) {
        return random -> (long) (millis * MILLI);
    }

    /** Exponentially distributed. */
    static ToLongFunction<Random> exponential(double meanMillis) {
        return random -> (long) (-Math.log(1 - random.nextDouble()) * meanMillis * MILLI);
    }

    /** @param peers nodes that never send anything */
    void start(String... peers) {
        StringBuilder ids = new StringBuilder("\"n0\"");
        for (String peer : peers) {
            ids.append(",\"").append(peer).append('"');
        }
        node.read("{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,"
                + "\"node_id\":\"n0\",\"node_ids\":[" + ids + "]}}");
        pass(1_000);
        sent = 0;
        answered = 0;
    }

    /** Sends adds at random times, on average so many milliseconds apart. */
    void add(int millis, double apart) {
        ask(millis, apart, 0);
    }

    /** Sends adds and reads. */
    void ask(int millis, double apart, double reads) {
        ToLongFunction<Random> pause = exponential(apart);
        long end = clock.getAsLong() + millis * MILLI;
        long next = clock.getAsLong() + pause.applyAsLong(random);
        while (next < end) {
            passUntil(next);
            messageId++;
            waiting.put(messageId, next);
            String body = random.nextDouble() < reads ? "\"read\"" : "\"add\",\"delta\":1";
            node.read("{\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":" + body + ",\"msg_id\":" + messageId + "}}");
            next += pause.applyAsLong(random);
        }
        passUntil(end);
    }

    void pass(long millis) {
        passUntil(clock.getAsLong() + millis * MILLI);
    }

    private void passUntil(long end) {
        turn();
        for (long next = nextEvent(); next <= end; next = nextEvent()) {
            clock.set(next);
            while (!network.isEmpty() && network.peek().at <= next) {
                answered++;
                node.read(network.poll().line);
            }
            turn();
        }
        clock.set(end);
    }

    private long nextEvent() {
        long wait = Math.max(1, Math.min(node.untilNextTurn(), Long.MAX_VALUE / 2));
        long timer = clock.getAsLong() + wait;
        return network.isEmpty() ? timer : Math.min(timer, Math.max(clock.getAsLong(), network.peek().at));
    }

    private void turn() {
        for (JsonNode message : node.turn()) {
            JsonNode body = message.get("body");
            if (message.get("dest").stringValue().equals("seq-kv")) {
                call(body);
            } else if (waiting.containsKey(body.path("in_reply_to").longValue(0))) {
                reply(body);
            }
        }
    }

    private void call(JsonNode body) {
        sent++;
        if (random.nextDouble() >= loss) {
            JsonNode reply = service.answer(store, body);
            if (reply != null && random.nextDouble() >= loss) {
                long at = clock.getAsLong() + latency.applyAsLong(random) + latency.applyAsLong(random);
                network.add(new Delivery(at, "{\"src\":\"seq-kv\",\"dest\":\"n0\",\"body\":" + reply + "}"));
            }
        }
    }

    private void reply(JsonNode body) {
        long took = clock.getAsLong() - waiting.remove(body.get("in_reply_to").longValue());
        switch (body.get("type").stringValue()) {
            case "add_ok" -> latencies.add(took);
            case "error" -> errors.merge(body.get("code").intValue(), 1, Integer::sum);
            default -> { }
        }
    }
}
