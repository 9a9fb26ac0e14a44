package gcounter.node.wire;

/**
 * Scans the tokens of a line of plain JSON: punctuation, strings of printable ASCII without escapes, and integers of at
 * most 18 digits. It is the base of the {@link RequestScanner}, so that both keep their state in one object.
 */
abstract class TokenScanner {
    /** In place of a byte: the line has ended. */
    static final int END = 256;

    static final int MAX_DIGITS = 18;

    byte[] bytes;
    int stringStart;
    int stringLength;
    /** The last eight bytes of the last string, as {@link #word} packs them. */
    long word;
    long number;
    private int position;
    private int end;

    /** Packs the last eight characters. No string has a 0, so one comparison recognises a word of up to seven. */
    static long word(String text) {
        long packed = 0;
        for (int i = 0; i < text.length(); i++) {
            packed = packed << Byte.SIZE | text.charAt(i);
        }
        return packed;
    }

    final void start(byte[] line, int offset, int length) {
        bytes = line;
        position = offset;
        end = offset + length;
    }

    /** The index of the next byte. */
    final int position() {
        return position;
    }

    /** Takes the next byte that is not white space. */
    final int next() {
        while (position < end) {
            byte b = bytes[position++];
            if (b > ' ' || b != ' ' && b != '\t' && b != '\r') {
                return b;
            }
        }
        return END;
    }

    /** Takes the rest of a string, after its opening quote. */
    final boolean string() {
        long packed = 0;
        for (int i = position; i < end; i++) {
            byte b = bytes[i];
            if (b == '"') {
                stringStart = position;
                stringLength = i - position;
                word = packed;
                position = i + 1;
                return true;
            } else if (b < ' ' || b == '\\') { // a negative byte is not ASCII
                return false;
            }
            packed = packed << Byte.SIZE | b;
        }
        return false;
    }

    /** Takes the rest of a number without sign, fraction and exponent. The caller checks the byte after it. */
    final boolean integer(int first) {
        long value = (long) first - '0';
        int i = position;
        for (; i < end && bytes[i] >= '0' && bytes[i] <= '9'; i++) {
            value = value * 10 + bytes[i] - '0';
        }
        int digits = 1 + i - position;
        number = value;
        position = i;
        return first == '0' ? digits == 1 : first > '0' && first <= '9' && digits <= MAX_DIGITS;
    }
}
