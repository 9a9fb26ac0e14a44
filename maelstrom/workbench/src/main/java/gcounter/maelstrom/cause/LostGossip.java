package gcounter.maelstrom.cause;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Evidence that a final read lacks exactly what was in lost messages from peers. */
final class LostGossip {
    private LostGossip() {
    }

    private record Field(String type, String path) {
    }

    /**
     * @param amount   what the lost messages would have added to the read
     * @param lastLost the last lost message of each peer that adds to that, ordered by the peers' names
     */
    private record Loss(long amount, Collection<Packet> lastLost) {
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

    /** Nodes may gossip deltas or totals, and the messages don't say which. So this tries both against the read. */
    private static Optional<Cause> examine(String path, List<Packet> packets, WrongRead read) {
        return Stream.of(lossIfDeltas(path, packets), lossIfTotals(path, packets))
                .filter(loss -> read.isOffBy(loss.amount))
                .findFirst()
                .map(loss -> blame(loss, read));
    }

    /** If the field holds deltas, each lost one is missing for good. */
    private static Loss lossIfDeltas(String path, List<Packet> packets) {
        long amount = 0;
        Map<String, Packet> lastLost = new TreeMap<>();
        for (Packet packet : packets) {
            long delta = packet.numbers().get(path);
            boolean isMissed = packet.isLost() && !packet.isDelivered(); // a duplicate may have arrived
            if (isMissed && delta > 0) {
                amount += delta;
                lastLost.put(packet.src(), packet);
            }
        }
        return new Loss(amount, lastLost.values());
    }

    /** If the field holds each peer's total, only the growth since the last total that arrived is missing. */
    private static Loss lossIfTotals(String path, List<Packet> packets) {
        Map<String, Long> lastArrived = new HashMap<>();
        Map<String, Packet> lastLost = new TreeMap<>();
        for (Packet packet : packets) {
            long total = packet.numbers().get(path);
            if (packet.isDelivered()) {
                lastArrived.put(packet.src(), total);
                lastLost.remove(packet.src());
            } else if (packet.isLost() && total > 0) {
                lastLost.put(packet.src(), packet);
            }
        }
        long amount = 0;
        List<Packet> grown = new ArrayList<>();
        for (Packet packet : lastLost.values()) {
            long growth = packet.numbers().get(path) - lastArrived.getOrDefault(packet.src(), 0L);
            amount += growth;
            if (growth > 0) {
                grown.add(packet);
            }
        }
        return new Loss(amount, grown);
    }

    private static Cause blame(Loss loss, WrongRead read) {
        List<Step> steps = new ArrayList<>(List.of(read.step()));
        loss.lastLost.stream().limit(2).map(Steps::of).forEach(steps::add);
        String finding = read.node() + " missed messages from its peers. They would have added " + loss.amount
                + ", which fits the error of the read";
        return new Cause(CauseKind.LOST_GOSSIP, finding, steps,
                "A fault loses messages for good. Send each node's total again from time to time.");
    }
}
