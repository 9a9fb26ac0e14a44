package gcounter.maelstrom.cluster.fault;

import java.util.Map;

/**
 * One fault, from its start until it is healed.
 *
 * @param details its pattern and the affected nodes, as stored in the results
 * @param begin   when it began, in nanoseconds on the conductor's clock
 * @param end     when it was healed, or {@link #NOT_YET}
 */
public record Episode(FaultKind fault, String summary, Map<String, Object> details, long begin, long end) {
    public static final long NOT_YET = Long.MAX_VALUE;

    Episode endedAt(long now) {
        return new Episode(fault, summary, details, begin, now);
    }
}
