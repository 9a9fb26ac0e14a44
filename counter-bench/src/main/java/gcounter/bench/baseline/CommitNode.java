package gcounter.bench.baseline;

import gcounter.node.intake.Event;
import gcounter.node.reply.Replies;
import gcounter.node.reply.WaitingRequests;
import gcounter.node.store.TurnClock;
import gcounter.node.wire.ByteBuilder;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;

/**
 * The least that keeps the promise: each add is in seq-kv before it is acknowledged. It commits in groups, on one
 * thread. It knows no peers, repeats no call and survives no restart, so it is for measurements alone.
 */
public final class CommitNode implements RequestLines.Sink {
    private static final byte[] TO = ByteBuilder.utf8(",\"to\":");
    private static final byte[] CREATE = ByteBuilder.utf8(",\"create_if_not_exists\":true");

    private final Outbox outbox = new StreamOutbox(new FileOutputStream(FileDescriptor.out));
    /** Its clock stands still, so no add expires. */
    private final Replies replies = new Replies(outbox, new TurnClock());
    private final WaitingRequests adds = new WaitingRequests(replies, ErrorCode.TIMED_OUT, "");
    private final ByteBuilder cas = new ByteBuilder(128);
    private byte[] beforeFrom;
    private long total;
    private long committed;
    /** The total of the commit in flight. */
    private long target;
    /** The ticket of its adds, which is also its message id; 0 when no commit is in flight. */
    private long ticket;

    private CommitNode() {}

    public static void main(String[] args) throws IOException {
        if (VersionFlag.answer("commit-node", args, System.out)) {
            return;
        }
        CommitNode node = new CommitNode();
        RequestLines lines = new RequestLines(new FileInputStream(FileDescriptor.in), node);
        while (lines.await()) {
            lines.pass();
            node.turn();
        }
    }

    private void turn() throws IOException {
        if (ticket == 0 && adds.size() > 0) {
            ticket = adds.ticket();
            target = total;
            cas.append(beforeFrom).append(committed).append(TO).append(target).append(CREATE);
            outbox.call(cas.take(), ticket);
        }
        outbox.flush();
    }

    @Override
    public void add(Client client, long messageId, long delta) {
        total += delta;
        adds.add(client, messageId, 0);
    }

    @Override
    public void read(Client client, long messageId) {
        outbox.readOk(client, messageId, committed);
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.Answer answer && answer.succeeded() && answer.inReplyTo() == ticket) {
            committed = target;
            adds.acknowledge(ticket);
            ticket = 0;
        } else if (event instanceof Event.Init init) {
            beforeFrom = ByteBuilder.utf8("{\"type\":\"cas\",\"key\":" + Outbox.quote(init.nodeId()) + ",\"from\":");
            outbox.identify(init.nodeId());
            outbox.initOk(init.client(), init.messageId());
        } else if (event instanceof Event.Refusal refusal) {
            outbox.identify(refusal.nodeId());
            outbox.error(refusal.client(), refusal.messageId(), refusal.code(), refusal.text());
        }
    }
}
