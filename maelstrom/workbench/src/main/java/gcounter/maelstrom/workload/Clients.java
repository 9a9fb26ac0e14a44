package gcounter.maelstrom.workload;

import gcounter.services.message.Reply;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;

/**
 * Runs all synchronous clients, and records their operations in the history. Worker {@code w} talks to node {@code w
 * mod n} and has at most one operation in flight. After a timeout or an indefinite error, it continues with a new
 * client id. Conductor's thread only.
 *
 * <p>When a node is killed, its clients give up their pending operations at once, and pause until the node has answered
 * {@code init} again. Meanwhile the clients of other nodes take over.
 *
 * <p>With {@link Repeats}, an add in doubt stays open in the history, and a free client retries it. Its first client is
 * released as usual.
 */
public final class Clients {
    /** How long a client waits for a reply, in nanoseconds. */
    public static final long TIMEOUT = TimeUnit.SECONDS.toNanos(5);

    private final int nodes;
    private final History history;
    private final RequestWriter requests;
    private final ClientRegistry registry;
    private final OperationMix mix;
    private final WorkerPool pool;
    private final LongPredicate definite;
    private final UnsolicitedReplies unsolicited;
    private final Repeats repeats;
    private final OwnDelayMeter ownDelay;
    /** The current client of each worker. */
    private final ClientState[] clients;
    private int waiting;
    /** No request times out before this time. */
    private long nextTimeout = ClientState.NEVER;
    private long start;

    /**
     * @param mix      draws the operations
     * @param pick     picks the client; a generator of its own, so that timing does not change which operations are
     *                 drawn
     * @param definite which error codes say that an operation did not happen and never will
     * @param repeats  the adds to retry, or null for no retries
     */
    public Clients(int workers, int nodes, History history, RequestWriter requests, ClientRegistry registry,
                   OperationMix mix, RandomGenerator pick, LongPredicate definite, UnsolicitedReplies unsolicited,
                   Repeats repeats) {
        this.nodes = nodes;
        this.history = history;
        this.requests = requests;
        this.registry = registry;
        this.mix = mix;
        this.pool = new WorkerPool(workers, nodes, pick);
        this.definite = definite;
        this.unsolicited = unsolicited;
        this.repeats = repeats;
        ownDelay = new OwnDelayMeter(workers);
        clients = new ClientState[workers];
    }

    /** Measures how much of each latency is the workbench's. */
    public OwnDelayMeter ownDelay() {
        return ownDelay;
    }

    /** Creates the clients, and sets the origin of the history's times. */
    public void begin(long now) {
        start = now;
        ownDelay.begin(now);
        for (int worker = 0; worker < clients.length; worker++) {
            clients[worker] = registry.add(worker, worker % nodes);
        }
    }

    /** Begins the operations that are due, as long as a client is free. */
    public int issue(Schedule schedule, long now) {
        int issued = 0;
        while (!pool.isEmpty() && schedule.next() <= now) {
            ClientState client = clients[pool.take(WorkerPool.NONE)];
            long delta = mix.draw();
            boolean read = delta == OperationMix.READ;
            invoke(client, read ? Operation.READ : Operation.ADD, schedule.next(), now, read ? 0 : delta);
            schedule.advance();
            issued++;
        }
        return issued;
    }

    /** Retries the adds that are due, as long as a client is free. */
    public void repeat(long now) {
        long time = now - start;
        for (Repeats.Repeat next = due(time); next != null; next = due(time)) {
            if (time - history.invoked(next.row()) >= Repeats.LIMIT) {
                history.complete(next.row(), time, next.outcome(), next.code());
            } else if (pool.isEmpty()) {
                return;
            } else {
                ClientState client = clients[pool.take(next.node())];
                client.repeat = next;
                history.repeat(next.row(), client.node);
                ask(client, next.row(), now, now);
            }
            repeats.removeFirst();
        }
    }

    private Repeats.Repeat due(long time) {
        return repeats == null ? null : repeats.due(time);
    }

    /** Gives up the operations pending at a node that is down, and pauses its clients. */
    public void suspend(int node, long now) {
        pool.suspend(node);
        for (int worker = node; worker < clients.length; worker += nodes) {
            if (clients[worker].deadline != ClientState.NEVER) {
                end(clients[worker], now - start, Outcome.INFO, History.KILLED);
            }
            ownDelay.onSuspended(worker);
        }
    }

    /** Resumes the clients of a node that is up again. */
    public void admit(int node) {
        pool.admit(node);
    }

    /** Sends a final read from every client. All clients must be free, and all nodes up. */
    public void finalReads(long now) {
        pool.clear();
        for (ClientState client : clients) {
            invoke(client, Operation.FINAL_READ, now, now, 0);
        }
    }

