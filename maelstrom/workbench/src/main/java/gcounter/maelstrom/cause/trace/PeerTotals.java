package gcounter.maelstrom.cause.trace;

import com.google.common.collect.Multimaps;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A field of the nodes' own messages that may carry totals, with the values that one node received for each peer. */
public final class PeerTotals {
    /** For each peer, the state after each arrival. */
    private final Map<String, NavigableMap<Long, Setback>> byPeer = new TreeMap<>();

    /** The last value that has arrived for one total, and the largest one before it. They may be the same. */
    public record Setback(PeerField.Value newer, PeerField.Value late) {
        public long amount() {
            return newer.number() - late.number();
        }
    }

    private PeerTotals() {
    }

    /** The fields that a node received until a time. A field that is named after a node is that node's total. */
    public static List<PeerTotals> receivedBy(Trace trace, String node, long time) {
        Map<String, PeerTotals> fields = new LinkedHashMap<>();
        for (PeerField field : PeerField.receivedBy(trace, node, time)) {
            String type = field.values().getFirst().packet().type();
            int slash = field.path().lastIndexOf('/');
            String owner = field.path().substring(slash + 1);
            if (trace.nodes().contains(owner)) {
                String name = type + field.path().substring(0, slash + 1);
                if (!owner.equals(node)) {
                    fields.computeIfAbsent(name, _ -> new PeerTotals()).add(trace, owner, field.values());
                }
                continue;
            }
            PeerTotals totals = fields.computeIfAbsent(type + field.path(), _ -> new PeerTotals());
            Multimaps.index(field.values(), value -> value.packet().src()).asMap().forEach((sender, values) -> {
                if (growsAtSender(trace, field.path(), values.iterator().next().packet())) {
                    totals.add(trace, sender, values);
                }
            });
        }
        return List.copyOf(fields.values());
    }

    /** Whether each process of a sender only raises a field, except when it repeats a value, as a retry does. */
    private static boolean growsAtSender(Trace trace, String path, Packet sample) {
        Map<Optional<Downtime>, NavigableSet<Long>> byProcess = new HashMap<>();
        for (Packet packet : trace.sentBy(sample.src())) {
            boolean isAlike = packet.dest().equals(sample.dest()) && packet.type().equals(sample.type());
            Long number = isAlike ? packet.numbers().get(path) : null;
            if (number != null) {
                var sent = byProcess.computeIfAbsent(process(trace, packet), _ -> new TreeSet<>());
                if (sent.add(number) && number < sent.last()) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Identifies the process that sent a message by the kill before it. */
    private static Optional<Downtime> process(Trace trace, Packet packet) {
        return trace.lastKill(packet.src(), packet.sent());
    }

    private void add(Trace trace, String peer, Collection<PeerField.Value> values) {
        NavigableMap<Long, Setback> states = byPeer.computeIfAbsent(peer, _ -> new TreeMap<>());
        PeerField.Value largest = null;
        for (PeerField.Value value : values) {
            // The lower value of a restarted sender is not an old one.
            if (largest == null || value.number() >= largest.number() || hasRestartedSince(trace, largest, value)) {
                largest = value;
            }
            states.put(value.delivery().time(), new Setback(largest, value));
        }
    }

    private static boolean hasRestartedSince(Trace trace, PeerField.Value earlier, PeerField.Value value) {
        return process(trace, value.packet()).filter(kill -> kill.time() >= earlier.packet().sent()).isPresent();
    }

    private Stream<Setback> statesAt(long time) {
        return byPeer.values().stream().map(states -> states.floorEntry(time)).filter(Objects::nonNull)
                .map(Map.Entry::getValue);
    }

    /** The totals whose last value at a time was not their largest. */
    public List<Setback> setbacksAt(long time) {
        return statesAt(time).filter(state -> state.amount() > 0).toList();
    }

    /** The sum of the last values that had arrived at a time. */
    public long sumOfLastAt(long time) {
        return statesAt(time).mapToLong(state -> state.late().number()).sum();
    }

    /** Whether a value arrived at this time that is larger than all earlier ones of its peer. */
    public boolean risesAt(long time) {
        return sumOfLargestAt(time) > sumOfLargestAt(time - 1);
    }

    private long sumOfLargestAt(long time) {
        return statesAt(time).mapToLong(state -> state.newer().number()).sum();
    }

    /** Whether a value arrived in an interval, its ends included. */
    public boolean changesBetween(long begin, long end) {
        return byPeer.values().stream().anyMatch(states -> !states.subMap(begin, true, end, true).isEmpty());
    }
}
