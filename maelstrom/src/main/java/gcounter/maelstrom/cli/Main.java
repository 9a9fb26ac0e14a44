package gcounter.maelstrom.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST;

import gcounter.maelstrom.run.TestException;
import gcounter.node.ProgramVersion;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The workbench's entry point: parses the command line, runs the command, and exits with its status. Main thread. */
@Command(name = "maelstrom", mixinStandardHelpOptions = true, versionProvider = Main.Version.class,
        synopsisSubcommandLabel = "COMMAND", commandListHeading = "%nCommands (each has a --help of its own):%n",
        description = "A reimplementation of Jepsen's Maelstrom for the g-counter workload. It runs a cluster of "
                + "node processes on a simulated network, sends them adds and reads, injects faults, and checks the "
                + "counter.",
        footer = {"", "For example:",
            "  maelstrom test -w g-counter --bin maelstrom/counter --node-count 3 \\",
            "      --rate 100 --time-limit 20 --nemesis partition", "",
            "Results and a report are written to store/g-counter/TIME/.", "store/latest links to them."})
public final class Main implements Runnable {
    @Spec
    private CommandSpec spec;

    private Main() {
    }

    public static void main(String[] args) {
        int status = commandLine(Path.of("")).execute(args);
        // After a signal the JVM exits by itself. A second exit could replace the signal's status, such as 143.
        if (!isShuttingDown()) {
            System.exit(status);
        }
    }

    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    /** @param directory the parent of {@code store/} */
    public static CommandLine commandLine(Path directory) {
        CommandLine commandLine = new CommandLine(new Main());
        CommandLine test = inSections(new TestCommand(directory), TestFlags.SECTIONS);
        test.getHelpSectionMap().put(SECTION_KEY_FOOTER, TestHelp::render);
        commandLine.addSubcommand(test);
        commandLine.addSubcommand(ServiceLoader.load(SweepProvider.class).findFirst()
                .map(provider -> provider.command(directory)).orElseGet(SweepPlaceholder::new));
        commandLine.addSubcommand(new CompareTestsCommand(directory));
        commandLine.addSubcommand(new LamportCommand());
        commandLine.addSubcommand(new WebCommand(directory));
        commandLine.addSubcommand(new LoadCommand(directory));
        return prepared(commandLine);
    }

    /** Checks the command line of a test or a sweep, and returns the error message; empty if it is valid. */
    public static String complaint(Path directory, List<String> arguments) {
        try {
            Object command = commandLine(directory).parseArgs(arguments.toArray(String[]::new)).subcommand()
                    .commandSpec().userObject();
            if (command instanceof TestCommand test) {
                test.options();
            } else {
                ((SweepProvider.Checkable) command).check();
            }
            return "";
        } catch (ParameterException | OptionRules.InvalidOptionException e) {
            return e.getMessage();
        }
    }

    /** Configures the parser, and makes it report errors in plain words. */
    static CommandLine prepared(CommandLine commandLine) {
        commandLine.setParameterExceptionHandler(Main::reject);
        commandLine.setExecutionExceptionHandler(Main::reportFailure);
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
    static CommandLine inSections(Object command, List<OptionSections.Section> sections) {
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
            } catch (NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' is not " + what);
            }
        };
        commandLine.registerConverter(primitive, converter);
        commandLine.registerConverter(type, converter);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "A command is missing: there are "
                + String.join(", ", spec.subcommands().keySet()) + ".");
    }

    private static int reject(ParameterException e, String... args) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        String message = e.getMessage();
        err.println(message.endsWith(".") || message.endsWith("?") ? message : message + ".");
        UnmatchedArgumentException.printSuggestions(e, err);
        err.println("Try: " + command.getCommandSpec().qualifiedName() + " --help");
        return ExitStatus.BAD_ARGUMENTS;
    }

    /**
     * Reports the exception that ended a command. An invalid flag is reported like a syntax error, and an expected
     * failure by its message. Anything else is a bug, so its stack trace is printed.
     */
    private static int reportFailure(Exception e, CommandLine command, ParseResult parsed) {
        if (e instanceof OptionRules.InvalidOptionException) {
            return reject(new ParameterException(command, e.getMessage()));
        } else if (e instanceof InterruptedException) {
            return ExitStatus.INTERRUPTED;
        } else if (e instanceof TestException) {
            command.getErr().println(e.getMessage());
            return ExitStatus.COULD_NOT_RUN;
        }
        command.getErr().println("The workbench itself failed. This is a bug in it, not in your node:");
        e.printStackTrace(command.getErr());
        return ExitStatus.COULD_NOT_RUN;
    }

    /** Prints the program's name and version for {@code --version}. */
    static final class Version implements IVersionProvider {
        @Spec
        private CommandSpec command;

        @Override
        public String[] getVersion() {
            return new String[] {command.root().name() + " " + ProgramVersion.number()};
        }
    }
}
