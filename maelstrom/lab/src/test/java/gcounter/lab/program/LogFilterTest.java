package gcounter.lab.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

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
                    .isEqualTo("Picked up JAVA_TOOL_OPTIONS: -Xint -Da=***\n  -Db=*** *** ***\nready\n"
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

    @Test
    void isNotNeededForTuningFlags() {
        assertThat(new LogFilter(Map.of("JAVA_TOOL_OPTIONS", "-Xint", "MAVEN_OPTS", "-Da=b")).isNeeded()).isFalse();
        assertThat(FILTER.isNeeded()).isTrue();
    }
}
