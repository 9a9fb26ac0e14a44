package gcounter.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Compares a program with the releases' {@code flags.txt}. Each line there is a whole command line, in which a value
 * follows its flag after "=", as in {@code counter --ack=local}. Each program has a subclass.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class FlagsContract {
    /** Returns a new parser, set up as in the program. */
    protected abstract CommandLine program();

    /** Throws if the program rejects the arguments. Runs nothing. */
    protected void parse(String... arguments) {
        program().parseArgs(arguments);
    }

    private List<String> lines() throws IOException {
        String start = program().getCommandName() + " ";
        List<String> all = Files.readAllLines(Release.offered("flags.txt"));
        return all.stream().filter(line -> line.startsWith(start)).toList();
    }

    @ParameterizedTest
    @MethodSource("lines")
    protected void acceptsEachLineInBothSpellings(String line) {
        String withSpaces = line.replaceAll("( -[\\w-]+)=", "$1 ");
        for (String spelling : List.of(line, withSpaces)) {
            String[] arguments = arguments(spelling).toArray(String[]::new);
            assertThatCode(() -> parse(arguments)).as(spelling).doesNotThrowAnyException();
        }
    }

    /** Parsing alone would miss a flag that {@code bench run} has lost, because it leaves unknown flags to JMH. */
    @Test
    protected void hasExactlyTheListedFlags() throws IOException {
        CommandSpec program = program().getCommandSpec();
        Set<String> listed = new TreeSet<>();
        for (String line : lines()) {
            listed.addAll(listedFlags(program, arguments(line)));
        }
        Set<String> live = liveFlags(program);

        assertThat(listed).filteredOn(flag -> !live.contains(flag)).as("flags that have to keep working").isEmpty();
        assertThat(live).filteredOn(flag -> !listed.contains(flag)).as("flags to add to flags.txt").isEmpty();
    }

    private static List<String> arguments(String line) {
        return Stream.of(line.split(" ")).skip(1).toList();
    }

    /** Returns the flags of a line, each after the name of its command: {@code bench run --out}. */
    private static List<String> listedFlags(CommandSpec program, List<String> arguments) {
        String first = arguments.get(0);
        String command = first.startsWith("-") ? program.name() : program.name() + " " + first;
        return arguments.stream()
                .takeWhile(word -> !word.equals("--"))
                .filter(word -> word.startsWith("-"))
                .map(word -> command + " " + word.replaceFirst("=.*", ""))
                .toList();
    }

    /** Returns the flags of a command and of its subcommands, in the same form. */
    private static Set<String> liveFlags(CommandSpec command) {
        Set<String> flags = new TreeSet<>();
        Stream.concat(command.optionsMap().keySet().stream(), command.negatedOptionsMap().keySet().stream())
                .forEach(name -> flags.add(command.qualifiedName() + " " + name));
        command.subcommands().values().forEach(subcommand -> flags.addAll(liveFlags(subcommand.getCommandSpec())));
        return flags;
    }
}
