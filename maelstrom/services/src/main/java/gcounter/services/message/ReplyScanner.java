package gcounter.services.message;

import java.util.Arrays;

/**
 * A fast path for {@code add_ok} and {@code read_ok}, in the exact form that {@code counter} and {@code counterd}
 * write. {@link MessageParser} handles all other lines.
 */
final class ReplyScanner {
    private static final byte[] IN_REPLY_TO = JsonBuffer.utf8("\",\"body\":{\"in_reply_to\":");
    private static final byte[] ADD_OK = JsonBuffer.utf8(",\"type\":\"add_ok\"}}");
    private static final byte[] READ_OK = JsonBuffer.utf8(",\"type\":\"read_ok\",\"value\":");
    private static final byte[] END = JsonBuffer.utf8("}}");
    private static final int MOST_CLIENT_DIGITS = 9;
    private static final int MOST_DIGITS = 18;
    private static final long NO_NUMBER = -1;

    private final byte[] header;
    private byte[] bytes;
    private int position;
    private int end;

    /** @param node the name of the node that answers, which needs no escaping in JSON */
    ReplyScanner(String node) {
        header = JsonBuffer.utf8("{\"src\":\"" + node + "\",\"dest\":\"c");
    }

    /** The reply in {@code line[from, to)}, or null if the line has another form. */
    Reply scan(byte[] line, int from, int to) {
        bytes = line;
        position = from;
        end = to;
        if (!skip(header)) {
            return null;
        }
        long client = number(MOST_CLIENT_DIGITS);
        if (client == NO_NUMBER || !skip(IN_REPLY_TO)) {
            return null;
        }
        long inReplyTo = number(MOST_DIGITS);
        if (inReplyTo == NO_NUMBER) {
            return null;
        }
        if (skip(ADD_OK)) {
            return position == end ? Reply.addOk((int) client, inReplyTo) : null;
        }
        if (!skip(READ_OK)) {
            return null;
        }
        long value = number(MOST_DIGITS);
        return value != NO_NUMBER && skip(END) && position == end
                ? Reply.readOk((int) client, inReplyTo, value) : null;
    }

    private boolean skip(byte[] expected) {
        int after = position + expected.length;
        boolean matches = after <= end && Arrays.equals(bytes, position, after, expected, 0, expected.length);
        if (matches) {
            position = after;
        }
        return matches;
    }

    /** Reads a number without a sign or leading zeros. */
    private long number(int mostDigits) {
        byte[] line = bytes;
        int start = position;
        int limit = Math.min(end, start + mostDigits);
        int i = start;
        long number = 0;
        for (; i < limit && line[i] >= '0' && line[i] <= '9'; i++) {
            number = number * 10 + line[i] - '0';
        }
        position = i;
        return i > start && (line[start] != '0' || i == start + 1) ? number : NO_NUMBER;
    }
}
