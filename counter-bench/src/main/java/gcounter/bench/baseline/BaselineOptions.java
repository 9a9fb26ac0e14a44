package gcounter.bench.baseline;

import gcounter.node.rehearsal.Rehearsal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The command line of a baseline that lacks the node's flusher. It accepts any option, so that a sweep can pass the
 * same ones to all its nodes.
 *
 * <p>It has two parsers, as the node has, so that both start equally fast. {@link #read} knows {@code --rehearsal 0}
 * and {@code --rehearsal=0}. It leaves mistakes, repetitions, {@code @files} and {@code --} to picocli.
 *
 * @param ignored the arguments besides {@code --rehearsal}
 */
record BaselineOptions(int rehearsalMillis, List<String> ignored) {
    private static final int EXIT_BAD_ARGUMENTS = 2;
    private static final String REHEARSAL = "--rehearsal";

    /** Reads the plain spellings without picocli, as the node does. Ends the process if a value is invalid. */
    static BaselineOptions read(String program, List<String> args) {
        int millis = Rehearsal.MILLIS;
        List<String> rest = new ArrayList<>(args);
        for (int i = 0; i < args.size(); i++) {
            int end = Math.min(args.size(), args.get(i).equals(REHEARSAL) ? i + 2 : i + 1);
            String option = String.join("=", args.subList(i, end));
            if (option.startsWith(REHEARSAL) && option.matches(REHEARSAL + "=\\d{1,9}")) {
                millis = Integer.parseInt(option.substring(REHEARSAL.length() + 1));
                rest.subList(i, end).clear();
                break;
            }
        }
        for (String arg : rest) {
            if (arg.startsWith(REHEARSAL) || arg.startsWith("@") || arg.equals("--")) {
                return new Parser().parse(program, args);
            }
        }
        return new BaselineOptions(millis, rest);
    }

    /** Loaded only if it is needed, because loading picocli would double the time to start. */
    private static final class Parser {
        @Option(names = REHEARSAL)
        private int millis = Rehearsal.MILLIS;

        BaselineOptions parse(String program, List<String> args) {
            CommandLine commandLine = new CommandLine(this).setUnmatchedArgumentsAllowed(true);
            try {
                commandLine.parseArgs(args.toArray(String[]::new));
            } catch (CommandLine.PicocliException e) {
                reject(program, e.getMessage());
            }
            if (millis < 0) {
                reject(program, REHEARSAL + " must be 0 or more, not " + millis);
            }
            return new BaselineOptions(millis, commandLine.getUnmatchedArguments());
        }

        private static void reject(String program, String reason) {
            System.err.println(program + ": " + reason);
            Runtime.getRuntime().halt(EXIT_BAD_ARGUMENTS);
        }
    }
}
