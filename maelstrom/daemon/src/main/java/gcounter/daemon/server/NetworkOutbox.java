package gcounter.daemon.server;

import gcounter.node.wire.Client;
import gcounter.node.wire.ErrorCode;
import gcounter.node.wire.Outbox;
import gcounter.node.wire.StreamOutbox;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Routes the flusher's output: replies to their connections, gossip to the peers, and calls to the store. The event
 * loops do the writing, so the flusher never waits. Flusher.
 */
public final class NetworkOutbox implements Outbox {
    private final StoreLink store;
    private final Map<String, PeerLink> peers;
    private final StreamOutbox encoder = new StreamOutbox(new ToCurrent());
    private final List<LineReplies> connections = new ArrayList<>();
    private final RecentAdds recentAdds = new RecentAdds();
    // The replies in lines, counted for the metrics.
    private final Map<String, Long> errors = new TreeMap<>();
    private long adds;
    private long reads;
    /** The receiver of the encoder's output. */
    private LineReplies current;

    public NetworkOutbox(StoreLink store, Map<String, PeerLink> peers) {
        this.store = store;
        this.peers = peers;
    }

    @Override
    public void identify(String nodeId) {
        encoder.identify(nodeId);
    }

    @Override
    public void initOk(Client client, long inReplyTo) {
        // The daemon sends init to itself, and needs no reply.
    }

    @Override
    public void addOk(Client client, long inReplyTo) {
        recentAdds.onSuccess();
        if (client.origin() instanceof Exchange exchange) {
            exchange.addOk();
        } else {
            adds++;
            encodeFor(client).addOk(client, inReplyTo);
        }
    }

    @Override
    public void readOk(Client client, long inReplyTo, long value) {
        if (client.origin() instanceof Exchange exchange) {
            exchange.readOk(value);
        } else {
            reads++;
            encodeFor(client).readOk(client, inReplyTo, value);
        }
    }

    @Override
    public void error(Client client, long inReplyTo, int code, String text) {
        if (code == ErrorCode.TIMED_OUT) {
            recentAdds.onTimeOut();
        }
        if (client.origin() instanceof Exchange exchange) {
            exchange.error(code, text);
        } else {
            errors.merge("error " + code, 1L, Long::sum);
            encodeFor(client).error(client, inReplyTo, code, text);
        }
    }

    @Override
    public void call(byte[] bodyStart, long messageId) {
        store.call(bodyStart, messageId);
    }

    @Override
    public void send(String dest, String body) {
        PeerLink peer = peers.get(dest);
        if (peer != null) {
            peer.send(body);
        }
    }

    @Override
    public void flush() throws IOException {
        encoder.flush();
        current = null;
        connections.forEach(LineReplies::endTurn);
        connections.clear();
    }

    public RecentAdds recentAdds() {
        return recentAdds;
    }

    /** The number of replies in lines, by type, and for errors by code. */
    Map<String, Long> lineOutcomes() {
        Map<String, Long> counts = new TreeMap<>(errors);
        counts.put("add_ok", adds);
        counts.put("read_ok", reads);
        return counts;
    }

    private StreamOutbox encodeFor(Client client) {
        LineReplies connection = (LineReplies) client.origin();
        if (connection != current) {
            switchTo(connection);
        }
        connection.countReply();
        return encoder;
    }

    private void switchTo(LineReplies connection) {
        try {
            encoder.flush();
        } catch (IOException e) {
            throw new IllegalStateException("memory can't be written", e);
        }
        current = connection;
    }

    /** Passes the encoder's output to the current connection. */
    private final class ToCurrent extends OutputStream {
        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (current.append(bytes, offset, length)) {
                connections.add(current);
            }
        }
    }
}
