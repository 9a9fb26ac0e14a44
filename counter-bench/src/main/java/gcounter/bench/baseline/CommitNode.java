package gcounter.bench.baseline;

import gcounter.node.intake.Event;
import gcounter.node.reply.Replies;
import gcounter.node.reply.WaitingRequests;
import gcounter.node.timer.TurnClock;
import gcounter.node.wire.ByteBuilder;
import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * A minimal node that stores each add in seq-kv before it acknowledges the add. The node commits in groups, on one
 * thread. It has no peers, retries no call and does not survive a restart, so it is only for measurements.
 */
public final class CommitNode implements RequestLines.Receiver {
    private static final byte[] TO = ByteBuilder.utf8(",\"to\":");
    private static final byte[] CREATE = ByteBuilder.utf8(",\"create_if_not_exists\":true");

    private final Outbox outbox;
    private final WaitingRequests adds;
    private final ByteBuilder cas = new ByteBuilder(128);
    private byte[] beforeFrom;
    private long total;
    private long committed;
    /** The total of the commit in flight. */
    private long target;
    /** The ticket of its adds, which is also its message id; 0 when no commit is in flight. */
    private long ticket;

    private CommitNode(OutputStream out) {
        outbox = new StreamOutbox(out);
        Replies replies = new Replies(outbox, new TurnClock()); // this clock stands still, so no add expires
        adds = new WaitingRequests(replies, ErrorCode.TIMED_OUT, "");
    }

    public static void main(String[] args) throws IOException {
        new BaselineProgram("commit-node", "only stores each add, and then acknowledges it.", System.out)
                .run(List.of(args), (in, out, clock) -> new CommitNode(out).serve(in));
    }

    private void serve(InputStream in) throws IOException {
        RequestLines lines = new RequestLines(in, this);
        while (lines.await()) {
            lines.pass();
            turn();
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
