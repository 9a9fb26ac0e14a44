package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFilterTest {
    private static final String OPTIONS = "-Xint -Da=first\n  -Db=\"second third\" -javaagent:a.jar=fourth";
    private static final LogFilter FILTER = new LogFilter(Map.of("JAVA_TOOL_OPTIONS", OPTIONS));
    private static final int SEEDS = 100;

    @Test
    void masksEachLineOfAnAnnouncementHoweverTheBytesArrive() throws IOException {
        byte[] output = ("Picked up JAVA_TOOL_OPTIONS: " + OPTIONS + "\nready\nRejected: -Da=first")
                .getBytes(StandardCharsets.UTF_8);
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(filtered(output, new Random(seed))).asString(StandardCharsets.UTF_8).as("seed %d", seed)
                    .isEqualTo("Picked up JAVA_TOOL_OPTIONS: -Xint -Da=***\n  -Db=*** ***\nready\n"
                            + "Rejected: -Da=***");
        }
    }

    @Test
    void keepsAllOtherBytes() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            byte[] output = new byte[1000];
            random.nextBytes(output);
            assertThat(filtered(output, random)).as("seed %d", seed).isEqualTo(output);
        }
    }

    private static byte[] filtered(byte[] output, Random random) throws IOException {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        try (OutputStream filter = FILTER.before(log)) {
            int start = 0;
            while (start < output.length) {
                int length = Math.min(random.nextInt(20), output.length - start);
                filter.write(output, start, length);
                start += length;
            }
        }
        return log.toByteArray();
    }

    @Test
    void masksAnAnnouncementOfVariablesThatItDoesNotKnow() {
        assertThat(FILTER.mask("NOTE: Picked up JDK_JAVA_OPTIONS: -Dc=$1\r\n"))
                .isEqualTo("NOTE: Picked up JDK_JAVA_OPTIONS: -Dc=***\r\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            JAVA_TOOL_OPTIONS | -XX:Token=abc      | Unrecognized VM option 'Token=abc' | Unrecognized VM option '***'
            JAVA_TOOL_OPTIONS | -Dkey='a b'        | key = a b                          | key = ***
            JAVA_TOOL_OPTIONS | -Da="my node 1 ok" | node 1 of 3 is ready               | node 1 of 3 is ready
            COUNTER_JAVA_OPTS | -Da="my abc ok"    | Could not find main class abc      | Could not find main class ***
            """)
    void masksWhatAJvmQuotesAndNoInnerWord(String variable, String value, String line, String shown) {
        assertThat(new LogFilter(Map.of(variable, value)).mask(line)).isEqualTo(shown);
    }

    @Test
    void isNotNeededForTuningFlags() {
        assertThat(new LogFilter(Map.of("JAVA_TOOL_OPTIONS", "-Xint", "MAVEN_OPTS", "-Da=b")).isNeeded()).isFalse();
        assertThat(FILTER.isNeeded()).isTrue();
    }
}
