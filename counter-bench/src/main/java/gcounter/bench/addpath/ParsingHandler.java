package gcounter.bench.addpath;

import gcounter.node.wire.Client;
import gcounter.node.wire.ClientTable;
import gcounter.node.wire.RequestScanner;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * A handler that parses a line for each add with the node's scanner. It hands over the client and the delta that it has
 * read, so the check of the sum covers the parsing too. Used by one handler thread.
 */
@State(Scope.Thread)
public class ParsingHandler extends Handler {
    private final RequestScanner scanner = new RequestScanner(new ClientTable());
    private final byte[][] lines = IntStream.range(0, CLIENTS).mapToObj(ParsingHandler::lineOf).toArray(byte[][]::new);

    private static byte[] lineOf(int client) {
        String body = "{\"type\":\"add\",\"delta\":" + deltaOf(client) + ",\"msg_id\":567}";
        String message = "{\"id\":1234,\"src\":\"c" + client + "\",\"dest\":\"n0\",\"body\":" + body + "}";
        return message.getBytes(StandardCharsets.US_ASCII);
    }

    /** Parses the whole burst first, so that no path holds its lock meanwhile. */
    @Override
    void handOver(AddPath path, int client, long firstId, int burst) {
        Client source = null;
        for (int i = 0; i < burst; i++) {
            source = parse(lines[client]);
        }
        path.put(index, source, firstId, scanner.delta(), burst);
    }

    private Client parse(byte[] line) {
        if (!scanner.scan(line, 0, line.length)) {
            throw new IllegalStateException("the scanner has rejected a plain add");
        }
        return scanner.source();
    }
}
