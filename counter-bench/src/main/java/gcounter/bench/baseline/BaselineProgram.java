package gcounter.bench.baseline;

import gcounter.node.SystemClock;
import gcounter.node.handler.Stdin;
import gcounter.node.rehearsal.Rehearsal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Runs a baseline on stdin and stdout, after the node's rehearsal. It ignores the options that only the node has. */
final class BaselineProgram {
    private static final int EXIT_BAD_ARGUMENTS = 2;
    private static final String REHEARSAL = "--rehearsal";
    private static final String PLAIN = REHEARSAL + "[= ](\\d{1,9})( |$)";

    private BaselineProgram() {}

    static void run(String name, String[] args, Rehearsal.Node node) throws IOException {
        if (VersionFlag.answer(name, args, System.out)) {
            return;
        }
        int rehearsalMillis = rehearsalMillis(name, List.of(args));
        Stdin stdin = new Stdin(new FileInputStream(FileDescriptor.in));
        Rehearsal.run(stdin, rehearsalMillis, node);
        node.serve(stdin, new FileOutputStream(FileDescriptor.out), new SystemClock());
    }

    /** Reads the plain spellings without picocli, as the node does. */
    private static int rehearsalMillis(String name, List<String> args) {
        List<String> mentions = args.stream().filter(arg -> arg.startsWith(REHEARSAL)).toList();
        if (mentions.isEmpty()) {
            return Rehearsal.MILLIS;
        }
        Matcher plain = Pattern.compile(PLAIN).matcher(String.join(" ", args));
        if (mentions.size() == 1 && !args.contains("--") && plain.find()) {
            return Integer.parseInt(plain.group(1));
        }
        return new Arguments().rehearsalMillis(name, args.toArray(String[]::new));
    }

    /** Loaded only if it is needed, because loading picocli would double the time to start. */
    private static final class Arguments {
        @Option(names = REHEARSAL)
        private int millis = Rehearsal.MILLIS;

        int rehearsalMillis(String name, String[] args) {
            try {
                new CommandLine(this).setUnmatchedArgumentsAllowed(true).parseArgs(args);
            } catch (CommandLine.ParameterException e) {
                reject(name, e.getMessage());
            }
            if (millis < 0) {
                reject(name, REHEARSAL + " must be 0 or more, not " + millis);
            }
            return millis;
        }

        private static void reject(String name, String reason) {
            System.err.println(name + ": " + reason);
            Runtime.getRuntime().halt(EXIT_BAD_ARGUMENTS);
        }
    }
}
