package gcounter.bench.tool.runner;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * The benchmarks as JMH's annotation processor has listed them. It has already merged the annotations of each method,
 * its class and their superclasses, by JMH's own rules. Any thread.
 */
final class Declarations {
    private static final OutputFormat SILENT = OutputFormatFactory.createFormatInstance(System.err, VerboseMode.SILENT);
    private static final Map<String, Optional<BenchmarkListEntry>> BY_NAME = new ConcurrentHashMap<>();

    private Declarations() {}

    /** Returns the benchmarks that JMH's patterns select, in JMH's order, with one entry for each mode. */
    static Set<BenchmarkListEntry> matching(List<String> includes, List<String> excludes) {
        return BenchmarkList.defaultList().find(SILENT, includes, excludes);
    }

    /** @param benchmark package, class and method */
    static Optional<BenchmarkListEntry> of(String benchmark) {
        return BY_NAME.computeIfAbsent(benchmark,
                name -> matching(List.of(exactly(name)), List.of()).stream().findFirst());
    }

    /** Returns the pattern that selects one benchmark. */
    static String exactly(String benchmark) {
        return "^" + Pattern.quote(benchmark) + "$";
    }
}
