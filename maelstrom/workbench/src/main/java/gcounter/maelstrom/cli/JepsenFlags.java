package gcounter.maelstrom.cli;

import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.services.flags.OptionRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The flag {@code --maelstrom} of a sweep, and the other flags that it rules out. Main thread. */
final class JepsenFlags {
    /** The seconds that Maelstrom always waits before the final reads. */
    static final String RECOVERY_TIME = "10";

    private static final List<String> REFUSED_OF_SWEEP = List.of("--find-knee", "--profile", "--recovery-time");
    /** The flags of a test that reach Maelstrom, or that have no effect in any sweep. One name stands for all. */
    private static final Set<String> ALLOWED_OF_TEST = Set.of("--bin", "--workload", "--node-count", "--nodes",
            "--node", "--nodes-file", "--rate", "--concurrency", "--time-limit", "--latency", "--latency-dist",
            "--nemesis", "--nemesis-interval", "--availability", "--log-stderr", "--log-net-send", "--log-net-recv",
            TestFlags.IGNORED, TestFlags.IGNORED_SWITCH);

    @Option(names = "--maelstrom", paramLabel = "PATH",
            description = "Run each test under Jepsen's Maelstrom, whose launcher this is. It does not measure CPU "
                + "time. Default: this workbench runs the tests")
    private Path launcher;

    boolean isGiven() {
        return launcher != null;
    }

    /** Returns the canonical path of Maelstrom's launcher, or null if the flag is not given. */
    Path launcher() {
        return isGiven() ? OptionRules.program("--maelstrom", launcher) : null;
    }

    /**
     * @param sweep the command line of the sweep
     * @param test  that of a test with the flags of {@code --with}
     * @throws OptionRules.InvalidOptionException if either asks for something that Maelstrom can't do
     */
    static void check(ParseResult sweep, ParseResult test) {
        REFUSED_OF_SWEEP.forEach(flag -> require(!sweep.hasMatchedOption(flag), flag));
        for (OptionSpec option : test.matchedOptions()) {
            require(Stream.of(option.names()).anyMatch(ALLOWED_OF_TEST::contains), option.longestName());
        }
        for (FaultKind fault : test.matchedOptionValue("--nemesis", List.<FaultKind>of())) {
            require(fault == FaultKind.PARTITION, "--nemesis " + fault);
        }
    }

    private static void require(boolean isAllowed, String flag) {
        OptionRules.require(isAllowed, flag + " does not work under Jepsen's Maelstrom: leave it out, or leave out "
                + "--maelstrom");
    }
}
