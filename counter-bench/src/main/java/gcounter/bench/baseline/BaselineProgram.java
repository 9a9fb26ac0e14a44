package gcounter.bench.baseline;

import gcounter.node.SystemClock;
import gcounter.node.handler.Stdin;
import gcounter.node.rehearsal.Rehearsal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;

/** Runs a baseline on stdin and stdout, after the node's rehearsal. It ignores the options that only the node has. */
final class BaselineProgram {
    private static final int EXIT_BAD_ARGUMENTS = 2;
    private static final String REHEARSAL = "--rehearsal";

    private BaselineProgram() {}

    static void run(String name, String[] args, Rehearsal.Node node) throws IOException {
        if (VersionFlag.answer(name, args, System.out)) {
            return;
        }
        int rehearsalMillis = rehearsalMillis(name, args);
        Stdin stdin = new Stdin(new FileInputStream(FileDescriptor.in));
        Rehearsal.run(stdin, rehearsalMillis, node);
        node.serve(stdin, new FileOutputStream(FileDescriptor.out), new SystemClock());
    }

    /** Reads the option without picocli, because loading that would double the time to start. */
    private static int rehearsalMillis(String name, String[] args) {
        for (int i = 0; i < args.length && !args[i].equals("--"); i++) {
            if (args[i].equals(REHEARSAL)) {
                return millis(name, i + 1 < args.length ? args[i + 1] : "");
            }
            if (args[i].startsWith(REHEARSAL + "=")) {
                return millis(name, args[i].substring(REHEARSAL.length() + 1));
            }
        }
        return Rehearsal.MILLIS;
    }

    private static int millis(String name, String value) {
        int millis = 0;
        try {
            millis = Integer.parseInt(value);
        } catch (NumberFormatException e) {
            reject(name, REHEARSAL + " must be a whole number of milliseconds, not '" + value + "'");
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
