package gcounter.maelstrom.cause;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Evidence that a final read lacks exactly what was in lost messages from peers. */
final class LostGossip {
    private LostGossip() {
    }

    private record Field(String type, String path) {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        if (!read.isFinal() || !read.hasDistinctiveError()) {
            return Optional.empty();
        }
        ListMultimap<Field, Packet> byField = MultimapBuilder.linkedHashKeys().arrayListValues().build();
        for (Packet packet : trace.packets()) {
            if (packet.dest().equals(read.node()) && packet.isBetweenNodes() && packet.sent() < read.call().begin()) {
                packet.numbers().keySet().forEach(path -> byField.put(new Field(packet.type(), path), packet));
            }
        }
        return Cause.first(byField.keySet().stream()
                .map(field -> examine(field.path, byField.get(field), read)));
    }

    /** Reads the field both ways: each lost delta is missing, but of totals only the growth after the last arrival. */
    private static Optional<Cause> examine(String path, List<Packet> packets, WrongRead read) {
        long lostDeltas = 0;
        Map<String, Long> lastArrived = new HashMap<>();
        Map<String, Long> lostGrowth = new HashMap<>();
        Map<String, Packet> lastLost = new TreeMap<>();
        for (Packet packet : packets) {
            long number = packet.numbers().get(path);
            if (packet.isDelivered()) {
                lastArrived.put(packet.src(), number);
                lostGrowth.remove(packet.src());
            } else if (packet.isLost() && number > 0) {
                lostDeltas += number;
                lostGrowth.put(packet.src(), number - lastArrived.getOrDefault(packet.src(), 0L));
                lastLost.put(packet.src(), packet);
            }
        }
        long lost = lostDeltas;
        if (!read.isOffBy(lost)) {
            lost = lostGrowth.values().stream().mapToLong(Long::longValue).sum();
            lastLost.keySet().removeIf(peer -> lostGrowth.getOrDefault(peer, 0L) <= 0);
        }
        if (!read.isOffBy(lost)) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>(List.of(read.step()));
        lastLost.values().stream().limit(2).map(Steps::of).forEach(steps::add);
        String finding = read.node() + " missed messages from its peers. They would have added " + lost
                + ", which fits the error of the read";
        Cause cause = new Cause(CauseKind.LOST_GOSSIP, finding, steps,
                "A fault loses messages for good. Send each node's total again from time to time.");
        return Optional.of(cause);
    }
}
