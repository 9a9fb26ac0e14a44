package gcounter.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class NodeOptionsTest {
    @ParameterizedTest
    @CsvSource({"0, --slots must be 1 or more", "1,", "64,", "65, --slots must be 64 or less"})
    void acceptsFrom1To64Slots(String slots, String error) {
        NodeOptions options = new NodeOptions();
        new CommandLine(options).parseArgs("--slots", slots);
        assertThat(options.error()).isEqualTo(error == null ? null : error + ", not " + slots);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0.25, 250000", "1000, 1000000000"})
    void takesTheCommitIntervalInMilliseconds(String millis, long nanos) {
        NodeOptions options = PlainArguments.read("--commit-interval", millis);
        assertThat(options.error()).isNull();
        assertThat(options.flusherSettings().commitNanos()).isEqualTo(nanos);
    }

    @ParameterizedTest
    @CsvSource({"-0.5", "1000.1", "NaN", "Infinity"})
    void rejectsACommitIntervalOutOfRange(String millis) {
        assertThat(PlainArguments.read("--commit-interval", millis).error())
                .isEqualTo("--commit-interval must be from 0 to 1000 milliseconds, not " + millis);
    }
}
