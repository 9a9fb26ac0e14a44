package gcounter.bench.cli;

import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code run} and {@code report} that decide what is compared, and what fails. Main thread. */
final class CriteriaFlags {
    static final String STATUS_HELP = "With --threshold or --fail-on, it exits 0 when no variant is slower than its"
            + " reference, 1 when one is, and 2 when it can't tell.";

    @Option(names = "--by", paramLabel = "NAME[=REFERENCE]",
            description = "Compare the values of a parameter, or of method, threads or benchmark (the class): --by"
                + " impl. The reference is the first value, unless it is named: --by impl=old. Default: none")
    private String by = "";

    @Mixin
    private final GateFlags gate = new GateFlags();

    Criteria criteria() {
        return new Criteria(by.strip(), gate.excluded(), gate.gate(), gate.listsAll());
    }

    /**
     * Fills in the flags that the user has left out with those of the run that wrote the results. A run stores its
     * flags as a command line, so this parses that line again, and skips the arguments that belong to other classes.
     */
    void inherit(Results results) {
        CriteriaFlags stored = new CriteriaFlags();
        if (results.environment() != null) {
            new CommandLine(stored).setUnmatchedArgumentsAllowed(true).setExpandAtFiles(false)
                    .parseArgs(results.environment().arguments().toArray(String[]::new));
        }
        gate.inherit(stored.gate);
        by = by.isEmpty() ? stored.by : by;
    }
}
