package gcounter.node.flusher;

import gcounter.node.reply.Replies;
import gcounter.node.reply.WaitingRequests;
import gcounter.node.store.SlotReader;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;

/**
 * Answers reads. A view read gets the value that this node knows, at once. A fresh read has to include every add that
 * was acknowledged anywhere, so it waits until all slots have been read. One such round serves all fresh reads that
 * were waiting when it started.
 */
final class Reads {
    private final GroupCommit groupCommit;
    private final SlotReader reader;
    private final Replies replies;
    private final FlusherSettings settings;
    /** View reads that arrived before the node was ready. */
    private final WaitingRequests early;
    private final WaitingRequests fresh;
    private boolean roundInFlight;
    private long count;

    Reads(GroupCommit groupCommit, SlotReader reader, Replies replies, FlusherSettings settings) {
        this.groupCommit = groupCommit;
        this.reader = reader;
        this.replies = replies;
        this.settings = settings;
        this.early = new WaitingRequests(replies, ErrorCode.TEMPORARILY_UNAVAILABLE, Startup.SILENCE);
        this.fresh = new WaitingRequests(replies, ErrorCode.TIMED_OUT,
                "seq-kv has not answered the fresh read for 4 s");
    }

    void read(Client client, long messageId, long readAt, boolean asksForFresh) {
        if (asksForFresh || settings.readFresh()) {
            keep(fresh, client, messageId, readAt);
        } else if (groupCommit.isReady()) {
            count++;
            replies.readOk(client, messageId, readAt, groupCommit.value());
        } else {
            keep(early, client, messageId, readAt);
        }
    }

    private void keep(WaitingRequests backlog, Client client, long messageId, long readAt) {
        if (backlog.size() < settings.maxWaitingReads()) {
            count++;
            backlog.add(client, messageId, readAt);
        } else {
            replies.error(client, messageId, readAt, ErrorCode.TEMPORARILY_UNAVAILABLE,
                    settings.maxWaitingReads() + " reads wait for seq-kv already; try again later");
        }
    }

    void onReady() {
        early.answer(early.ticket(), groupCommit.value());
    }

    /** Starts a round if fresh reads wait and none is in flight; returns how many it started. */
    int start() {
        if (fresh.size() == 0 || roundInFlight) {
            return 0;
        }
        long ticket = fresh.ticket();
        roundInFlight = true;
        reader.readAll(() -> {
            roundInFlight = false;
            fresh.answer(ticket, groupCommit.value());
        });
        return 1;
    }

    /** How many reads there were. */
    long count() {
        return count;
    }
}
