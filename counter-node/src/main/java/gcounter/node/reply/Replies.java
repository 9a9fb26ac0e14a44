package gcounter.node.reply;

import gcounter.node.crdt.GCounter;
import gcounter.node.intake.Event;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Replies to requests, in time or not at all. A request in a backlog expires after 4 s and gets an error, because its
 * client stops listening after 5 s. Later replies are dropped: Maelstrom stops listening to a node that answers a
 * client that has gone. A {@link Client.Patient} gets them too. All times are nanoseconds of the node's clock.
 */
public final class Replies {
    public static final String OVERFLOW = "the nodes' totals add up to more than " + Long.MAX_VALUE
            + ", so the counter has no value that a read can return; no add is lost, but use another counter";

    private static final long EXPIRY = TimeUnit.SECONDS.toNanos(4);
    private static final long TOO_LATE = TimeUnit.SECONDS.toNanos(5);

    private final Outbox outbox;
    private final LongSupplier clock;
    /** An array, because each turn walks through it, and the quick compiler allocates every iterator. */
    private Backlog[] backlogs = {};

    public Replies(Outbox outbox, LongSupplier clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    public void addOk(Client client, long messageId, long readAt) {
        if (isWaiting(client, readAt)) {
            outbox.addOk(client, messageId);
        }
    }

    /** Answers a read. It fails if the value is {@link GCounter#OVERFLOW}. */
    public void readOk(Client client, long messageId, long readAt, long value) {
        if (value == GCounter.OVERFLOW) {
            error(client, messageId, readAt, ErrorCode.CRASHED, OVERFLOW);
        } else if (isWaiting(client, readAt)) {
            outbox.readOk(client, messageId, value);
        }
    }

    public void error(Client client, long messageId, long readAt, int code, String text) {
        if (isWaiting(client, readAt)) {
            outbox.error(client, messageId, code, text);
        }
    }

    public void error(Event.Request request, int code, String text) {
        error(request.client(), request.messageId(), request.readAt(), code, text);
    }

    public void refuse(Event.Refusal refusal) {
        outbox.identify(refusal.nodeId());
        error(refusal, refusal.code(), refusal.text());
    }

    void watch(Backlog backlog) {
        backlogs = Arrays.copyOf(backlogs, backlogs.length + 1);
        backlogs[backlogs.length - 1] = backlog;
    }

    /** Answers the requests that have expired with an error, and returns how many those were. */
    public int expire() {
        int expired = 0;
        for (Backlog backlog : backlogs) {
            for (; backlog.size() > 0 && untilExpiry(backlog.oldestReadAt()) <= 0; expired++) {
                backlog.failOldest(backlog.expiryCode, backlog.expiryText);
            }
        }
        return expired;
    }

    /** Answers all waiting requests with an error, because the node ends. */
    public void abandon(String reason) {
        abandon(ErrorCode.CRASHED, reason);
    }

    /**
     * Answers all waiting requests with an error. Their backlogs must not be used again.
     *
     * @param inDoubt the code for the requests whose expiry would not have been a definite error
     */
    public void abandon(int inDoubt, String reason) {
        for (Backlog backlog : backlogs) {
            int code = backlog.expiryCode == ErrorCode.TIMED_OUT ? inDoubt : backlog.expiryCode;
            while (backlog.size() > 0) {
                backlog.failOldest(code, reason);
            }
        }
        backlogs = new Backlog[0];
    }

    /** Whether any request waits. */
    public boolean areOwed() {
        return untilExpiry() != Long.MAX_VALUE;
    }

    /** Nanoseconds until the oldest request expires; {@code Long.MAX_VALUE} when none waits. */
    public long untilExpiry() {
        long wait = Long.MAX_VALUE;
        for (Backlog backlog : backlogs) {
            wait = backlog.size() == 0 ? wait : Math.min(wait, untilExpiry(backlog.oldestReadAt()));
        }
        return wait;
    }

    /** Nanoseconds until a request expires that was read at this time. */
    public long untilExpiry(long readAt) {
        return EXPIRY - (clock.getAsLong() - readAt);
    }

    private boolean isWaiting(Client client, long readAt) {
        return clock.getAsLong() - readAt < TOO_LATE || client.origin() instanceof Client.Patient;
    }
}
