package gcounter.maelstrom.workload;

import gcounter.maelstrom.cluster.net.SimulatedNetwork;
import gcounter.services.message.JsonBuffer;
import gcounter.services.message.Message;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/**
 * Writes the clients' requests straight into the buffer for a node's stdin. They bypass the network, because clients
 * have no latency. The fields are in Maelstrom's order. Conductor's thread only.
 */
public final class RequestWriter {
    private static final byte[] ID = JsonBuffer.utf8("{\"id\":");
    private static final byte[] SRC = JsonBuffer.utf8(",\"src\":\"c");
    private static final byte[] TYPE_ADD = JsonBuffer.utf8(",\"type\":\"add\"");
    private static final byte[] MSG_ID = JsonBuffer.utf8(",\"msg_id\":");
    private static final byte[] KEY = JsonBuffer.utf8(",\"key\":\"");
    private static final byte[] QUOTE = JsonBuffer.utf8("\"");
    private static final byte[] END = JsonBuffer.utf8("}}\n");

    private final List<String> nodes;
    private final byte[][] add;
    private final byte[][] read;
    private final byte[][] init;
    private final SimulatedNetwork network;
    private final IntFunction<JsonBuffer> outgoing;
    /** The offset and the network id of the request that is being written. */
    private int start;
    private long id;

    /**
     * @param nodes    the nodes' names, which need no escaping in JSON
     * @param outgoing returns the buffer for a node's index
     */
    public RequestWriter(List<String> nodes, SimulatedNetwork network, IntFunction<JsonBuffer> outgoing) {
        this.nodes = nodes;
        this.network = network;
        this.outgoing = outgoing;
        String all = "[\"" + String.join("\",\"", nodes) + "\"]";
        add = templates(node -> "\"delta\":");
        read = templates(node -> "\"type\":\"read\"");
        init = templates(node -> "\"type\":\"init\",\"node_id\":\"" + node + "\",\"node_ids\":" + all);
    }

    /** @param keyPrefix forms the add's key together with its row; null for no key */
    void add(ClientState client, long delta, byte[] keyPrefix, long now) {
        JsonBuffer out = begin(client, "add", add).number(delta).raw(TYPE_ADD);
        if (keyPrefix != null) {
            out.raw(KEY).raw(keyPrefix).number(client.row).raw(QUOTE);
        }
        end(client, "add", out, now);
    }

    void read(ClientState client, long now) {
        end(client, "read", begin(client, "read", read), now);
    }

    void init(ClientState client, long now) {
        end(client, "init", begin(client, "init", init), now);
    }

    private JsonBuffer begin(ClientState client, String type, byte[][] templates) {
        JsonBuffer out = outgoing.apply(client.node);
        start = out.length();
        id = network.countRequest(type);
        return out.raw(ID).number(id).raw(SRC).number(client.number).raw(templates[client.node]);
    }

    private void end(ClientState client, String type, JsonBuffer out, long now) {
        out.raw(MSG_ID).number(++client.requests).raw(END);
        if (network.isTraced()) {
            String line = out.since(start);
            byte[] body = JsonBuffer.utf8(line.substring(line.indexOf("\"body\":") + 7, line.length() - 2));
            network.trace(id, now, new Message("c" + client.number, nodes.get(client.node), type, body));
        }
    }

    /** @param body returns the start of the body for a node's name */
    private byte[][] templates(UnaryOperator<String> body) {
        return nodes.stream().map(node -> "\",\"dest\":\"" + node + "\",\"body\":{" + body.apply(node))
                .map(JsonBuffer::utf8).toArray(byte[][]::new);
    }
}
