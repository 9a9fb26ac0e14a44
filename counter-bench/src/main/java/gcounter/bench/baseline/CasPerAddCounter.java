package gcounter.bench.baseline;

import gcounter.node.intake.Event;
import gcounter.node.store.Backoff;
import gcounter.node.store.CallEncoder;
import gcounter.node.store.SeqKv;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * The usual solution: the counter is one number under one key that all nodes share. For every add, the node reads the
 * number and tries a CAS, until one succeeds. It serves one request at a time. The others wait in a queue, which is
 * cheaper than threads that wait for a lock. A read returns the largest value seen, and the node refreshes that value
 * at a fixed interval.
 *
 * <p>A CAS whose reply is lost or indefinite is not repeated, because it could count twice: its add gets an indefinite
 * error. Duplicated messages still make this node count twice. If a CAS arrives twice, the first one succeeds and the
 * second one fails. If the reply to the second one arrives first, the node tries the add again. The number does not say
 * who wrote it, so the node can't find out.
 */
final class CasPerAddCounter extends GuardedCounter {
    private static final String KEY = "g-counter";
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(1);
    private static final long REFRESH_INTERVAL = TimeUnit.MILLISECONDS.toNanos(300);
    private static final long READ = -1;
    private static final long NONE = -1;

    /** @param delta what an add adds; {@link #READ} for a read */
    private record Request(Client client, long messageId, long readAt, long delta) {}

    private final Deque<Request> waiting = new ArrayDeque<>();
    private long value;
    private String barrier;
    private boolean fresh;
    private long nextRefresh = Long.MAX_VALUE;
    /** The number of the current attempt. Replies to earlier attempts are ignored. */
    private long attempt;
    private boolean underWay;
    /** The message id of the next CAS. It starts at a random number, so no reply to an earlier process matches. */
    private long nextCas;
    private long cas = NONE;
    private long casAt;
    private long after;

    CasPerAddCounter(Outbox outbox) {
        super(outbox);
        this.nextCas = random.nextLong(1L << 52, 1L << 53);
    }

    @Override
    public void add(Client client, long messageId, long delta) {
        waiting.add(new Request(client, messageId, now, delta));
    }

    @Override
    public void read(Client client, long messageId) {
        if (fresh) {
            waiting.add(new Request(client, messageId, now, READ));
        } else {
            outbox.error(client, messageId, ErrorCode.TEMPORARILY_UNAVAILABLE, "this node has only just started");
        }
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.Answer answer && answer.source().equals(SeqKv.SERVICE)) {
            if (answer.inReplyTo() == cas) {
                onSwapped(answer);
            } else {
                kv.onAnswer(answer);
            }
        } else if (event instanceof Event.Refusal refusal) {
            replies.refuse(refusal);
        } else if (event instanceof Event.Init init) {
            outbox.identify(init.nodeId());
            outbox.initOk(init.client(), init.messageId());
            if (barrier == null) {
                barrier = "g-counter/barrier/" + init.nodeId();
                refresh();
            }
        }
    }

    @Override
    void turn() throws IOException {
        if (cas != NONE && now - casAt >= PATIENCE) {
            doubt();
        }
        if (underWay && cas == NONE && isTooOld(waiting.peek())) {
            giveUp();
        }
        while (!underWay && !waiting.isEmpty()) {
            serve(waiting.peek());
        }
        if (now >= nextRefresh) {
            refresh();
        }
        kv.resendLate();
        outbox.flush();
    }

    private void serve(Request request) {
        if (request.delta == READ) {
            replies.readOk(request.client, request.messageId, request.readAt, value);
            waiting.remove();
        } else if (isTooOld(request)) {
            giveUp();
        } else {
            long mine = ++attempt;
            underWay = true;
            kv.read(KEY, new Backoff(), found -> {
                if (mine == attempt) {
                    swap(waiting.peek(), found.value().asLong(0));
                }
            });
        }
    }

    private void swap(Request request, long before) {
        if (request.delta > Long.MAX_VALUE - before) {
            fail(ErrorCode.MALFORMED_REQUEST, "the counter would pass " + Long.MAX_VALUE + "; nothing was added");
            return;
        }
        after = before + request.delta;
        cas = nextCas++;
        casAt = now;
        outbox.call(CallEncoder.cas(KEY, Long.toString(before), Long.toString(after), true), cas);
    }

    private void onSwapped(Event.Answer answer) {
        cas = NONE;
        if (answer.succeeded()) {
            value = Math.max(value, after);
            Request request = waiting.peek();
            replies.addOk(request.client, request.messageId, request.readAt);
            finish();
        } else if (answer.error() == ErrorCode.PRECONDITION_FAILED || answer.error() == ErrorCode.KEY_DOES_NOT_EXIST
                || answer.error() == ErrorCode.TEMPORARILY_UNAVAILABLE) {
            underWay = false; // nothing has changed, so the next turn tries again
        } else {
            doubt();
        }
    }

    private void doubt() {
        fail(ErrorCode.TIMED_OUT, "seq-kv has not confirmed the add; it may still be counted");
    }

    private void giveUp() {
        fail(ErrorCode.TEMPORARILY_UNAVAILABLE, "the add has waited for too long; nothing was added");
    }

    private void fail(int code, String text) {
        Request request = waiting.peek();
        replies.error(request.client, request.messageId, request.readAt, code, text);
        finish();
    }

    private void finish() {
        waiting.remove();
        underWay = false;
        cas = NONE;
        attempt++;
    }

    private boolean isTooOld(Request request) {
        return replies.untilExpiry(request.readAt) <= 0;
    }

    /** Reads the adds of other nodes. It first writes a unique value, because a read alone could be stale for ever. */
    private void refresh() {
        nextRefresh = Long.MAX_VALUE;
        String unique = Outbox.quote(UUID.randomUUID().toString());
        Backoff backoff = new Backoff();
        kv.write(barrier, unique, backoff, written -> kv.read(KEY, backoff, found -> {
            value = Math.max(value, found.value().asLong(0));
            fresh = true;
            nextRefresh = now + REFRESH_INTERVAL;
        }));
    }

    @Override
    long untilNextTimer() {
        long first = cas != NONE ? PATIENCE - (now - casAt)
                : underWay ? replies.untilExpiry(waiting.peek().readAt) : Long.MAX_VALUE;
        long refresh = nextRefresh == Long.MAX_VALUE ? nextRefresh : nextRefresh - now;
        return Math.min(first, Math.min(refresh, kv.untilLate()));
    }

    @Override
    void abandon(String reason) throws IOException {
        while (!waiting.isEmpty()) {
            fail(ErrorCode.CRASHED, reason);
        }
        outbox.flush();
    }
}
