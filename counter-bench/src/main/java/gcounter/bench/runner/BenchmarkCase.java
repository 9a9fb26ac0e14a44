package gcounter.bench.runner;

import gcounter.bench.catalog.Catalog;
import gcounter.bench.catalog.ResultKey;
import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import gcounter.bench.wholenode.NodeSettings;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.Options;

/** One benchmark with one set of parameters, and one variant of the node. Immutable. */
record BenchmarkCase(String benchmark, Mode mode, Map<String, String> params, BuiltVariant variant) {
    /**
     * Returns the cases that JMH's options select, in JMH's order, each with every variant.
     *
     * @param log takes JMH's remarks on the patterns
     */
    static List<BenchmarkCase> of(Options jmh, List<BuiltVariant> variants, OutputFormat log) {
        List<BenchmarkCase> cases = new ArrayList<>();
        for (BenchmarkListEntry entry : BenchmarkList.defaultList().find(log, jmh.getIncludes(), jmh.getExcludes())) {
            for (Mode mode : modes(jmh.getBenchModes().isEmpty() ? List.of(entry.getMode()) : jmh.getBenchModes())) {
                for (Map<String, String> params : combinations(entry, jmh)) {
                    variants.forEach(variant ->
                            cases.add(new BenchmarkCase(entry.getUsername(), mode, params, variant)));
                }
            }
        }
        return cases;
    }

    private static Collection<Mode> modes(Collection<Mode> modes) {
        return !modes.contains(Mode.All) ? modes
                : Arrays.stream(Mode.values()).filter(mode -> mode != Mode.All).toList();
    }

    private static List<Map<String, String>> combinations(BenchmarkListEntry entry, Options jmh) {
        List<Map<String, String>> combinations = List.of(Map.of());
        for (Map.Entry<String, String[]> param : entry.getParams().orElse(Map.of()).entrySet()) {
            Collection<String> values = jmh.getParameter(param.getKey()).orElse(List.of(param.getValue()));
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

    /** Whether it can share a fork with other cases, which requires a node that uses no CPU while idle. */
    boolean canTakeTurns() {
        return isWholeNode() && params.containsKey("node")
                && !params.getOrDefault("options", "").contains("--idle");
    }

    NodeSettings node() {
        return new NodeSettings(params, variant.counter(), variant.jvm());
    }

    /** Returns an annotation of the benchmark's method, or else of its class. */
    <A extends Annotation> Optional<A> annotation(Class<A> type) {
        String method = benchmark.substring(benchmark.lastIndexOf('.') + 1);
        return Arrays.stream(owner().getMethods()).filter(each -> each.getName().equals(method))
                .map(each -> each.getAnnotation(type)).filter(Objects::nonNull).findFirst()
                .or(() -> Optional.ofNullable(owner().getAnnotation(type)));
    }

    /** Returns the benchmark's class. */
    Class<?> owner() {
        try {
            return Class.forName(benchmark.substring(0, benchmark.lastIndexOf('.')));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("a benchmark without its class: " + benchmark, e);
        }
    }

    /** Identifies this case in the file of results. */
    ResultKey resultKey() {
        return resultKey(annotation(Threads.class).map(Threads::value).orElse(1));
    }

    private ResultKey resultKey(int threads) {
        Map<String, String> all = new LinkedHashMap<>(params);
        all.put(ScoreGroup.VARIANT, variant.name());
        return new ResultKey(benchmark, mode.shortLabel(), threads, all);
    }

    /** Returns a copy with one more JVM option. */
    BenchmarkCase with(String option) {
        return new BenchmarkCase(benchmark, mode, params, variant.with(option));
    }

    String fileName() {
        return resultKey().fileName();
    }

    /** Whether a score belongs to this case. JMH's {@code -t} may have changed the threads of the whole run. */
    boolean isOf(Score score) {
        return score.key().equals(resultKey(score.key().threads()));
    }

    @Override
    public String toString() {
        return resultKey().toString();
    }
}
