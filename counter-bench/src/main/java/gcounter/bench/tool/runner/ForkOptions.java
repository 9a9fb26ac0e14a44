package gcounter.bench.tool.runner;

import gcounter.bench.AbstractBenchmark;
import gcounter.bench.wholenode.NodeSettings;
import gcounter.lab.program.JvmOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.util.Optional;

/**
 * JMH's options for one fork. They override those of the whole run, whose patterns and profilers JMH would otherwise
 * add. JMH sends them to the fork, so they must be serializable. Main thread.
 */
final class ForkOptions extends OptionsBuilder {
    private static final long serialVersionUID = 1;
    private static final List<String> DEFAULTS = List.of(AbstractBenchmark.class.getAnnotation(Fork.class).jvmArgs());

    private final String pattern;
    private final ProfilerConfig[] profilers;

    private ForkOptions(String benchmark, List<ProfilerConfig> profilers) {
        this.pattern = Declarations.exactly(benchmark);
        this.profilers = profilers.toArray(ProfilerConfig[]::new);
    }

    /**
     * @param run     the options of the whole run
     * @param turns   the trials that take turns in the fork
     * @param stretch multiplies the number of measured iterations
     */
    static ChainedOptionsBuilder of(Options run, List<Trial> turns, List<ProfilerConfig> profilers,
            int stretch) {
        Trial first = turns.getFirst();
        ChainedOptionsBuilder fork = new ForkOptions(first.benchmark(), profilers).parent(run).mode(first.mode())
                .forks(Math.min(1, run.getForkCount().orElse(1)))
                .shouldFailOnError(true); // a trial without a result would get its turn forever
        first.params().forEach(fork::param);
        if (turns.size() * stretch > 1) {
            fork.warmupIterations(turns.size() * first.warmUps(run))
                    .measurementIterations(turns.size() * stretch * first.iterations(run));
        }
        if (first.isWholeNode()) {
            String nodes = NodeSettings.option(turns.stream().map(Trial::node).toList());
            return withJvmOptions(fork, run, first, List.of(), List.of(nodes));
        }
        return withJvmOptions(fork, run, first, first.variant().applyTo(fork), List.of());
    }

    /**
     * As in JMH, each of the command line's three lists replaces the annotation's list of the same name. A variant's
     * options replace those that they conflict with. Our defaults yield to all others.
     *
     * @param variant    the variant's JVM options
     * @param properties system properties for the benchmark, which go last and replace nothing
     */
    private static ChainedOptionsBuilder withJvmOptions(ChainedOptionsBuilder fork, Options run, Trial first,
            List<String> variant, List<String> properties) {
        BenchmarkListEntry declared = first.declaration();
        // The three lists as plain JMH would choose them.
        Collection<String> givenFirst = run.getJvmArgsPrepend().orElse(declared.getJvmArgsPrepend().orElse(List.of()));
        Collection<String> givenMiddle = run.getJvmArgs().orElse(declared.getJvmArgs().orElse(DEFAULTS));
        Collection<String> givenLast = run.getJvmArgsAppend().orElse(declared.getJvmArgsAppend().orElse(List.of()));

        // The same lists without conflicting options, and with the variant's options at the end.
        List<String> prepended = JvmOptions.compatible(givenFirst, variant);
        List<String> appended = new ArrayList<>(JvmOptions.compatible(givenLast, variant));
        appended.addAll(variant);
        List<String> overridingDefaults = Stream.concat(prepended.stream(), appended.stream()).toList();
        List<String> middle = List.copyOf(givenMiddle).equals(DEFAULTS)
                ? JvmOptions.remainingDefaults(DEFAULTS, overridingDefaults, System.getenv())
                : JvmOptions.compatible(givenMiddle, variant);
        appended.addAll(properties);
        return fork.jvmArgsPrepend(prepended.toArray(String[]::new)).jvmArgs(middle.toArray(String[]::new))
                .jvmArgsAppend(appended.toArray(String[]::new));
    }

    @Override
    public List<String> getIncludes() {
        return List.of(pattern);
    }

    /** The run writes the file of {@code -rff}, from all its forks. */
    @Override
    public Optional<String> getResult() {
        return Optional.none();
    }

    @Override
    public Optional<ResultFormatType> getResultFormat() {
        return Optional.none();
    }

    @Override
    public List<ProfilerConfig> getProfilers() {
        return List.of(profilers);
    }
}
