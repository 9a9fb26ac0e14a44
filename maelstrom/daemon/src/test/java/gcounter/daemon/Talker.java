package gcounter.daemon;

import com.google.common.net.HostAndPort;
import gcounter.testkit.Await;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A client of the simplest kind: it asks, and waits for the answer. */
public final class Talker implements Closeable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final AtomicLong IDS = new AtomicLong();

    private final Socket socket;
    private final BufferedReader in;
    private final String node;

    public Talker(HostAndPort address, String node) throws IOException {
        this(new Socket(address.getHost(), address.getPort()), node);
    }

    Talker(Socket socket, String node) throws IOException {
        this.node = node;
        this.socket = socket;
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(Await.DEADLINE_MILLIS);
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The next line, or null when there is none to come. */
    String line() throws IOException {
        return in.readLine();
    }

    /** Completes a body with its id, sends it, and returns the body of the reply. */
    JsonNode ask(String src, String openBody) throws IOException {
        long id = IDS.incrementAndGet();
        send("{\"src\":\"" + src + "\",\"dest\":\"" + node + "\",\"body\":" + openBody + ",\"msg_id\":" + id + "}}\n");
        JsonNode reply = JSON.readTree(line());
        if (!reply.path("dest").asString().equals(src) || reply.path("body").path("in_reply_to").asLong() != id) {
            throw new IOException("an answer for somebody else: " + reply);
        }
        return reply.path("body");
    }

    String ping() throws IOException {
        send("{\"src\":\"me\",\"body\":{\"type\":\"ping\"}}\n");
        return line();
    }

    public JsonNode add(String src, long delta) throws IOException {
        return ask(src, "{\"type\":\"add\",\"delta\":" + delta);
    }

    public long read(String src) throws IOException {
        JsonNode body = ask(src, "{\"type\":\"read\"");
        if (!body.path("type").asString().equals("read_ok")) {
            throw new IOException("no value: " + body);
        }
        return body.path("value").asLong();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
