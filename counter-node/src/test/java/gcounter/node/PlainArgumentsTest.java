package gcounter.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Compares the quick reader of options with picocli. */
class PlainArgumentsTest {
    private static final List<String> VALUES = List.of("0", "7", "007", "+7", "-7", "0.25", ".5", "1e2", "0x10", "1,5",
            "2147483648", "Infinity", "", " 7", "7=7", "\"7\"", "--", "--help", "durable", "local", "LOCAL", "view",
            "fresh", "combining", "thread", "park", "yield", "spin");

    private static Stream<String> names() {
        return new CommandLine(new NodeOptions()).getCommandSpec().options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp()).map(OptionSpec::longestName);
    }

    @ParameterizedTest
    @MethodSource("names")
    void readsEachOptionAsPicocliDoes(String name) {
        assertThat(VALUES).anyMatch(value -> PlainArguments.read(name, value) != null);
        for (String value : VALUES) {
            assertBothAgree(name, value);
            assertBothAgree(name + "=" + value);
            assertBothAgree("--slots=3", name, value, "--ack", "local");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-V", "--slots 2 -h", "@file", "--slots @file", "--slots 2 --", "--slots", "2"})
    void leavesOtherSpellingsToPicocli(String line) {
        assertThat(PlainArguments.read(line.split(" "))).isNull();
    }

    private static void assertBothAgree(String... args) {
        assertThat(PlainArguments.read(args)).as("%s", List.of(args))
                .usingRecursiveComparison().isEqualTo(byPicocli(args));
    }

    /** Returns null for a mistake, and for a request for help. */
    private static NodeOptions byPicocli(String... args) {
        NodeOptions options = new NodeOptions();
        try {
            return new CommandLine(options).parseArgs(args).isUsageHelpRequested() ? null : options;
        } catch (CommandLine.ParameterException e) {
            return null;
        }
    }
}
