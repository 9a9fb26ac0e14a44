package gcounter.bench.baseline;

import gcounter.node.intake.Event;
import gcounter.node.wire.Client;
import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The floor: the cost of reading requests and writing replies, which every node has. It answers from memory on one
 * thread, uses no store, sends no gossip, and loses everything when it ends.
 */
public final class FloorNode implements RequestLines.Receiver {
    private final Outbox outbox;
    private long value;

    private FloorNode(OutputStream out) {
        outbox = new StreamOutbox(out);
    }

    public static void main(String[] args) throws IOException {
        new BaselineProgram("floor-node", "answers from memory, and stores nothing.", System.out)
                .run(List.of(args), (in, out, clock) -> new FloorNode(out).serve(in));
    }

    private void serve(InputStream in) throws IOException {
        RequestLines lines = new RequestLines(in, this);
        while (lines.await()) {
            lines.pass();
            outbox.flush();
        }
    }

    @Override
    public void add(Client client, long messageId, long delta) {
        value += delta;
        outbox.addOk(client, messageId);
    }

    @Override
    public void read(Client client, long messageId) {
        outbox.readOk(client, messageId, value);
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.Init init) {
            outbox.identify(init.nodeId());
            outbox.initOk(init.client(), init.messageId());
        } else if (event instanceof Event.Refusal refusal) {
            outbox.identify(refusal.nodeId());
            outbox.error(refusal.client(), refusal.messageId(), refusal.code(), refusal.text());
        }
    }
}
