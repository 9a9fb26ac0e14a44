package gcounter.maelstrom.workload;

import gcounter.services.message.Message;
import gcounter.services.message.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Sends {@code init} to new and restarted nodes, and waits for their replies. Each reply restarts the timeout of the
 * other nodes, because many processes start slowly on few cores. A node that is using or waiting for a processor at its
 * deadline gets more time. Conductor's thread only.
 */
public final class InitHandshake {
    /** The extra time that a busy node gets at each deadline. */
    private static final long EXTENSION = TimeUnit.SECONDS.toNanos(1);
    private static final int MOST_EXTENSIONS = 120;

    private final RequestWriter requests;
    private final ClientRegistry registry;
    private final BiConsumer<Integer, String> failures;
    private final long limit;
    private final IntPredicate isWorking;
    private final IntFunction<String> unfinishedLine;
    /** The client that waits for each node, or null. */
    private final ClientState[] awaited;
    /** Each node's reply with a wrong {@code in_reply_to}, or null. */
    private final String[] mistaken;
    private final int[] extensions;

    /**
     * @param limit          how long a node may take, in nanoseconds
     * @param isWorking      whether a node has used or waited for a processor since the last call
     * @param unfinishedLine a node's output since its last line feed, or null if it has printed nothing
     * @param failures       receives a node and a phrase such as "did not answer init"; may be called repeatedly
     */
    public InitHandshake(List<String> nodes, RequestWriter requests, ClientRegistry registry, long limit,
                         IntPredicate isWorking, IntFunction<String> unfinishedLine,
                         BiConsumer<Integer, String> failures) {
        this.failures = failures;
        this.requests = requests;
        this.registry = registry;
        this.limit = limit;
        this.isWorking = isWorking;
        this.unfinishedLine = unfinishedLine;
        awaited = new ClientState[nodes.size()];
        mistaken = new String[nodes.size()];
        extensions = new int[nodes.size()];
    }

    /** Sends {@code init} to all nodes. */
    public void begin(long now) {
        for (int node = 0; node < awaited.length; node++) {
            begin(node, now);
        }
    }

    /** Sends {@code init} to a node that has just started. */
    public void begin(int node, long now) {
        forget(node);
        awaited[node] = registry.add(-1, node);
        mistaken[node] = null;
        release(node, now);
        requests.init(awaited[node], now);
    }

    /** Stops waiting for a node. */
    public void forget(int node) {
        if (awaited[node] != null) {
            awaited[node].gone = true;
            hold(node);
            awaited[node] = null;
        }
    }

    /** Suspends the timeout of a paused node. */
    public void hold(int node) {
        waitUntil(node, ClientState.NEVER);
    }

    /** Restarts a node's timeout. */
    public void release(int node, long now) {
        waitUntil(node, now + limit);
    }

    private void waitUntil(int node, long deadline) {
        if (awaited[node] != null) {
            awaited[node].deadline = deadline;
            extensions[node] = 0;
        }
    }

    /**
     * Handles a reply to {@code init}.
     *
     * @return the node that is now ready, or -1 if the reply is not the awaited {@code init_ok}
     */
    public int receive(Reply reply, Message message, long now) {
        ClientState client = registry.get(reply.client());
        if (!awaits(reply.client())) {
            return -1;
        }
        if (reply.inReplyTo() != client.requests) {
            mistaken[client.node] = message.text();
            return -1;
        }
        if (!reply.type().equals("init_ok")) {
            failures.accept(client.node, "answered init with " + message.text() + " instead of "
                    + expected(client));
            return -1;
        }
        forget(client.node);
        for (ClientState other : awaited) {
            if (other != null && other.deadline != ClientState.NEVER) {
                release(other.node, now);
            }
        }
        return client.node;
    }

    /** Whether this client is waiting for {@code init_ok}. */
    public boolean awaits(int client) {
        ClientState known = registry.get(client);
        return known != null && awaited[known.node] == known;
    }

    /** Extends the deadline of busy nodes, and reports the first node that has timed out. */
    public void doWork(long now) {
        for (ClientState client : awaited) {
            if (client != null && now >= client.deadline) {
                if (extensions[client.node]++ < MOST_EXTENSIONS && isWorking.test(client.node)) {
                    client.deadline = now + EXTENSION;
                    continue;
                }
                failures.accept(client.node, "did not answer init within " + limit / TimeUnit.SECONDS.toNanos(1)
                        + " s. " + explanation(client));
                return;
            }
        }
    }

    /** Explains a timeout from the node's output. */
    private String explanation(ClientState client) {
        String line = unfinishedLine.apply(client.node);
        if (mistaken[client.node] != null) {
            return "It sent " + mistaken[client.node] + ", whose in_reply_to is not the request's msg_id: "
                    + "Maelstrom expects " + expected(client);
        } else if (line == null) {
            return "It has printed nothing. If it starts slowly, raise --init-timeout. If it did answer, the reply is "
                    + "still in a buffer: a node has to flush stdout after each line";
        } else if (!line.isBlank()) {
            return "It printed this without a line feed at its end, and Maelstrom reads whole lines: " + line;
        }
        return "None of its messages reached the sender of init: Maelstrom expects " + expected(client) + " for c"
                + client.number;
    }

    private static String expected(ClientState client) {
        return "{\"type\":\"init_ok\",\"in_reply_to\":" + client.requests + "}";
    }

    /** Whether all nodes have answered. */
    public boolean isComplete() {
        return Arrays.stream(awaited).allMatch(Objects::isNull);
    }

    /** The earliest deadline, or {@code Long.MAX_VALUE}. */
    public long deadline() {
        return Arrays.stream(awaited).filter(Objects::nonNull).mapToLong(client -> client.deadline).min()
                .orElse(ClientState.NEVER);
    }
}
