package gcounter.bench.runner;

import gcounter.bench.AbstractBenchmark;
import gcounter.bench.wholenode.NodeSettings;
import gcounter.maelstrom.program.JvmOptions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.ProfilerConfig;

/**
 * JMH's options for one fork. They override those of the whole run, whose patterns and profilers JMH would otherwise
 * add. JMH sends them to the fork, so they must be serializable. Main thread.
 */
final class ForkOptions extends OptionsBuilder {
    private static final long serialVersionUID = 1;

    private final String pattern;
    private final ProfilerConfig[] profilers;

    private ForkOptions(String benchmark, List<ProfilerConfig> profilers) {
        this.pattern = "^" + Pattern.quote(benchmark) + "$";
        this.profilers = profilers.toArray(ProfilerConfig[]::new);
    }

    /**
     * @param run     the options of the whole run
     * @param turns   the cases that take turns in the fork
     * @param stretch multiplies the number of measured iterations
     */
    static ChainedOptionsBuilder of(Options run, List<BenchmarkCase> turns, List<ProfilerConfig> profilers,
            int stretch) {
        BenchmarkCase first = turns.get(0);
        ChainedOptionsBuilder fork = new ForkOptions(first.benchmark(), profilers).parent(run).mode(first.mode())
                .forks(Math.min(1, run.getForkCount().orElse(1)))
                .shouldFailOnError(true); // a case without a result would get its turn forever
        first.params().forEach(fork::param);
        if (turns.size() * stretch > 1) {
            int warmUps = first.annotation(Warmup.class).map(Warmup::iterations).filter(count -> count >= 0)
                    .orElse(Defaults.WARMUP_ITERATIONS);
            int iterations = first.annotation(Measurement.class).map(Measurement::iterations).filter(count -> count > 0)
                    .orElse(Defaults.MEASUREMENT_ITERATIONS);
            fork.warmupIterations(turns.size() * run.getWarmupIterations().orElse(warmUps))
                    .measurementIterations(turns.size() * stretch * run.getMeasurementIterations().orElse(iterations));
        }
        if (first.isWholeNode()) {
            String nodes = NodeSettings.option(turns.stream().map(BenchmarkCase::node).toList());
            return withJvmOptions(fork, run, first, List.of(), List.of(nodes));
        }
        return withJvmOptions(fork, run, first, first.variant().applyTo(fork), List.of());
    }

    /** A variant's options replace those of the run that they conflict with, and both replace the benchmark's. */
    private static ChainedOptionsBuilder withJvmOptions(ChainedOptionsBuilder fork, Options run, BenchmarkCase first,
            List<String> variant, List<String> properties) {
        List<String> prepended = remaining(run.getJvmArgsPrepend().orElse(List.of()), variant);
        List<String> appended = new ArrayList<>(remaining(run.getJvmArgsAppend().orElse(List.of()), variant));
        appended.addAll(variant);
        List<String> chosen = Stream.concat(prepended.stream(), appended.stream()).toList();
        if (run.getJvmArgs().hasValue()) {
            fork.jvmArgs(remaining(run.getJvmArgs().get(), variant).toArray(String[]::new));
        } else {
            List<String> defaults = first.annotation(Fork.class).map(own -> List.of(own.jvmArgs()))
                    .filter(own -> !own.contains(Fork.BLANK_ARGS))
                    .orElse(List.of(AbstractBenchmark.class.getAnnotation(Fork.class).jvmArgs()));
            fork.jvmArgs(JvmOptions.remainingDefaults(defaults, chosen, System.getenv()).toArray(String[]::new));
        }
        if (run.getJvmArgsPrepend().hasValue()) {
            fork.jvmArgsPrepend(prepended.toArray(String[]::new));
        }
        appended.addAll(properties);
        return fork.jvmArgsAppend(appended.toArray(String[]::new));
    }

    private static List<String> remaining(Collection<String> options, List<String> variant) {
        return JvmOptions.remainingDefaults(List.copyOf(options), variant, Map.of());
    }

    @Override
    public List<String> getIncludes() {
        return List.of(pattern);
    }

    @Override
    public List<ProfilerConfig> getProfilers() {
        return List.of(profilers);
    }
}
