package gcounter.node.wire;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Builds a message from bytes and numbers, as a {@code StringBuilder} builds text. Used by one thread. */
public final class ByteBuilder {
    private final byte[] digits = new byte[20];
    private byte[] buffer;
    private int length;

    public ByteBuilder(int capacity) {
        buffer = new byte[capacity];
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public ByteBuilder append(byte[] bytes) {
        return append(bytes, 0, bytes.length);
    }

    /** Appends the number in decimal. */
    public ByteBuilder append(long number) {
        if (number < 0) {
            return append(utf8(Long.toString(number)));
        }
        int at = digits.length;
        long rest = number;
        do {
            long tens = rest / 10;
            digits[--at] = (byte) ('0' + rest - tens * 10);
            rest = tens;
        } while (rest != 0);
        return append(digits, at, digits.length - at);
    }

    private ByteBuilder append(byte[] bytes, int offset, int count) {
        System.arraycopy(bytes, offset, reserve(count), length, count);
        length += count;
        return this;
    }

    /** Returns the builder's array, with room for so many more bytes. Whoever fills it calls {@link #setLength}. */
    byte[] reserve(int count) {
        if (buffer.length - length < count) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, length + count));
        }
        return buffer;
    }

    void setLength(int newLength) {
        length = newLength;
    }

    int length() {
        return length;
    }

    /** Returns the bytes, and empties the builder. */
    public byte[] take() {
        byte[] bytes = Arrays.copyOf(buffer, length);
        length = 0;
        return bytes;
    }

    /** Writes the bytes with one call, and empties the builder. */
    void writeTo(OutputStream out) throws IOException {
        int count = length;
        length = 0;
        out.write(buffer, 0, count);
    }
}
