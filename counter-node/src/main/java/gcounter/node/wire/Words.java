package gcounter.node.wire;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Reads, checks and writes text eight bytes at a time. A <em>word</em> is a {@code long} whose lowest byte comes first
 * in the text. Only code for floods uses this class, because a {@code VarHandle} is slow until it is compiled.
 *
 * <p>The checks set the highest bit of each byte that fails. A carry from such a byte may spoil the later bytes. That
 * is harmless, because only the first failure counts.
 */
final class Words {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final long EACH_BYTE = 0x0101_0101_0101_0101L;
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;
    private static final long ZEROS = '0' * EACH_BYTE;
    private static final long LAST_DIGIT = 1L << 56;
    /** The smallest number whose digits don't fit into a word. */
    private static final long NINE_DIGITS = 100_000_000;

    private Words() {}

    static long get(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    static void put(byte[] bytes, int at, long word) {
        LONGS.set(bytes, at, word);
    }

    /** Keeps the first 1 to 8 bytes of a word, and clears the others. */
    static long first(long word, int count) {
        return word & (-1L >>> (Long.SIZE - Byte.SIZE * count));
    }

    /** Counts the digits at the start of a word. */
    static int countDigits(long word) {
        long values = word ^ ZEROS;
        long aboveNine = values + (0x80 - 10) * EACH_BYTE;
        return bytesBefore(aboveNine | values);
    }

    /** Counts the bytes at the start of a word that are printable ASCII, and neither quote nor backslash. */
    static int countPlain(long word) {
        long controls = word - ' ' * EACH_BYTE;
        long quotes = (word ^ ('"' * EACH_BYTE)) - EACH_BYTE;
        long backslashes = (word ^ ('\\' * EACH_BYTE)) - EACH_BYTE;
        return bytesBefore(word | controls | quotes | backslashes);
    }

    /** C1 has no intrinsic for the bit count. Branches or a multiplication gain a little there, but lose with C2. */
    private static int bytesBefore(long failures) {
        return Long.numberOfTrailingZeros(failures & HIGH_BITS) >>> 3;
    }

    /** Converts 1 to 18 digits. May read seven bytes after them. */
    static long parseDecimal(byte[] bytes, int at, int digits) {
        if (digits <= Long.BYTES) {
            return parseDigits(get(bytes, at), digits);
        }
        int leading = digits - Long.BYTES;
        return parseDecimal(bytes, at, leading) * NINE_DIGITS + parseDigits(get(bytes, at + leading), Long.BYTES);
    }

    /** Converts the first 1 to 8 bytes of a word, which are digits. Each multiplication joins neighbouring groups. */
    private static long parseDigits(long word, int count) {
        long digits = (word ^ ZEROS) << (Long.SIZE - Byte.SIZE * count);
        long pairs = (digits * 10 + (digits >>> 8)) & 0x00FF_00FF_00FF_00FFL;
        long fours = (pairs * 100 + (pairs >>> 16)) & 0x0000_FFFF_0000_FFFFL;
        return (fours * 10_000 + (fours >>> 32)) & 0xFFFF_FFFFL;
    }

    /** Writes a number of 0 or more in decimal, and returns its end. May overwrite seven bytes after that. */
    static int putDecimal(byte[] bytes, int at, long number) {
        if (number >= NINE_DIGITS) {
            int lastEight = putDecimal(bytes, at, number / NINE_DIGITS);
            put(bytes, lastEight, eightDigits(number % NINE_DIGITS) | ZEROS);
            return lastEight + Long.BYTES;
        }
        long digits = eightDigits(number);
        int leadingZeros = Long.numberOfTrailingZeros(digits | LAST_DIGIT) >>> 3;
        put(bytes, at, (digits | ZEROS) >>> (Byte.SIZE * leadingZeros));
        return at + Long.BYTES - leadingZeros;
    }

    /**
     * Splits a number into groups of four digits, then of two, then of one. A multiplication and a shift divide all
     * groups at once. The multipliers are 2^40 / 10,000, 2^20 / 100 and 2^10 / 10, rounded up.
     */
    private static long eightDigits(long number) {
        long firstFour = (number * 109_951_163) >>> 40; // divided by 10,000
        long fours = firstFour | ((number - 10_000 * firstFour) << 32);
        long hundreds = ((fours * 10_486) >>> 20) & 0x0000_007F_0000_007FL;
        long pairs = hundreds | ((fours - 100 * hundreds) << 16);
        long tens = ((pairs * 103) >>> 10) & 0x000F_000F_000F_000FL;
        return tens | ((pairs - 10 * tens) << 8);
    }
}
