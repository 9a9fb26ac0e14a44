package gcounter.bench.baseline;

import gcounter.node.SystemClock;
import gcounter.node.handler.Stdin;
import gcounter.node.rehearsal.Rehearsal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Runs a baseline on stdin and stdout, after the node's rehearsal. It ignores the options that only the node has. */
final class BaselineProgram {
    private static final int EXIT_BAD_ARGUMENTS = 2;
    private static final String REHEARSAL = "--rehearsal";

    @Option(names = REHEARSAL)
    private int rehearsalMillis = Rehearsal.MILLIS;

    private BaselineProgram() {}

    static void run(String name, String[] args, Rehearsal.Node node) throws IOException {
        if (VersionFlag.answer(name, args, System.out)) {
            return;
        }
        BaselineProgram program = new BaselineProgram();
        if (Arrays.stream(args).anyMatch(arg -> arg.startsWith(REHEARSAL))) { // picocli would double the time to start
            program.parse(name, args);
        }
        Stdin stdin = new Stdin(new FileInputStream(FileDescriptor.in));
        Rehearsal.run(stdin, program.rehearsalMillis, node);
        node.serve(stdin, new FileOutputStream(FileDescriptor.out), new SystemClock());
    }

    private void parse(String name, String[] args) {
        try {
            new CommandLine(this).setUnmatchedArgumentsAllowed(true).parseArgs(args);
        } catch (CommandLine.ParameterException e) {
            reject(name, e.getMessage());
        }
        if (rehearsalMillis < 0) {
            reject(name, REHEARSAL + " must be 0 or more, not " + rehearsalMillis);
        }
    }

    private static void reject(String name, String reason) {
        System.err.println(name + ": " + reason);
        Runtime.getRuntime().halt(EXIT_BAD_ARGUMENTS);
    }
}
