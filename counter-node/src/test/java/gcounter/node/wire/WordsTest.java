package gcounter.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class WordsTest {
    @Test
    void classifiesEveryByteAtEveryPlace() {
        for (int place = 0; place < Long.BYTES; place++) {
            for (int b = 0; b < 256; b++) {
                byte[] bytes = ByteBuilder.utf8("90909090");
                bytes[place] = (byte) b;
                long word = Words.get(bytes, 0);
                boolean isDigit = b >= '0' && b <= '9';
                boolean isPlain = b >= ' ' && b < 128 && b != '"' && b != '\\';
                assertThat(Words.countDigits(word)).as("%d at %d", b, place).isEqualTo(isDigit ? Long.BYTES : place);
                assertThat(Words.countPlain(word)).as("%d at %d", b, place).isEqualTo(isPlain ? Long.BYTES : place);
            }
        }
    }

    @Test
    void writesEveryGroupOfFourDigitsAndEveryLength() {
        for (long group = 0; group < 10_000; group++) {
            assertWrites(group);
            assertWrites(group * 10_000);
            assertWrites(group * 10_000 + 9999);
        }
        for (int digits = 1; digits <= 18; digits++) {
            assertWrites((long) Math.pow(10, digits) - 1);
            assertWrites((long) Math.pow(10, digits));
        }
        assertWrites(Long.MAX_VALUE);
    }

    private static void assertWrites(long number) {
        byte[] bytes = new byte[32];
        int end = Words.putDecimal(bytes, 0, number);
        assertThat(new String(bytes, 0, end, StandardCharsets.US_ASCII)).isEqualTo(Long.toString(number));
    }
}
