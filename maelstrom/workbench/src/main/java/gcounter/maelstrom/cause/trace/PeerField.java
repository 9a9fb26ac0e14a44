package gcounter.maelstrom.cause.trace;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One numeric field in one type of the nodes' own messages, with the values that one node received. Its meaning is
 * unknown: evidence tests whether it behaves like a delta or like a total.
 *
 * @param path   its place in the body, such as {@code /totals/n1}
 * @param values in the order of arrival
 */
public record PeerField(String path, List<Value> values) {
    /** The field's number in one delivered message. */
    public record Value(Delivery delivery, long number) {
        public Packet packet() {
            return delivery.packet();
        }
    }

    /** Whether a sender's number ever fell. Deltas do that, but totals, counters and constants don't. */
    boolean mayHoldDeltas() {
        Map<String, Long> latest = new HashMap<>();
        for (Value value : values.stream().sorted(Comparator.comparingLong(each -> each.packet().id())).toList()) {
            Long previous = latest.put(value.packet().src(), value.number());
            if (previous != null && value.number() < previous) {
                return true;
            }
        }
        return false;
    }

    /** All fields that a node received from other nodes until a time. */
    public static Collection<PeerField> receivedBy(Trace trace, String node, long time) {
        Map<String, PeerField> fields = new LinkedHashMap<>();
        for (Delivery delivery : trace.receivedBy(node, time)) {
            Packet packet = delivery.packet();
            if (packet.isBetweenNodes()) {
                packet.numbers().forEach((path, number) -> {
                    PeerField field = fields.computeIfAbsent(packet.type() + path,
                            _ -> new PeerField(path, new ArrayList<>()));
                    field.values.add(new Value(delivery, number));
                });
            }
        }
        return fields.values();
    }
}
