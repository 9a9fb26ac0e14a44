package gcounter.maelstrom.cli;

import gcounter.lab.program.NodeBuild;
import gcounter.lab.program.Revision;
import gcounter.lab.program.Secrets;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.run.TestException;
import gcounter.maelstrom.run.TestOptions;
import gcounter.maelstrom.run.TestRun;
import gcounter.services.flags.ExitStatus;
import gcounter.services.flags.OptionRules;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code maelstrom test}: runs a test once or several times. Main thread. */
@Command(name = "test", mixinStandardHelpOptions = true, sortOptions = false, separator = " ",
        customSynopsis = "maelstrom test --bin PATH [OPTIONS] [-- ARGUMENTS]",
        description = {"Runs a cluster of nodes while clients add to and read its counter, and injects faults. "
            + "Then it heals the faults, waits for recovery, reads the counter through every client, and checks "
            + "the results.", ""})
final class TestCommand implements Callable<Integer> {
    /** A system property. The sweep has checked the jars at its start, and the user may go on editing. */
    static final String IN_A_SWEEP = "maelstrom.in-a-sweep";

    private static final double MOST_TESTS = 1e6;
    private static final long MIB = 1 << 20;

    @Spec
    private CommandSpec spec;

    @Mixin
    private final TestFlags flags = new TestFlags();

    @Option(names = "--test-count", paramLabel = "N", defaultValue = "1",
            description = "Run the test this many times, and stop at the first that is not valid. Default: "
                + "${DEFAULT-VALUE}")
    private int testCount;

    @Option(names = "--open",
            description = "Open a browser page that shows the test while it runs, and its report afterwards. Default: "
                + "off")
    private boolean open;

    private final Path directory;

    /** @param directory the parent of {@code store/} */
    TestCommand(Path directory) {
        this.directory = directory;
    }

    @Override
    public Integer call() throws TestException, InterruptedException {
        TestOptions options = options();
        if (!Boolean.getBoolean(IN_A_SWEEP)) {
            try {
                NodeBuild.update(options.nodes().bin(), options.nodes().arguments());
            } catch (Revision.BuildException e) {
                spec.commandLine().getErr().println(e.getMessage());
                return ExitStatus.COULD_NOT_RUN;
            }
        }
        List<String> typed = spec.commandLine().getParseResult().originalArgs();
        String without = Stream.of(TestFlags.IGNORED, TestFlags.IGNORED_SWITCH)
                .flatMap(flag -> Stream.of(spec.findOption(flag).names()))
                .filter(name -> typed.stream().anyMatch(argument -> argument.split("=", 2)[0].equals(name)))
                .collect(Collectors.joining(", "));
        if (!without.isEmpty()) {
            spec.commandLine().getErr().println("Without effect on a g-counter: " + without + ".");
        }
        List<String> stray = flags.strayWords(typed);
        if (!stray.isEmpty()) {
            spec.commandLine().getErr().println("Each node gets these words as arguments, because they belong to no "
                    + "flag: " + String.join(" ", stray) + ". Put them after -- to avoid this warning.");
        }
        Console console = new Console(spec.commandLine().getErr());
        options.memoryWarning(Runtime.getRuntime().maxMemory()).ifPresent(console::line);
        try (OpenedPage page = new OpenedPage(directory, console)) {
            if (open) {
                page.show();
            }
            return runAll(options, console);
        } catch (OutOfMemoryError e) {
            console.line("The test was aborted: " + describe(e));
            return ExitStatus.COULD_NOT_RUN;
        }
    }

    /** Says what has run out, and what to do. The JVM has one type of error for all, so only its text shows that. */
    static String describe(OutOfMemoryError error) {
        String reason = String.valueOf(error.getMessage());
        if (reason.contains("native thread")) {
            return "the system refused the workbench a new thread. Use fewer nodes, or raise the limit on processes "
                    + "(ulimit -u, or a container's pids.max).";
        }
        if (reason.contains("heap space") || reason.contains("GC overhead")) {
            return "the workbench ran out of memory with a heap of " + Runtime.getRuntime().maxMemory() / MIB
                    + " MiB. Ask for fewer operations, or raise the heap with MAELSTROM_JAVA_OPTS=-Xmx8g.";
        }
        return "the workbench ran out of memory (" + reason + "). Ask for fewer operations, or raise that limit in "
                + "MAELSTROM_JAVA_OPTS.";
    }

    private int runAll(TestOptions first, Console console) throws TestException, InterruptedException {
        SplittableRandom seeds = new SplittableRandom(first.seed());
        int status = run(first, console);
        for (int i = 1; i < testCount && status == 0; i++) {
            flags.seed = seeds.nextLong();
            status = run(options(), console);
        }
        return status;
    }

    private int run(TestOptions options, Console console) throws TestException, InterruptedException {
        return new TestRun(options, directory, spec.commandLine().getOut(), console).run().exitStatus();
    }

    /**
     * Validates the flags, and returns them as options.
     *
     * @throws OptionRules.InvalidOptionException if a flag is invalid
     */
    TestOptions options() {
        OptionRules.requireRange("--test-count", testCount, 1, MOST_TESTS);
        List<String> typed = spec.commandLine().getParseResult().originalArgs();
        return flags.options(Secrets.maskPassword(typed));
    }
}
