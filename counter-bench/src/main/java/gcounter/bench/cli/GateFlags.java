package gcounter.bench.cli;

import gcounter.bench.jmh.results.Criteria;
import gcounter.services.flags.OptionRules;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import picocli.CommandLine.Option;

/** The flags that decide what counts as slower. Main thread. */
final class GateFlags {
    private static final double USUAL_PERCENT = 5;

    @Option(names = "--threshold", paramLabel = "PERCENT",
            description = "How much slower is too slow. Default: 5 in compare and with --fail-on, otherwise none")
    private Double threshold;

    @Option(names = "--fail-on", paramLabel = "FIGURE", split = ",",
            description = "Further figures that must not get worse: alloc (bytes per operation), parts (those of a"
                + " @Group), or a figure's name. Default: none")
    private List<String> failOn = List.of();

    /** Returns whether the user has given one of these flags. */
    boolean isGiven() {
        return threshold != null || !failOn.isEmpty();
    }

    /** Returns criteria that have a threshold only if a flag was given. */
    Criteria criteria(String by) {
        return isGiven() ? gate(by) : new Criteria(by, OptionalDouble.empty(), List.of());
    }

    /** Returns criteria that have a threshold in any case. */
    Criteria gate(String by) {
        double percent = Objects.requireNonNullElse(threshold, USUAL_PERCENT);
        OptionRules.require(percent >= 0, "--threshold must be 0 or more, not " + percent);
        return new Criteria(by, OptionalDouble.of(percent), failOn);
    }
}
