package gcounter.services.message;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A growing byte buffer for writing JSON without a generator. The load generators use it in place of the node's own
 * builder, because {@code --rev} replaces the node's classes in a benchmark's JVM. One thread at a time.
 */
public final class JsonBuffer {
    private static final int LONGEST_NUMBER = 20;
    private static final byte[] SMALLEST = utf8("-9223372036854775808");

    private final byte[] digits = new byte[LONGEST_NUMBER];
    private byte[] bytes;
    private int length;

    public JsonBuffer(int capacity) {
        bytes = new byte[capacity];
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public byte[] array() {
        return bytes;
    }

    public int length() {
        return length;
    }

    public void clear() {
        length = 0;
    }

    public JsonBuffer raw(byte[] source) {
        return raw(source, 0, source.length);
    }

    private JsonBuffer raw(byte[] source, int from, int count) {
        if (bytes.length - length < count) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, count), bytes.length * 2));
        }
        System.arraycopy(source, from, bytes, length, count);
        length += count;
        return this;
    }

    public JsonBuffer text(String text) {
        return raw(utf8(text));
    }

    public JsonBuffer number(long number) {
        if (number == Long.MIN_VALUE) {
            return raw(SMALLEST);
        }
        int start = LONGEST_NUMBER;
        long rest = Math.abs(number);
        do {
            digits[--start] = (byte) ('0' + rest % 10);
            rest /= 10;
        } while (rest > 0);
        if (number < 0) {
            digits[--start] = '-';
        }
        return raw(digits, start, LONGEST_NUMBER - start);
    }

    /** The bytes from {@code start} on, as text. */
    public String since(int start) {
        return new String(bytes, start, length - start, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return since(0);
    }
}
