package gcounter.maelstrom.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import gcounter.maelstrom.cli.Counterd;
import gcounter.maelstrom.cli.Main;
import gcounter.testkit.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Each flag of the released commands is still taken, with a value of its kind. {@code ReleasedSweepTest} parses
 * the lines of {@code sweep}.
 */
class FlagsTest {
    /** A line of a help text that begins with flags: these, and then a description after two spaces. */
    private static final Pattern FLAGS = Pattern.compile("(?m)^ {0,8}(-.*?)(?: {2}|$)");
    private static final Pattern FLAG = Pattern.compile("(?<![\\w-])--?[a-z][a-z0-9-]*");
    private static final Set<String> EVERYWHERE = Set.of("-h", "--help", "--version");

    /** Without these a command refuses whatever else is given. */
    private static final Map<String, List<String>> REQUIRED = Map.of("test", List.of("--bin", "node"),
            "load", List.of("--connect", "n0=127.0.0.1:7000"));

    private static Set<String> lines() throws IOException {
        Set<String> lines = new TreeSet<>();
        for (Release release : Release.values()) {
            lines.addAll(release.lines("flags.txt"));
        }
        lines.removeIf(line -> line.startsWith("sweep "));
        return lines;
    }

    private static void parse(List<String> words) {
        List<String> line = new ArrayList<>(words);
        line.addAll(1, REQUIRED.getOrDefault(words.get(0), List.of()));
        if (words.get(0).equals("counterd")) {
            new CommandLine(new Counterd()).setSeparator("=")
                    .parseArgs(line.subList(1, line.size()).toArray(String[]::new));
        } else {
            Main.commandLine(Path.of("")).parseArgs(line.toArray(String[]::new));
        }
    }

    @ParameterizedTest
    @MethodSource("lines")
    void takesEachLine(String line) {
        List<String> words = List.of(line.split(" "));
        assertThatCode(() -> parse(words)).doesNotThrowAnyException();
        if (words.size() == 3 && words.get(1).startsWith("--") && words.get(1).length() > 2) {
            assertThatCode(() -> parse(List.of(words.get(0), words.get(1) + "=" + words.get(2))))
                    .doesNotThrowAnyException();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "sweep", "compare", "lamport", "serve", "load", "counterd"})
    void triesEachFlagOfTheHelp(String command) throws IOException {
        for (Release release : Release.values()) {
            assertEachFlagIsTried(release, command);
        }
    }

    private static void assertEachFlagIsTried(Release release, String command) throws IOException {
        String help = String.join("\n", release.lines("help/"
                + (command.equals("counterd") ? "" : "maelstrom-") + command + ".txt")).replace("--[no-]", "--no-");
        Set<String> named = FLAGS.matcher(help).results().flatMap(line -> FLAG.matcher(line.group(1)).results())
                .map(flag -> flag.group()).collect(Collectors.toCollection(TreeSet::new));
        named.removeAll(EVERYWHERE);
        assertThat(named).isNotEmpty();
        assertThat(release.lines("flags.txt").stream().filter(line -> line.startsWith(command + " "))
                .flatMap(line -> Stream.of(line.split(" ")))).containsAll(named);
    }
}
