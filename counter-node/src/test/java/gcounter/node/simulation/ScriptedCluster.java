package gcounter.node.simulation;

import gcounter.node.NodeRig;
import gcounter.node.flusher.FlusherSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * A cluster on a fake clock, whose requests and faults a test chooses. A node gets a turn only for a message, or when
 * it has asked for one, so no other traffic hides a missing timer. Nodes are named by their numbers.
 */
final class ScriptedCluster {
    /** The number of the store. */
    static final int STORE = -1;
    /** The result of a wait that had not ended after so many milliseconds. */
    static final long TOO_LONG = 60_000;

    final Random random;
    final Agenda agenda = new Agenda();
    /** Whether a message from the first to the second is lost. */
    BiPredicate<Integer, Integer> loses;
    /** The milliseconds that a message between servers takes. */
    DoubleSupplier latency = () -> 1;
    /** How many messages the servers have sent to each other. */
    long messages;
    /** Each has the delta 1. */
    private final List<Add> acknowledged = new ArrayList<>();
    private final FlusherSettings[] options;
    private final StaleStore store;
    private final List<String> ids;
    /** Null for a node that is down. */
    private final NodeRig[] nodes;
    private final long[] turns;
    private final Map<Long, JsonNode> replies = new HashMap<>();
    private long lastRequest;

    /** @param total the node's total when its process acknowledged the add */
    private record Add(int node, NodeRig process, long total, long acknowledgedAt) {}

    ScriptedCluster(int size, FlusherSettings settings, Random random) {
        this.random = random;
        this.options = new FlusherSettings[size];
        this.store = new StaleStore(random);
        this.ids = IntStream.range(0, size).mapToObj(node -> "n" + node).toList();
        this.nodes = new NodeRig[size];
        this.turns = new long[size];
        heal();
        IntStream.range(0, size).forEach(node -> start(node, settings));
    }

    int size() {
        return nodes.length;
    }

    /** Starts a process of the node, in place of any earlier one. */
    void start(int node, FlusherSettings settings) {
        options[node] = settings;
        start(node);
    }

    /** Does the same with the options of the last process. */
    void start(int node) {
        nodes[node] = new NodeRig(agenda, random.nextLong(), options[node]);
        String all = String.join("\",\"", ids);
        request(node, "\"type\":\"init\",\"node_id\":\"" + ids.get(node) + "\",\"node_ids\":[\"" + all + "\"]");
    }

    void kill(int node) {
        nodes[node] = null;
    }

    void heal() {
        loses = (from, to) -> false;
    }

    /** Sends an add of 1, and returns its message id. */
    long add(int node) {
        return request(node, "\"type\":\"add\",\"delta\":1");
    }

    long read(int node) {
        return request(node, "\"type\":\"read\"");
    }

    private long request(int node, String fields) {
        lastRequest++;
        deliver("c1", node, "{" + fields + ",\"msg_id\":" + lastRequest + "}");
        return lastRequest;
    }

    /** The type of the request's reply; null while there is none. */
    String reply(long request) {
        JsonNode body = replies.get(request);
        return body == null ? null : body.get("type").stringValue();
    }

    /** The lowest value among the running nodes. Looking gives no node a turn. */
    long lowestValue() {
        return Arrays.stream(nodes).filter(Objects::nonNull)
                .mapToLong(node -> node.flusher().value()).min().orElseThrow();
    }

    void pass(long millis) {
        agenda.pass(millis * Agenda.MILLI);
    }

    long millisUntilReply(long request) {
        return millisUntil(() -> reply(request) != null);
    }

    long millisUntilAllSeeEveryAdd() {
        return millisUntil(() -> lowestValue() >= acknowledged.size());
    }

    /**
     * Lets so much time pass, and returns the most milliseconds for which a running node lacked an add that was
     * acknowledged meanwhile. An add stops counting when the process that acknowledged it dies.
     */
    long slowestSpread(long millis) {
        long slowest = 0;
        int oldest = acknowledged.size();
        for (long passed = 0; passed < millis; passed++) {
            pass(1);
            while (oldest < acknowledged.size() && !isSpreading(acknowledged.get(oldest))) {
                oldest++;
            }
            if (oldest < acknowledged.size()) {
                slowest = Math.max(slowest, agenda.getAsLong() - acknowledged.get(oldest).acknowledgedAt());
            }
        }
        return slowest / Agenda.MILLI;
    }

    private boolean isSpreading(Add add) {
        return nodes[add.node()] == add.process() && Arrays.stream(nodes).filter(Objects::nonNull)
                .anyMatch(process -> total(process, add.node()) < add.total());
    }

    private long total(NodeRig process, int node) {
        return process.flusher().totals().get(ids.get(node));
    }

    private long millisUntil(BooleanSupplier condition) {
        long millis = 0;
        for (; millis < TOO_LONG && !condition.getAsBoolean(); millis++) {
            pass(1);
        }
        return millis;
    }

    private void deliver(String source, int node, String body) {
        if (nodes[node] != null) {
            nodes[node].read("{\"src\":\"" + source + "\",\"dest\":\"" + ids.get(node) + "\",\"body\":" + body + "}");
            turn(node);
        }
    }

    private void turn(int node) {
        nodes[node].turn().forEach(message -> route(node, message.get("dest").stringValue(), message.get("body")));
        long turn = ++turns[node];
        agenda.in(Math.max(0.001, nodes[node].untilNextTurn() / (double) Agenda.MILLI), () -> {
            if (nodes[node] != null && turns[node] == turn) {
                turn(node);
                turn(node); // the flusher's thread sleeps only after a turn without work
            }
        });
    }

    private void route(int from, String dest, JsonNode body) {
        int peer = ids.indexOf(dest);
        if (peer >= 0) {
            send(from, peer, () -> deliver(ids.get(from), peer, body.toString()));
        } else if (dest.equals("seq-kv")) {
            send(from, STORE, () -> execute(from, body));
        } else {
            replies.put(body.get("in_reply_to").longValue(), body);
            if (body.get("type").stringValue().equals("add_ok")) {
                acknowledged.add(new Add(from, nodes[from], total(nodes[from], from), agenda.getAsLong()));
            }
        }
    }

    private void execute(int caller, JsonNode call) {
        String answer = store.handle(ids.get(caller), call).toString();
        send(STORE, caller, () -> deliver("seq-kv", caller, answer));
    }

    private void send(int from, int to, Runnable arrival) {
        messages++;
        if (!loses.test(from, to)) {
            agenda.in(latency.getAsDouble(), arrival);
        }
    }
}
