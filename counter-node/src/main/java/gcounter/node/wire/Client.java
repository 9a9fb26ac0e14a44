package gcounter.node.wire;

import java.nio.charset.StandardCharsets;

/** The client that sends a request and gets its reply, with its name as replies contain it. Immutable. */
public final class Client {
    /** The longest name of a sender, in characters. Names are cached by the thousand, so they need a limit. */
    public static final int MAX_NAME = 128;

    private final String name;
    private final byte[] quoted;
    // These two repeat the array, which saves a reply a cache miss when there are thousands of clients.
    private final int quotedLength;
    private final long quotedWord;
    private final Object origin;

    /** Marks an origin that waits for every reply, however late it is. */
    public interface Patient {}

    public Client(String name) {
        this(name, null);
    }

    /** @param origin where to send the replies, for an outbox with more than one connection */
    public Client(String name, Object origin) {
        this.name = name;
        this.origin = origin;
        this.quoted = Outbox.quote(name).getBytes(StandardCharsets.UTF_8);
        this.quotedLength = quoted.length;
        this.quotedWord = firstWord(quoted, 0, quoted.length);
    }

    /** Packs up to eight bytes of a name as {@link Words} would, which a node does not load before init_ok. */
    static long firstWord(byte[] bytes, int offset, int length) {
        long word = 0;
        for (int i = Math.min(length, Long.BYTES) - 1; i >= 0; i--) {
            word = (word << Byte.SIZE) | (bytes[offset + i] & 0xFF);
        }
        return word;
    }

    public String name() {
        return name;
    }

    /** Where to send the replies; null if there is one place only. */
    public Object origin() {
        return origin;
    }

    /** The name as a JSON string, quotes included. */
    byte[] quoted() {
        return quoted;
    }

    int quotedLength() {
        return quotedLength;
    }

    /** The first eight bytes of {@link #quoted}. */
    long quotedWord() {
        return quotedWord;
    }

    /** Whether these bytes are the name, in plain ASCII. */
    boolean matches(byte[] bytes, int offset, int length) {
        byte[] q = quoted;
        if (q.length != length + 2) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            if (q[i + 1] != bytes[offset + i]) {
                return false;
            }
        }
        return true;
    }

    @Override
    public String toString() {
        return name;
    }
}
