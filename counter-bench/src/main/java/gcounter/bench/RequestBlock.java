package gcounter.bench;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Requests in the real Maelstrom's layout, rendered before the clock starts. Types, clients and deltas are random, so
 * a processor can't predict them. Immutable.
 *
 * @param lines {@link #REQUESTS} lines, each with its line feed
 * @param sum   the sum of their deltas
 */
@SuppressWarnings("ArrayRecordComponent") // blocks are never compared or changed
public record RequestBlock(byte[] lines, long sum) {
    /** So many requests nearly fill a pipe. */
    public static final int REQUESTS = 768;
    /** How many blocks {@link #render} returns. */
    public static final int BLOCKS = 86;

    private static final int MAX_DELTA = 4;
    private static final int REQUESTS_PER_ADD = 3;

    /** Renders the same blocks each time. */
    public static List<RequestBlock> render(Mix mix, int clients) {
        if (clients < 1 || clients > BLOCKS * REQUESTS) {
            throw new BadParameterException("clients must be from 1 to " + BLOCKS * REQUESTS + ", not " + clients);
        }
        Random random = new Random(1);
        List<RequestBlock> blocks = new ArrayList<>();
        for (int i = 0; i < BLOCKS; i++) {
            blocks.add(render(mix, clients, i * REQUESTS, random));
        }
        return blocks;
    }

    private static RequestBlock render(Mix mix, int clients, int firstId, Random random) {
        StringBuilder lines = new StringBuilder();
        long sum = 0;
        for (int id = firstId; id < firstId + REQUESTS; id++) {
            lines.append("{\"id\":").append(id);
            lines.append(",\"src\":\"c").append(1 + random.nextInt(clients));
            lines.append("\",\"dest\":\"n0\",\"body\":{\"type\":");
            if (mix == Mix.adds || random.nextInt(REQUESTS_PER_ADD) == 0) {
                int delta = random.nextInt(MAX_DELTA + 1);
                sum += delta;
                lines.append("\"add\",\"delta\":").append(delta);
            } else {
                lines.append("\"read\"");
            }
            lines.append(",\"msg_id\":").append(id).append("}}\n");
        }
        return new RequestBlock(lines.toString().getBytes(StandardCharsets.US_ASCII), sum);
    }
}
