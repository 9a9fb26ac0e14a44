package gcounter.bench.tool.runner;

import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.tool.catalog.Pinning;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.Score;
import gcounter.bench.wholenode.NodeSettings;
import gcounter.lab.comparison.Case;
import gcounter.services.flags.OptionRules.InvalidOptionException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;

/** One benchmark with one set of parameters and one variant of the node. Its forks yield a score. Immutable. */
record Trial(String benchmark, Mode mode, Map<String, String> params, BuiltVariant variant) {
    /** Returns the trials that JMH's options select, in JMH's order, each with every variant. */
    static List<Trial> of(Options jmh, List<BuiltVariant> variants) {
        List<Trial> trials = new ArrayList<>();
        for (BenchmarkListEntry entry : Declarations.matching(jmh.getIncludes(), jmh.getExcludes())) {
            for (Mode mode : modes(jmh.getBenchModes().isEmpty() ? List.of(entry.getMode()) : jmh.getBenchModes())) {
                for (Map<String, String> params : combinations(entry, jmh)) {
                    for (BuiltVariant variant : variants) {
                        trials.add(new Trial(entry.getUsername(), mode, params, variant).withTrueOptions());
                    }
                }
            }
        }
        return trials;
    }

    /** Returns the trials that measure the scores of a case. */
    static List<Trial> of(Case<Score> plan, List<Trial> all) {
        return plan.measurements().stream().flatMap(key -> all.stream().filter(one -> one.isOf(key)).limit(1)).toList();
    }

    /** Returns scores without figures, so that trials can be grouped as their results will be. */
    static List<Score> unmeasured(List<Trial> trials) {
        return trials.stream().map(Trial::resultKey).map(Score::unmeasured).toList();
    }

    /** Only our node gets options, so a baseline must not be labelled with them. */
    private Trial withTrueOptions() {
        if (!resultKey().isBaselineNode()) {
            return this;
        }
        Map<String, String> own = new LinkedHashMap<>(params);
        own.replace(ResultKey.OPTIONS, "");
        return new Trial(benchmark, mode, own, variant);
    }

    private static Collection<Mode> modes(Collection<Mode> modes) {
        return !modes.contains(Mode.All) ? modes
                : Arrays.stream(Mode.values()).filter(mode -> mode != Mode.All).toList();
    }

    private static List<Map<String, String>> combinations(BenchmarkListEntry entry, Options jmh) {
        List<Map<String, String>> combinations = List.of(Map.of());
        for (Map.Entry<String, String[]> param : entry.getParams().orElse(Map.of()).entrySet()) {
            Collection<String> values = jmh.getParameter(param.getKey()).orElse(List.of(param.getValue()));
            if (values.isEmpty()) {
                throw new InvalidOptionException("the parameter " + param.getKey() + " of " + entry.getUsername()
                        + " has no default value; give one with -p " + param.getKey() + "=VALUE");
            }
            combinations = combinations.stream().flatMap(known -> values.stream().map(value -> {
                Map<String, String> more = new LinkedHashMap<>(known);
                more.put(param.getKey(), value);
                return more;
            })).toList();
        }
        return combinations;
    }

    /** Whether it measures a node in a process of its own, and not the node's classes in the fork. */
    boolean isWholeNode() {
        return Catalog.describe(benchmark).isWholeNode();
    }

    /** Returns what is pinned in its fork, if the system allows it. */
    Optional<Pinning> pinning(int threads, boolean alternates) {
        return Pinning.of(Catalog.describe(benchmark), threads, alternates);
    }

    /** Whether trials can share a fork. The fork's own parameters must then be the same for all. */
    static boolean canShareAFork(List<Trial> trials) {
        long setups = trials.stream().map(one -> one.resultKey().without(one.variantParam()))
                .map(key -> key.without(ResultKey.NODE).without(ResultKey.OPTIONS)).distinct().count();
        return setups == 1 && trials.stream().allMatch(Trial::canTakeTurns);
    }

    /** Whether it can take turns with other trials, which requires a node that uses no CPU while idle. */
    boolean canTakeTurns() {
        return isWholeNode() && params.containsKey(ResultKey.NODE)
                && !params.getOrDefault(ResultKey.OPTIONS, "").contains("--idle");
    }

    /** Returns the only result of its fork. */
    RunResult resultIn(Collection<RunResult> fork) throws RunnerException {
        return fork.stream().findFirst().orElseThrow(() -> new RunnerException(this + " gave no result"));
    }

    NodeSettings node() {
        return new NodeSettings(params, variant.counter(), variant.jvm());
    }

    /** Returns what its annotations say. */
    BenchmarkListEntry declaration() {
        return Declarations.of(benchmark).orElseThrow();
    }

    /** Returns the class that declares it. */
    Class<?> owner() {
        return owner(declaration().getUserClassQName());
    }

    /** JMH names a nested class with dots, as the source does. */
    private static Class<?> owner(String name) {
        try {
            return Class.forName(name, false, Trial.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            int dot = name.lastIndexOf('.');
            if (dot < 0) {
                throw new IllegalStateException("a benchmark without its class: " + name, e);
            }
            return owner(name.substring(0, dot) + "$" + name.substring(dot + 1));
        }
    }

    /** Returns the number of its warm-up iterations, as JMH chooses it. */
    int warmUps(Options jmh) {
        int usual = mode == Mode.SingleShotTime ? Defaults.WARMUP_ITERATIONS_SINGLESHOT : Defaults.WARMUP_ITERATIONS;
        return jmh.getWarmupIterations().orElse(declaration().getWarmupIterations().orElse(usual));
    }

    /** Returns the number of its measured iterations, as JMH chooses it. */
    int iterations(Options jmh) {
        int usual = mode == Mode.SingleShotTime ? Defaults.MEASUREMENT_ITERATIONS_SINGLESHOT
                : Defaults.MEASUREMENT_ITERATIONS;
        return jmh.getMeasurementIterations().orElse(declaration().getMeasurementIterations().orElse(usual));
    }

    /** Identifies this trial in the file of results. */
    ResultKey resultKey() {
        return resultKey(Declarations.of(benchmark).map(entry -> entry.getThreads().orElse(1)).orElse(1));
    }

    private ResultKey resultKey(int threads) {
        Map<String, String> all = new LinkedHashMap<>(params);
        all.put(variantParam(), variant.name());
        return new ResultKey(benchmark, mode.shortLabel(), threads, all);
    }

    /** Returns the parameter under which the results have the variant's name. */
    String variantParam() {
        return params.containsKey(ResultKey.VARIANT) ? ResultKey.BENCH_VARIANT : ResultKey.VARIANT;
    }

    /** Returns a copy with one more JVM option. */
    Trial with(String option) {
        return new Trial(benchmark, mode, params, variant.with(option));
    }

    String fileName() {
        return resultKey().fileName();
    }

    /** Whether a score belongs to this trial. JMH's {@code -t} may have changed the threads of the whole run. */
    boolean isOf(Score score) {
        return hasKey(score.key());
    }

    boolean hasKey(ResultKey key) {
        return key.equals(resultKey(key.threads()));
    }

    @Override
    public String toString() {
        return resultKey().toString();
    }
}
