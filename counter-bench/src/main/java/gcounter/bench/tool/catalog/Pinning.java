package gcounter.bench.tool.catalog;

import gcounter.bench.addpath.AbstractAddPathBenchmark;
import gcounter.lab.program.Conditions;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a benchmark inside one JVM is pinned, if the system allows it. Each core has its own speed, and a single busy
 * thread stays on its core. So all forks have to put that thread on the same one.
 *
 * <p>A file without our {@link #FIELD}, such as one from plain JMH, gets a report that is silent on pinning. A resumed
 * run keeps the record of its first round.
 */
public enum Pinning {
    /** The runner pins an alternating fork that has no thread beside JMH's one. */
    FORK("each fork on one core", "one core", "each fork was pinned to the last processor after its warm-up"),
    /** The benchmark pins its only handler, and its flusher. */
    THREADS("handler and flusher apart", "threads apart",
            "the handler was pinned to the last processor, and the flusher to the others");

    /** Our own field in JMH's results, which has the {@link #label}. It is absent if no way was used. */
    public static final String FIELD = "pinning";
    /** The field's value for whole nodes on a system that can't pin. Elsewhere, those that share a fork are pinned. */
    public static final String IMPOSSIBLE = "impossible";

    private final String label;
    private final String tag;
    private final String clause;

    Pinning(String label, String tag, String clause) {
        this.label = label;
        this.tag = tag;
        this.clause = clause;
    }

    /**
     * @param threads    the number of JMH's threads
     * @param alternates whether the benchmark's forks alternate
     */
    public static Optional<Pinning> of(Description benchmark, int threads, boolean alternates) {
        if (benchmark.equals(Catalog.CONTENTION) || benchmark.equals(Catalog.ADD_PATH)) {
            return AbstractAddPathBenchmark.isPinned(threads) ? Optional.of(THREADS) : Optional.empty();
        }
        return threads == 1 && alternates && benchmark.equals(Catalog.PARSER) ? Optional.of(FORK) : Optional.empty();
    }

    /** Returns the way that a result has recorded. */
    public static Optional<Pinning> in(Conditions conditions) {
        return Stream.of(values()).filter(way -> way.isIn(conditions)).findFirst();
    }

    public boolean isIn(Conditions conditions) {
        return conditions.get(FIELD).equals(label);
    }

    public String label() {
        return label;
    }

    /** Returns the words that mark a row of a summary. */
    public String tag() {
        return tag;
    }

    /** Says in a report what was pinned. */
    public String clause() {
        return clause;
    }
}
