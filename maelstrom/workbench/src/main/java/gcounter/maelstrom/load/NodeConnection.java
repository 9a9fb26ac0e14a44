package gcounter.maelstrom.load;

import com.google.common.net.HostAndPort;
import gcounter.services.lines.NodeLink;
import gcounter.services.message.JsonBuffer;
import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.Message;
import gcounter.services.message.MessageParser;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import java.util.concurrent.TimeUnit;

/**
 * A connection to a node, shared by clients. It is ready once the node has answered something: before that, a
 * certificate may still be refused, or nobody may be listening behind an open port. Runs on the event loop.
 */
final class NodeConnection extends NodeLink {
    private static final int CAPACITY = 1 << 16;

    private final int place;
    private final LoadRun load;
    private final MessageParser parser;
    private final JsonBuffer out = new JsonBuffer(CAPACITY);
    /** Null while there is none. */
    private Channel channel;
    private boolean ready;
    /** The reason of the last failure. */
    private String problem = "";

    /**
     * @param place the node's place among the nodes
     * @param tls   null for none
     */
    NodeConnection(int place, String node, HostAndPort address, SslContext tls, EventLoop loop, LoadRun load) {
        super(node, address, loop, tls);
        this.place = place;
        this.load = load;
        this.parser = new MessageParser(node);
    }

    int place() {
        return place;
    }

    boolean isReady() {
        return ready;
    }

    /** The node's name and address, and the reason of the last failure. */
    String description() {
        return node + " at " + address + (problem.isEmpty() ? "" : " (" + problem + ")");
    }

    /** The bytes to append to while it is ready; they leave with {@link #flush}. */
    JsonBuffer out() {
        return out;
    }

    /** Asks as a client whose requests are not counted. */
    void ask(String source, String body) {
        out.text("{\"src\":\"" + source + "\",\"dest\":\"" + node + "\",\"body\":" + body + "}\n");
    }

    /** Sends what was appended. */
    void flush() {
        if (out.length() > 0 && channel != null) {
            channel.writeAndFlush(channel.alloc().buffer(out.length()).writeBytes(out.array(), 0, out.length()));
        }
        out.clear();
    }

    @Override
    protected void up(Channel fresh) {
        channel = fresh;
        out.clear();
        ask("load", "{\"type\":\"ping\",\"msg_id\":0}");
        flush();
        loop.schedule(() -> {
            if (fresh.equals(channel) && !ready) {
                close("it does not answer");
            }
        }, PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    protected void down(String reason) {
        problem = reason;
        channel = null;
        if (ready) {
            ready = false;
            load.down(place);
        }
    }

    private void close(String why) {
        fail(why);
        channel.close();
    }

    @Override
    protected void line(byte[] bytes, int offset, int length) {
        try {
            Message message = parser.parse(bytes, offset, offset + length);
            if (message.dest().isEmpty() && message.type().equals("error")) {
                fail(message.text()); // why the connection is about to end
                return;
            }
            if (!ready) {
                ready = true;
                problem = "";
                load.up(place);
            }
            if (message.reply() != null) {
                load.reply(place, message.reply());
            }
        } catch (MalformedMessageException e) {
            close(e.getMessage());
        }
    }
}
