package gcounter.bench.cli;

import gcounter.bench.tool.runner.Alternation;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The flag {@code --alternate} of the commands that run benchmarks, and its negation. Main thread. */
final class AlternationFlag {
    /** Null if neither form is given. */
    @Option(names = "--alternate", negatable = true,
            description = "Whether the forks of a round alternate with each iteration, which narrows the intervals on a"
                + " noisy machine. Up to " + Alternation.MAX_FORKS + " forks are then alive at once. After kill -9,"
                + " their child processes stay. Default: only in our benchmarks inside one JVM, and not with -jvm,"
                + " -jvmArgs and the like, or a -prof other than gc, because live forks might want the same port or"
                + " file.")
    private Boolean isWanted;

    Alternation alternation() {
        if (isWanted == null) {
            return Alternation.OURS;
        }
        return isWanted ? Alternation.ALL : Alternation.NONE;
    }

    /** Returns a command's arguments with this flag as it was given, so that a resumed run has it too. */
    List<String> addTo(List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        if (isWanted != null) {
            all.add(isWanted ? "--alternate" : "--no-alternate");
        }
        return all;
    }
}
