package gcounter.maelstrom.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;

import gcounter.maelstrom.run.TestException;
import gcounter.maelstrom.run.TestOptions;
import gcounter.services.flags.CommandLines;
import gcounter.services.flags.OptionRules;
import gcounter.services.shell.Launcher;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The workbench's entry point: parses the command line, runs the command, and exits with its status. Main thread. */
@Command(name = "maelstrom", mixinStandardHelpOptions = true, versionProvider = CommandLines.Version.class,
        synopsisSubcommandLabel = "COMMAND", commandListHeading = "%nCommands (each has a --help of its own):%n",
        description = "A reimplementation of Jepsen's Maelstrom for the g-counter workload. It runs a cluster of "
                + "node processes on a simulated network, sends them adds and reads, injects faults, and checks the "
                + "counter.",
        footer = {"", "For example:",
            "  maelstrom test -w g-counter --bin maelstrom/counter --node-count 3 \\",
            "      --rate 100 --time-limit 20 --nemesis partition --nemesis-interval 2", "",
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
        } catch (IllegalStateException _) {
            return true;
        }
    }

    /** @param directory the parent of {@code store/} */
    public static CommandLine commandLine(Path directory) {
        CommandLine commandLine = new CommandLine(new Main());
        CommandLine test = CommandLines.inSections(new TestCommand(directory), TestFlags.SECTIONS);
        test.getHelpSectionMap().put(SECTION_KEY_FOOTER, TestHelp::render);
        commandLine.addSubcommand(test);
        commandLine.addSubcommand(new SweepCommand(directory));
        commandLine.addSubcommand(new CompareTestsCommand(directory));
        commandLine.addSubcommand(new LamportCommand());
        commandLine.addSubcommand(new WebCommand(directory));
        commandLine.addSubcommand(new LoadCommand(directory));
        return CommandLines.prepared(commandLine, Launcher.WORKBENCH, Main::reportFailure);
    }

    /** Checks the command line of a test or a sweep, and returns the error message; empty if it is valid. */
    public static String complaint(Path directory, List<String> arguments) {
        try {
            Object command = parse(directory, arguments).commandSpec().userObject();
            if (command instanceof TestCommand test) {
                test.options();
            } else {
                ((SweepCommand) command).check();
            }
            return "";
        } catch (ParameterException | OptionRules.InvalidOptionException e) {
            return e.getMessage();
        }
    }

    /** Parses the command line of a test that has no {@link #complaint}. */
    static TestOptions testOptions(Path directory, List<String> arguments) {
        return ((TestCommand) parse(directory, arguments).commandSpec().userObject()).options();
    }

    /** Parses a command line, and returns the part of its command. */
    static ParseResult parse(Path directory, List<String> arguments) {
        return commandLine(directory).parseArgs(arguments.toArray(String[]::new)).subcommand();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "A command is missing: there are "
                + String.join(", ", spec.subcommands().keySet()) + ".");
    }

    /** Reports an expected failure by its message. Anything else is a bug, so its stack trace is printed. */
    private static void reportFailure(Exception e, PrintWriter err) {
        if (e instanceof TestException) {
            err.println(e.getMessage());
        } else {
            err.println("The workbench itself failed. This is a bug in it, not in your node:");
            e.printStackTrace(err);
        }
    }
}
