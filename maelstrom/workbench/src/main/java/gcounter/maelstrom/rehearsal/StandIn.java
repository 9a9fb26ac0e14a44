package gcounter.maelstrom.rehearsal;

import gcounter.services.message.JsonBuffer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * The node of a rehearsal. It answers every client at once, and now and then calls the store and a peer, so that the
 * workbench handles each kind of message. It understands only what the workbench writes, and is not a correct counter.
 * One thread.
 */
final class StandIn {
    private static final int CAPACITY = 1 << 14;
    /** One of this many replies has its fields in another order, which takes the parser's general path. */
    private static final int UNUSUAL = 8;

    private final String name;
    private final String peer;
    private final JsonBuffer out = new JsonBuffer(CAPACITY);
    private long replies;
    private long total;
    private long stored;

    /** @param peer the node that receives its gossip, or null if it talks to clients only */
    StandIn(String name, String peer) {
        this.name = name;
        this.peer = peer;
    }

    /** Answers requests until their stream ends, and closes both streams. */
    void serve(InputStream requests, OutputStream answers) {
        try (answers; BufferedReader lines = new BufferedReader(
                new InputStreamReader(requests, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                answer(line);
                if (!lines.ready()) {
                    share();
                    answers.write(out.array(), 0, out.length());
                    out.clear();
                }
            }
        } catch (IOException _) {
            // The rehearsal is over, and the workbench has closed its end.
        }
    }

    private void answer(String line) {
        String source = between(line, "\"src\":\"", '"');
        boolean isClient = source.startsWith("c") || source.equals("load");
        if (!isClient) {
            return;
        }
        String type = between(line, "\"type\":\"", '"');
        String inReplyTo = "\"in_reply_to\":" + between(line, "\"msg_id\":", '}');
        String result = "\"type\":\"" + type + "_ok\"";
        if (type.equals("add")) {
            total++;
        } else if (type.equals("read")) {
            result += ",\"value\":" + total;
        }
        boolean isUnusual = ++replies % UNUSUAL == 0;
        send(source, isUnusual ? result + "," + inReplyTo : inReplyTo + "," + result);
    }

    /** Sends a new total to the store and to the peer. Nothing waits for an answer, so a fault does not stop it. */
    private void share() {
        if (peer == null || total == stored) {
            return;
        }
        String call = "\"msg_id\":" + total + ",\"key\":\"" + name + '"';
        send("seq-kv", call + ",\"type\":\"cas\",\"create_if_not_exists\":true,\"from\":{\"total\":" + stored
                + "},\"to\":{\"total\":" + total + '}');
        stored = total;
        if (total % UNUSUAL == 0) {
            send("seq-kv", call + ",\"type\":\"read\"");
            send("seq-kv", call + ",\"type\":\"write\",\"value\":{\"total\":" + total + '}');
            send(peer, "\"type\":\"gossip\",\"totals\":[" + total + ']');
        }
    }

    private void send(String destination, String fields) {
        out.text("{\"src\":\"" + name + "\",\"dest\":\"" + destination + "\",\"body\":{" + fields + "}}\n");
    }

    private static String between(String line, String before, char after) {
        int start = line.indexOf(before) + before.length();
        return line.substring(start, line.indexOf(after, start));
    }
}
