package gcounter.bench.cli;

import gcounter.bench.jmh.results.Criteria;
import gcounter.bench.jmh.results.Results;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of {@code run} and {@code report} that decide what is compared, and what fails. Main thread. */
final class CriteriaFlags {
    static final String STATUS_HELP = "With --threshold or --fail-on, it exits 0 when no variant is slower than its"
            + " reference, 1 when one is, and 2 when it can't tell.";

    @Option(names = "--by", paramLabel = "PARAMETER",
            description = "Compare each value of this parameter with its first: --by impl. Default: none")
    private String by = "";

    @Mixin
    private final GateFlags gate = new GateFlags();

    Criteria criteria() {
        return gate.criteria(by);
    }

    /** Returns these flags, and in place of missing ones those of the run that wrote the results. */
    Criteria criteriaFor(Results results) {
        CriteriaFlags stored = new CriteriaFlags();
        if (results.environment() != null) {
            new CommandLine(stored).setUnmatchedArgumentsAllowed(true).setExpandAtFiles(false)
                    .parseArgs(results.environment().arguments().toArray(String[]::new));
        }
        return (gate.isGiven() ? gate : stored.gate).criteria(by.isEmpty() ? stored.by : by);
    }
}