    private void invoke(ClientState client, Operation operation, long intended, long now, long delta) {
        int row = history.begin(operation, client.number, client.node, intended - start, now - start, delta);
        ask(client, row, intended, now);
    }

    private void ask(ClientState client, int row, long due, long now) {
        ownDelay.onIssued(client.worker, due, now);
        client.row = row;
        client.deadline = now + TIMEOUT;
        nextTimeout = Math.min(nextTimeout, client.deadline);
        waiting++;
        if (history.operation(row) == Operation.ADD) {
            requests.add(client, history.value(row), repeats == null ? null : repeats.keyPrefix(), now);
        } else {
            requests.read(client, now);
        }
    }

    /**
     * Completes the operation that a reply belongs to, or passes the reply to {@link UnsolicitedReplies}. As in
     * Maelstrom, a reply with missing or extra fields is malformed.
     *
     * @param node the node that sent it
     * @return false if the reply was awaited and is malformed
     */
    public boolean receive(int node, Reply reply, long now) {
        ClientState client = registry.get(reply.client());
        long time = now - start;
        if (client == null || client.deadline == ClientState.NEVER || reply.inReplyTo() != client.requests) {
            unsolicited.take(node, reply, client, time);
            return true;
        }
        boolean add = history.operation(client.row) == Operation.ADD;
        if (reply.type().equals("error")) {
            end(client, time, definite.test(reply.code()) ? Outcome.FAIL : Outcome.INFO,
                    History.replyCode(reply.code()));
        } else if (add && reply.type().equals("add_ok") && reply.extras() == 0) {
            end(client, time, Outcome.OK, History.NO_CODE);
        } else if (!add && reply.type().equals("read_ok") && reply.integral() && reply.extras() == 1) {
            history.complete(client.row, time, reply.value());
            release(client, time, Outcome.OK);
        } else {
            end(client, time, Outcome.INFO, History.MALFORMED);
            return false;
        }
        return true;
    }

    /** Describes the reply that Maelstrom expects instead of a malformed one. */
    public String expected(Reply reply) {
        boolean add = history.operation(registry.get(reply.client()).row) == Operation.ADD;
        return "Maelstrom expects {\"type\":\"" + (add ? "add_ok\"" : "read_ok\",\"value\":WHOLE NUMBER")
                + ",\"in_reply_to\":" + reply.inReplyTo() + "} and no other field";
    }

    /** Records a message to a client that never existed. */
    public void receiveForNobody(int node, String client, long now) {
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.UNKNOWN, node, client, Reply.NONE, now - start));
    }

    /** Times out overdue requests, and returns their number. All have the same timeout, so a scan is rarely needed. */
    public int expire(long now) {
        int expired = 0;
        if (now >= nextTimeout) {
            nextTimeout = ClientState.NEVER;
            for (ClientState client : clients) {
                if (client.deadline <= now) {
                    end(client, now - start, Outcome.INFO, History.TIMED_OUT);
                    expired++;
                }
                nextTimeout = Math.min(nextTimeout, client.deadline);
            }
        }
        return expired;
    }

    /** Ends an attempt. That ends the operation too, unless it is an add that will be retried. */
    private void end(ClientState client, long time, Outcome outcome, int code) {
        Outcome known = outcome;
        if (repeats != null && history.operation(client.row) == Operation.ADD) {
            known = repeats.end(client, time, history.invoked(client.row), outcome, code);
            client.excused = code == History.TIMED_OUT || code == History.KILLED;
        }
        if (known != Outcome.OPEN) {
            history.complete(client.row, time, known, code);
        }
        // A client id has at most one unfinished operation, so the worker continues with a new id.
        if (outcome == Outcome.INFO || known == Outcome.OPEN || client.repeat != null) {
            client.gone = true;
            clients[client.worker] = registry.add(client.worker, client.node);
        }
        release(client, time, known);
    }

    private void release(ClientState client, long time, Outcome outcome) {
        Operation operation = history.operation(client.row);
        if (outcome == Outcome.OK && operation != Operation.FINAL_READ) {
            long due = start + history.intended(client.row);
            ownDelay.onSuccess(client.worker, operation == Operation.ADD, due, start + time);
        } else {
            ownDelay.onFailure(client.worker, start + time);
        }
        waiting--;
        client.deadline = ClientState.NEVER;
        pool.release(client.worker);
    }

    /** How many operations have begun and not ended. */
    public int outstanding() {
        return waiting + (repeats == null ? 0 : repeats.resting());
    }

    /** Whether an operation that is due could begin. */
    public boolean anyFree() {
        return !pool.isEmpty();
    }

    /** The earliest time at which a request can time out, or {@code Long.MAX_VALUE}. */
    public long nextTimeout() {
        return nextTimeout;
    }
}
