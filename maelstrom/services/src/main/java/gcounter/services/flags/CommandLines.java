package gcounter.services.flags;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import gcounter.node.ProgramVersion;
import gcounter.services.shell.Launcher;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The parser settings and error reports that the workbench and the daemon share. Main thread. */
public final class CommandLines {
    private CommandLines() {
    }

    /**
     * Configures the parser, and makes it report errors in plain words.
     *
     * @param reporter prints an exception that is neither an invalid flag nor an interrupt
     */
    public static CommandLine prepared(CommandLine commandLine, Launcher launcher,
            BiConsumer<Exception, PrintWriter> reporter) {
        commandLine.setParameterExceptionHandler((e, args) -> reject(e, launcher));
        commandLine.setExecutionExceptionHandler((e, command, parsed) -> fail(e, command, launcher, reporter));
        commandLine.getCommandSpec().preprocessor(new ByteOrderMarks());
        commandLine.setUsageHelpAutoWidth(true);
        // Maelstrom takes --rate=5 as well as --rate 5; the help shows the latter.
        commandLine.setSeparator("=");
        commandLine.setHelpFactory((command, colors) -> {
            command.parser().separator(" ");
            return new CommandLine.Help(command, colors);
        });
        commandLine.setOverwrittenOptionsAllowed(true);
        number(commandLine, Double::valueOf, "a number", double.class, Double.class);
        number(commandLine, Integer::valueOf, "a whole number", int.class, Integer.class);
        number(commandLine, Long::valueOf, "a whole number", long.class, Long.class);
        return commandLine;
    }

    /** A command whose help lists the options in sections. */
    public static CommandLine inSections(Object command, List<OptionSections.Section> sections) {
        CommandLine commandLine = new CommandLine(command);
        commandLine.getHelpSectionMap().put(SECTION_KEY_OPTION_LIST, new OptionSections(sections));
        return commandLine;
    }

    /** Registers a converter that rejects a malformed number in plain words. */
    private static <T> void number(CommandLine commandLine, Function<String, T> parse, String what, Class<T> primitive,
                                   Class<T> type) {
        ITypeConverter<T> converter = text -> {
            try {
                return parse.apply(text);
            } catch (NumberFormatException _) {
                throw new TypeConversionException("'" + text + "' is not " + what);
            }
        };
        commandLine.registerConverter(primitive, converter);
        commandLine.registerConverter(type, converter);
    }

    private static int reject(ParameterException e, Launcher launcher) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        String message = e.getMessage();
        err.println(message.endsWith(".") || message.endsWith("?") ? message : message + ".");
        UnmatchedArgumentException.printSuggestions(e, err);
        List<String> help = command.getParent() == null ? List.of("--help")
                : List.of(command.getCommandName(), "--help");
        err.println("Try: " + launcher.command(help));
        return ExitStatus.BAD_ARGUMENTS;
    }

    /** Returns the exit status of a command that has thrown. An invalid flag is reported like a syntax error. */
    private static int fail(Exception e, CommandLine command, Launcher launcher,
            BiConsumer<Exception, PrintWriter> reporter) {
        if (e instanceof OptionRules.InvalidOptionException) {
            return reject(new ParameterException(command, e.getMessage()), launcher);
        }
        if (e instanceof InterruptedException) {
            return ExitStatus.INTERRUPTED;
        }
        reporter.accept(e, command.getErr());
        return ExitStatus.COULD_NOT_RUN;
    }

    /** Prints the program's name and version for {@code --version}. */
    public static final class Version implements IVersionProvider {
        @Spec
        private CommandSpec command;

        @Override
        public String[] getVersion() {
            return new String[] {command.root().name() + " " + ProgramVersion.number()};
        }
    }
}
