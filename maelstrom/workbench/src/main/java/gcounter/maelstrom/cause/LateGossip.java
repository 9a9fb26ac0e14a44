package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.Call;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.PeerField;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.workload.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evidence that old gossip replaced newer gossip. The last value that the node received for some total must be below
 * an earlier one, by exactly the read's error.
 */
final class LateGossip {
    private LateGossip() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        // A message that arrived during the read may or may not have been handled before the reply.
        return Cause.clearest(Stream.of(read.call().begin(), read.call().end())
                .flatMap(time -> PeerField.receivedBy(trace, read.node(), time).stream())
                .flatMap(field -> totals(trace, field).stream())
                .map(values -> examine(trace, values, read)));
    }

    /** Splits a field into the series that may each be one total. */
    private static List<List<PeerField.Value>> totals(Trace trace, PeerField field) {
        if (trace.nodes().stream().anyMatch(node -> field.path().endsWith("/" + node))) {
            return List.of(field.values()); // one node's total, whoever relays it
        }
        Map<String, List<PeerField.Value>> bySender = field.values().stream()
                .collect(Collectors.groupingBy(value -> value.packet().src()));
        return bySender.values().stream().filter(LateGossip::growsAtSender).toList();
    }

    private static boolean growsAtSender(List<PeerField.Value> values) {
        List<Long> asSent = values.stream().sorted(Comparator.comparingLong(value -> value.packet().id()))
                .map(PeerField.Value::number).toList();
        return asSent.equals(asSent.stream().sorted().toList());
    }

    private static Optional<Cause> examine(Trace trace, List<PeerField.Value> values, WrongRead read) {
        PeerField.Value late = Iterables.getLast(values);
        Call contradicted = read.contradicted();
        if (contradicted != null && late.delivery().time() < contradicted.begin()) {
            return Optional.empty();
        }
        PeerField.Value newer = Lists.reverse(values).stream()
                .filter(value -> read.isOffBy(value.number() - late.number())).findFirst().orElse(null);
        if (newer == null || hasRestartedBetween(trace, newer.packet(), late.packet())) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>(List.of(read.step()));
        steps.add(Step.of(newer.delivery(), "arrives with " + newer.number()));
        steps.add(Step.of(late.delivery(), "arrives later, with " + late.number()));
        if (contradicted != null && contradicted.operation() != Operation.ADD) {
            steps.add(Step.ofRead(contradicted, ""));
        }
        String finding = read.node() + " received an old value after a newer one, and its read lacks the difference";
        Cause cause = new Cause("late-gossip", finding, steps,
                "Messages overtake each other. Keep the largest total of each node, not the last.");
        return Optional.of(cause.ambiguousIf(!read.hasDistinctiveError()));
    }

    /** The lower value of a restarted sender is not an old one. */
    private static boolean hasRestartedBetween(Trace trace, Packet newer, Packet late) {
        return trace.kills().stream().filter(kill -> kill.node().equals(late.src()))
                .anyMatch(kill -> kill.time() >= newer.sent() && kill.time() < late.sent());
    }
}
