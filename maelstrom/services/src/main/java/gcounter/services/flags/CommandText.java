package gcounter.services.flags;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats a command line with the quotes that a shell needs. Stateless. */
public final class CommandText {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    private CommandText() {
    }

    public static String of(List<String> arguments) {
        return "maelstrom/maelstrom " + arguments.stream().map(CommandText::quoted).collect(Collectors.joining(" "));
    }

    public static String quoted(String argument) {
        return PLAIN.matcher(argument).matches() ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
