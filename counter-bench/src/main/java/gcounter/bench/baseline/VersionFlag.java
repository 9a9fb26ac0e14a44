package gcounter.bench.baseline;

import gcounter.node.ProgramVersion;
import java.io.PrintStream;
import java.util.List;

/** Answers {@code --version} for the baselines. */
final class VersionFlag {
    private VersionFlag() {}

    /** Prints the program's name and version if that is asked for; answers whether it was. */
    static boolean answer(String program, String[] args, PrintStream out) {
        boolean asked = List.of(args).contains("--version");
        if (asked) {
            out.println(program + " " + ProgramVersion.number());
        }
        return asked;
    }
}
