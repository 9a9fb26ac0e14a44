package gcounter.node.wire;

import gcounter.node.wire.Step.Then;

/**
 * Parses a flood of adds and reads by comparing them with the shapes of earlier ones. The lines of one sender differ
 * only in a few values, so most of a line can be compared a word at a time. A shape ends with the line feed, so framing
 * needs no pass of its own.
 *
 * <pre>{@code
 * at = shapes.scan(bytes, at, limit, clients, sink);
 * // Frame the line at this place, give it to the RequestScanner, and repeat.
 * }</pre>
 *
 * <p><b>Guarantee.</b> The {@link RequestScanner} would read each request in the same way: it has accepted the line
 * that the shape comes from, and a hole takes only values that it accepts. {@code ShapeScannerTest} compares both with
 * Jackson.
 *
 * <p><b>When it degrades.</b> A line of an unknown shape costs the comparison up to the first difference. Only some of
 * these lines are learned, so input without recurring shapes costs little more than without this class.
 *
 * <p>Used by one handler.
 */
public final class ShapeScanner {
    /** A prime, so that regular input does not offer the same kind of line for each lesson. */
    private static final int MISSES_PER_LESSON = 31;
    /** How many bytes a step may read, unless its hole is a long text. */
    private static final int LOOKAHEAD = Step.MAX_LITERAL + 3 * Long.BYTES;
    private static final int NO_MATCH = -1;

    private final ShapeTree shapes;
    private int missesUntilLesson;

    // The fields of the line that has matched.
    private boolean isAdd;
    private int sourceStart;
    private int sourceLength;
    private long messageId;
    private long delta;

    /** What it does with a request whose body has members that mean nothing to the node. */
    public enum OtherMembers { SKIP, LEAVE_TO_CALLER }

    public ShapeScanner(OtherMembers others) {
        shapes = new ShapeTree(others == OtherMembers.SKIP);
    }

    /**
     * Passes requests to the sink for as long as their lines have known shapes.
     *
     * @param offset the start of a line
     * @return the start of the first line that is left to the caller; the limit if there is none
     */
    public int scan(byte[] bytes, int offset, int limit, ClientTable clients, RequestSink sink) {
        int at = offset;
        while (at < limit) {
            int end = match(bytes, at);
            if (end == NO_MATCH || end > limit) {
                onMiss(bytes, at, limit);
                break;
            }
            submit(bytes, clients, sink);
            at = end;
        }
        return at;
    }

    /** Returns the end of the line, or {@link #NO_MATCH}. The array may have old bytes after the caller's limit. */
    private int match(byte[] bytes, int start) {
        int at = start;
        Step step = shapes.first();
        while (step != null && at <= bytes.length - LOOKAHEAD) {
            if (!step.matches(bytes, at)) {
                step = step.alternative;
                continue;
            }
            int end = at + step.length;
            Then then = step.then;
            if (step.next == null) {
                isAdd = then == Then.END_OF_ADD;
                return end;
            } else if (then != Then.LITERAL) {
                end = hole(bytes, end, then);
            }
            if (end == NO_MATCH) {
                step = step.alternative;
            } else {
                at = end;
                step = step.next;
            }
        }
        return NO_MATCH;
    }

    /** Takes a value, and returns its end or {@link #NO_MATCH}. The next step checks the byte after it. */
    private int hole(byte[] bytes, int at, Then hole) {
        if (hole == Then.SOURCE || hole == Then.OTHER_TEXT) {
            return text(bytes, at, hole);
        }
        return number(bytes, at, hole);
    }

    private int text(byte[] bytes, int at, Then hole) {
        int plain = Words.countPlain(Words.get(bytes, at));
        int length = plain;
        while (plain == Long.BYTES && length < Client.MAX_NAME && at + length <= bytes.length - Long.BYTES) {
            plain = Words.countPlain(Words.get(bytes, at + length));
            length += plain;
        }
        if (length == 0 || length > Client.MAX_NAME) {
            return NO_MATCH;
        }
        if (hole == Then.SOURCE) {
            sourceStart = at;
            sourceLength = length;
        }
        return at + length;
    }

    private int number(byte[] bytes, int at, Then hole) {
        long word = Words.get(bytes, at);
        int inWord = Words.countDigits(word);
        int digits = inWord;
        while (inWord == Long.BYTES && digits < TokenScanner.MAX_DIGITS) {
            inWord = Words.countDigits(Words.get(bytes, at + digits));
            digits += inWord;
        }
        if (digits == 0 || digits > TokenScanner.MAX_DIGITS || (digits > 1 && (byte) word == '0')) {
            return NO_MATCH;
        }
        if (hole == Then.MESSAGE_ID) {
            messageId = Words.parseDecimal(bytes, at, digits);
        } else if (hole == Then.DELTA) {
            delta = digits == 1 ? bytes[at] - '0' : Words.parseDecimal(bytes, at, digits);
        }
        return at + digits;
    }

    private void submit(byte[] bytes, ClientTable clients, RequestSink sink) {
        Client source = source(bytes, clients);
        if (isAdd) {
            sink.add(source, messageId, delta);
        } else {
            sink.read(source, messageId);
        }
    }

    private Client source(byte[] bytes, ClientTable clients) {
        if (sourceLength > Long.BYTES) {
            return clients.of(bytes, sourceStart, sourceLength);
        }
        long name = Words.first(Words.get(bytes, sourceStart), sourceLength);
        return clients.of(name, bytes, sourceStart, sourceLength);
    }

    private void onMiss(byte[] bytes, int at, int limit) {
        if (missesUntilLesson == 0) {
            missesUntilLesson = MISSES_PER_LESSON;
            shapes.learn(bytes, at, limit);
        }
        missesUntilLesson--;
    }
}
