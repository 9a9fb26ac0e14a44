package gcounter.node.wire;

/**
 * Reads the messages of the hot path, {@code add}, {@code read} and the store's {@code cas_ok}, straight from their
 * bytes.
 *
 * <p>It accepts a subset of JSON: an object of scalars with one object {@code body} of scalars, strings of printable
 * ASCII without escapes, and integers of at most 18 digits. The sender's name must not be too long, and the body must
 * have neither {@code key} nor {@code fresh}. For any other line, {@link #scan} returns false, and Jackson parses it.
 * The scanner must never accept a line that Jackson would read differently; {@code RequestScannerTest} compares the
 * two. There is one exception: the scanner does not limit the length of a field's name.
 *
 * <p>Used by one handler. The accessors return the fields of the last line that {@link #scan} has accepted.
 */
public final class RequestScanner extends TokenScanner {
    static final long SRC = word("src");
    static final long TYPE = word("type");
    static final long MSG_ID = word("msg_id");
    static final long DELTA = word("delta");
    private static final long BODY = word("body");
    private static final long REPLY_TO = word("reply_to");
    private static final long KEY = word("key");
    private static final long FRESH = word("fresh");
    private static final long ADD = word("add");
    private static final long READ = word("read");
    private static final long CAS_OK = word("cas_ok");

    /** The messages of the hot path. */
    public enum Type { ADD, READ, CAS_OK }

    private final ClientTable clients;

    private int sourceStart;
    private int sourceLength;
    private Type type;
    private long messageId;
    private long delta;
    private long inReplyTo;
    private int bodyMembers;

    public RequestScanner(ClientTable clients) {
        this.clients = clients;
    }

    /** Whether the line is one of these messages, complete and in the accepted form. */
    public boolean scan(byte[] line, int offset, int length) {
        start(line, offset, length);
        sourceLength = 0;
        type = null;
        messageId = -1;
        delta = -1;
        inReplyTo = -1;
        bodyMembers = 0;
        return members() && sourceLength > 0 && type != null && switch (type) {
            case ADD -> messageId >= 0 && delta >= 0;
            case READ -> messageId >= 0;
            case CAS_OK -> inReplyTo >= 0;
        };
    }

    public Type type() {
        return type;
    }

    public Client source() {
        return clients.of(bytes, sourceStart, sourceLength);
    }

    public long messageId() {
        return messageId;
    }

    /** The delta of an {@code add}; 0 or more. */
    public long delta() {
        return delta;
    }

    /** The id of the call that a {@code cas_ok} answers. */
    public long inReplyTo() {
        return inReplyTo;
    }

    /** Whether the body has a member besides the type, the id, and the delta of an {@code add}. */
    public boolean hasOtherMembers() {
        return bodyMembers > (type == Type.ADD ? 3 : 2);
    }

    /** Scans message and body in one loop, so that each part of it is compiled once. */
    private boolean members() {
        boolean inBody = false;
        boolean bodySeen = false;
        if (next() != '{') {
            return false;
        }
        while (next() == '"' && string() && next() == ':') {
            long name = word == REPLY_TO && !isInReplyTo() ? 0 : word;
            int first = next();
            if (first == '{' && name == BODY && !bodySeen) {
                bodySeen = true;
                inBody = true;
                continue;
            }
            boolean isString = first == '"';
            boolean isScalar = isString ? string() : integer(first);
            if (!isScalar || !(inBody ? bodyMember(name, isString) : messageMember(name, isString))) {
                return false;
            }
            int after = next();
            if (after == '}' && inBody) {
                inBody = false;
                after = next();
            }
            if (after != ',') {
                return after == '}' && next() == END;
            }
        }
        return false;
    }

    /** Checks the start of the only name that is longer than a word. */
    private boolean isInReplyTo() {
        return stringLength == 11 && bytes[stringStart] == 'i' && bytes[stringStart + 1] == 'n'
                && bytes[stringStart + 2] == '_';
    }

    /** Stores a scalar if its name is known. Returns false if the line is left to Jackson. */
    private boolean messageMember(long name, boolean isString) {
        if (name != SRC) {
            return name != BODY && name != KEY && name != FRESH;
        }
        sourceStart = stringStart;
        sourceLength = stringLength;
        return isString && stringLength <= Client.MAX_NAME;
    }

    /** Does the same within the body. */
    private boolean bodyMember(long name, boolean isString) {
        bodyMembers++;
        if (name == TYPE) {
            type = word == ADD ? Type.ADD : word == READ ? Type.READ : word == CAS_OK ? Type.CAS_OK : null;
            return isString && type != null;
        } else if (name == MSG_ID) {
            messageId = number;
        } else if (name == DELTA) {
            delta = number;
        } else if (name == REPLY_TO) {
            inReplyTo = number;
        } else {
            return name != KEY && name != FRESH;
        }
        return !isString;
    }
}
