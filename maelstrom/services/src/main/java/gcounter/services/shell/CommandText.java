package gcounter.services.shell;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a command line with the quotes that a shell needs. Stateless. */
public final class CommandText {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private CommandText() {
    }

    static String of(String program, List<String> arguments) {
        Stream<String> words = Stream.concat(Stream.of(program), arguments.stream());
        return words.map(CommandText::quoted).collect(Collectors.joining(" "));
    }

    public static String quoted(String argument) {
        return PLAIN.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
