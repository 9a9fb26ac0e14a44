package gcounter.maelstrom.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.maelstrom.sweep.Point;
import gcounter.services.flags.OptionRules;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SweepCommandTest {
    private static final String JDK = System.getProperty("java.home");

    /** The tests of a sweep's first round. */
    private static List<Point> points(String... flags) {
        return command(Path.of(""), flags).grid(true).points();
    }

    private static SweepCommand command(Path directory, String... flags) {
        List<String> args = new ArrayList<>(List.of("sweep", "--bin", JDK + "/bin/java", "--rate", "1"));
        args.addAll(List.of(flags));
        CommandLine.ParseResult parsed = Main.commandLine(directory).parseArgs(args.toArray(String[]::new));
        return (SweepCommand) parsed.subcommand().commandSpec().userObject();
    }

    @Test
    void revisionsComeBeforeTheProgramAsItIsAndOtherJvmsAfterIt() {
        List<Point> points = points("--java-opts", "c1=-XX:TieredStopAtLevel=1 -Xmx1g", "--jdk", "other=" + JDK,
                "--rev", "before=HEAD~1");
        assertThat(points).extracting(Point::label).containsExactly("before", "now", "other", "c1");
        assertThat(points.get(0).series().variant().revision()).isEqualTo("HEAD~1");
        assertThat(points.get(1).arguments(List.of())).noneMatch(flag -> flag.startsWith("--j"));
        assertThat(points.get(2).arguments(List.of())).contains("--jdk=" + JDK);
        assertThat(points.get(3).arguments(List.of())).contains("--java-opts=-XX:TieredStopAtLevel=1 -Xmx1g");
    }

    @Test
    void aRevisionNamedNowReplacesTheWorkingTree() {
        assertThat(points("--rev", "now=BISECT_HEAD", "--rev", "good=v1", "--java-opts", "int=-Xint"))
                .extracting(point -> point.label() + " " + point.series().variant().revision())
                .containsExactly("good v1", "now BISECT_HEAD", "int BISECT_HEAD");
    }

    @Test
    void aValueWithoutANameIsItsOwnName() {
        assertThat(points("--java-opts=-XX:TieredStopAtLevel=1", "--rev", "HEAD~1")).extracting(Point::label)
                .containsExactly("HEAD~1", "now", "-XX:TieredStopAtLevel=1");
        assertThat(points()).extracting(Point::label).containsExactly("java");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--jdk=none=/no/such/jdk | --jdk is '/no/such/jdk', and there is no JDK",
        "--java-opts=empty= | --java-opts is empty",
        "--java-opts=now=-Xint | Two variants have the same name",
    })
    void rejectsWhatIsNoVariant(String flag, String sentence) {
        assertThatThrownBy(() -> points(flag)).isInstanceOf(OptionRules.InvalidOptionException.class)
                .hasMessageContaining(sentence);
    }

    @ParameterizedTest
    @CsvSource({"1, 0.5", "4, 2", "5, 4"})
    void theDefaultWarmUpLeavesTimeForLatencies(String timeLimit, String warmUp) {
        assertThat(command(Path.of(""), "--time-limit", timeLimit).grid(true).flags())
                .containsSequence("--warm-up", warmUp);
    }
}
