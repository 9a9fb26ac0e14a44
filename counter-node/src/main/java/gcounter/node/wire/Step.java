package gcounter.node.wire;

import java.util.Arrays;

/** A part of a request's shape: up to 16 literal bytes, and what follows them. A node of the {@link ShapeTree}. */
final class Step {
    static final int MAX_LITERAL = 2 * Long.BYTES;

    /** What follows the literal bytes: more of them, a hole for a value, or the end of the request. */
    enum Then { LITERAL, SOURCE, OTHER_TEXT, MESSAGE_ID, DELTA, OTHER_NUMBER, END_OF_ADD, END_OF_READ }

    final int length;
    final Then then;
    /** The step to try after this one has matched. */
    Step next;
    /** The step to try if this one does not match; null if there is none. */
    Step alternative;

    private final long firstWord;
    private final long firstMask;
    private final long secondWord;
    private final long secondMask;

    Step(byte[] line, int from, int to, Then then) {
        this.length = to - from;
        this.then = then;
        byte[] padded = new byte[MAX_LITERAL];
        System.arraycopy(line, from, padded, 0, length);
        firstWord = Words.get(padded, 0);
        secondWord = Words.get(padded, Long.BYTES);
        Arrays.fill(padded, 0, length, (byte) 0xFF);
        firstMask = Words.get(padded, 0);
        secondMask = Words.get(padded, Long.BYTES);
    }

    /**
     * Whether the literal bytes are at this place. May read {@link #MAX_LITERAL} bytes. It has three methods, because
     * C1 inlines none of over 35 bytes, and a call for each step slows down a flood.
     */
    boolean matches(byte[] bytes, int at) {
        return matchesFirstWord(bytes, at) && (length <= Long.BYTES || matchesSecondWord(bytes, at));
    }

    private boolean matchesFirstWord(byte[] bytes, int at) {
        return (Words.get(bytes, at) & firstMask) == firstWord;
    }

    private boolean matchesSecondWord(byte[] bytes, int at) {
        return (Words.get(bytes, at + Long.BYTES) & secondMask) == secondWord;
    }

    /** Compares literal and hole. Equal words have equal lengths, because no request has a byte of 0. */
    boolean isSameAs(Step other) {
        return firstWord == other.firstWord && secondWord == other.secondWord && then == other.then;
    }
}
