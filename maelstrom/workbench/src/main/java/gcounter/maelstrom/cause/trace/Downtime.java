package gcounter.maelstrom.cause.trace;

import gcounter.maelstrom.cluster.fault.FaultKind;

/**
 * A kill or a pause of one node.
 *
 * @param time when it began
 * @param end  when the node was restarted or resumed, or {@code Long.MAX_VALUE}
 */
public record Downtime(FaultKind kind, String node, long time, long end) {
    public boolean isKill() {
        return kind == FaultKind.KILL;
    }
}
