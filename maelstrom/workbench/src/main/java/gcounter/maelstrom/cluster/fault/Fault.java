package gcounter.maelstrom.cluster.fault;

import java.util.Map;

/**
 * One fault, from its start until it is healed.
 *
 * @param details its pattern and the affected nodes, as stored in the results
 * @param begin   when it began, in nanoseconds on the conductor's clock
 * @param end     when it was healed, or {@link #NOT_YET}
 */
public record Fault(FaultKind kind, String summary, Map<String, Object> details, long begin, long end) {
    public static final long NOT_YET = Long.MAX_VALUE;

    Fault healedAt(long now) {
        return new Fault(kind, summary, details, begin, now);
    }
}
