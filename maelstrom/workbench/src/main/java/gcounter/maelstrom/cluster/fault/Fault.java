package gcounter.maelstrom.cluster.fault;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One fault, from its start until it is healed.
 *
 * @param begin when it began, in nanoseconds on the conductor's clock
 * @param end   when it was healed, or {@link #NOT_YET}
 */
public record Fault(FaultKind kind, String summary, Target target, long begin, long end) {
    public static final long NOT_YET = Long.MAX_VALUE;

    /**
     * What a fault affects, as stored in the results. Components that don't apply to its kind are null.
     *
     * @param kind     the pattern of a partition, or the share of the nodes that were killed or paused
     * @param drops    for each node in a partition, the nodes whose messages it loses
     * @param nodes    the nodes that were killed or paused
     * @param part     the fraction of messages that were lost or duplicated
     * @param services the services that received nothing
     */
    public record Target(String kind, Map<String, Set<String>> drops, List<String> nodes, Double part,
                         List<String> services) {

        static Target ofPartition(String kind, Map<String, Set<String>> drops) {
            return new Target(kind, drops, null, null, null);
        }

        static Target ofNodes(String kind, List<String> nodes) {
            return new Target(kind, null, nodes, null, null);
        }

        static Target ofMessages(double part) {
            return new Target(null, null, null, part, null);
        }

        static Target ofServices(List<String> services) {
            return new Target(null, null, null, null, services);
        }
    }

    Fault healedAt(long now) {
        return new Fault(kind, summary, target, begin, now);
    }
}
