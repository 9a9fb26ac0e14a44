package gcounter.bench.baseline;

import gcounter.node.CounterNode;
import gcounter.node.ProgramVersion;
import gcounter.node.SystemClock;
import gcounter.node.handler.Stdin;
import gcounter.node.intake.HandOver;
import gcounter.node.rehearsal.Rehearsal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/**
 * Runs a baseline on stdin and stdout, after the node's rehearsal, or answers {@code --version} or {@code --help}.
 *
 * @param summary what the baseline does, as the rest of a sentence that starts with its name
 * @param out     takes the version and the help
 */
record BaselineProgram(String name, String summary, PrintStream out) {
    private static final int EXIT_BAD_ARGUMENTS = 2;

    /** Runs a baseline that has none of the node's options but {@code --rehearsal}. */
    void run(List<String> args, Rehearsal.Node node) throws IOException {
        if (args.contains("--version")) {
            printVersion();
        } else if (asksForHelp(args)) {
            printHelp();
        } else {
            serve(options(args), node);
        }
    }

    /** Runs the node with another hand-over. It has all of the node's options, so the node's help follows its own. */
    void run(String[] args, HandOver intake, HandOver.Writer lane, HandOver spare, HandOver.Writer spareLane) {
        if (List.of(args).contains("--version")) {
            printVersion();
            return;
        }
        if (asksForHelp(List.of(args))) {
            out.println(name + " " + summary + "\nIt has the options of counter:\n");
        }
        CounterNode.run(args, intake, lane, spare, spareLane);
    }

    /** Ends the process if an option is invalid. */
    private BaselineOptions options(List<String> args) {
        try {
            return BaselineOptions.read(args);
        } catch (IllegalArgumentException e) {
            System.err.println(name + ": " + e.getMessage());
            Runtime.getRuntime().halt(EXIT_BAD_ARGUMENTS);
            throw e;
        }
    }

    private void serve(BaselineOptions options, Rehearsal.Node node) throws IOException {
        if (!options.ignored().isEmpty()) {
            // The workbench looks for these words in a node's log.
            System.err.println(name + ": ignores the options " + String.join(" ", options.ignored()));
        }
        Stdin stdin = new Stdin(new FileInputStream(FileDescriptor.in));
        Rehearsal.run(stdin, options.rehearsalMillis(), node, System.err);
        node.serve(stdin, new FileOutputStream(FileDescriptor.out), new SystemClock());
    }

    private void printHelp() {
        out.printf(Locale.ROOT, """
                Usage: %1$s [--help] [--version] [--rehearsal=MILLIS]
                %1$s %2$s

                      --rehearsal=MILLIS   The longest time for which it rehearses before it
                                             answers init; 0 for none. Default: %3$d
                  -h, --help               Show this help message and exit.
                      --version            Print version information and exit.

                It ignores all other options, and names them on stderr.
                """, name, summary, Rehearsal.MILLIS);
    }

    private void printVersion() {
        out.println(name + " " + ProgramVersion.number());
    }

    private static boolean asksForHelp(List<String> args) {
        return args.contains("--help") || args.contains("-h");
    }
}
