package gcounter.bench.tool.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All that the laboratory knows about a benchmark. Immutable.
 *
 * @param name     its class, and its method if the class has several descriptions
 * @param counters its figures beside JMH's score. The first one decides; without any, the score does
 */
public record Description(String packageName, String name, Kind kind, Baselines baselines, List<AuxCounter> counters) {
    /** The name of the figure that is JMH's score. */
    public static final String SCORE = "mean";
    public static final String P50 = "p50";
    public static final String P99 = "p99";

    /** The place of the measured code, and the meaning of JMH's score. */
    public enum Kind {
        /** Somebody else's benchmark. Its figures are shown as JMH wrote them. */
        FOREIGN,
        /** The measured code runs in the process that reports the figures. */
        IN_PROCESS,
        /** The fork drives nodes in processes of their own, as fast as they answer. */
        DRIVEN_NODE,
        /** The fork drives nodes at a fixed pace, so JMH's score means nothing. */
        PACED_NODE
    }

    public boolean isForeign() {
        return kind == Kind.FOREIGN;
    }

    public boolean isWholeNode() {
        return kind == Kind.DRIVEN_NODE || kind == Kind.PACED_NODE;
    }

    public boolean hasScore() {
        return kind != Kind.PACED_NODE;
    }

    public Optional<AuxCounter> counter(String figure) {
        return counters.stream().filter(counter -> counter.name().equals(figure)).findFirst();
    }

    /** Returns whether a figure is the first counter. */
    public boolean isDecidedBy(String figure) {
        return !counters.isEmpty() && counters.getFirst().name().equals(figure);
    }

    /**
     * Returns the figures that must not get worse. The first one decides an experiment. An older run, or one on a
     * system that does not measure it, may lack it, and then the next one decides. The order is:
     *
     * <ol>
     * <li>The first counter, if there is one. A paced node that has it is judged by nothing else.
     * <li>JMH's score, except for our own benchmarks in sample mode.
     * <li>In sample mode, p50 and p99.
     * </ol>
     */
    public List<String> countedFigures(boolean isSampled) {
        List<String> figures = new ArrayList<>();
        if (!counters.isEmpty()) {
            figures.add(counters.getFirst().name());
        }
        if (!hasScore()) {
            return figures;
        }
        if (!isSampled || isForeign()) {
            figures.add(SCORE);
        }
        if (isSampled) {
            figures.addAll(List.of(P50, P99));
        }
        return figures;
    }
}
