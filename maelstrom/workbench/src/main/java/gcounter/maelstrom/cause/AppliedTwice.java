package gcounter.maelstrom.cause;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.PeerField;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;

/** Evidence that a read is high because a delta reached the store or a peer twice. */
final class AppliedTwice {
    private AppliedTwice() {
    }

    /** Finds two writes for one add, at a node whose writes add more than it acknowledged. */
    static Optional<Cause> inStore(Trace trace, WrongRead read) {
        if (!read.isWithin(trace.store())) {
            return Optional.empty();
        }
        return Cause.first(trace.nodes().stream()
                .filter(node -> trace.store().addedBy(node) > trace.acknowledgedSum(node, Long.MAX_VALUE))
                .flatMap(node -> trace.addsAt(node).stream())
                .filter(add -> add.value() > 0 && add.begin() <= read.call().end())
                .map(add -> examine(trace, add, read)));
    }

    private static Optional<Cause> examine(Trace trace, ClientCall add, WrongRead read) {
        List<StoreLog.Write> writes = trace.store().writesOf(trace.sentDuring(add)).stream()
                .filter(write -> write.growth() == add.value() && write.answer().sent() <= read.call().end()).toList();
        if (writes.size() < 2 || trace.hasTwin(add)) {
            return Optional.empty();
        }
        Packet first = writes.get(0).request();
        List<Step> steps = new ArrayList<>(List.of(Steps.ofRequest(add),
                Steps.of(first, "applied"), Steps.of(writes.get(1).request(), "applied again"), read.step()));
        first.replies().stream().limit(2).map(Steps::ofArrival).forEach(steps::add);
        String finding = add.node() + " wrote one delta to " + first.dest() + " twice";
        Cause cause = new Cause(CauseKind.APPLIED_TWICE, finding, steps,
                "A CAS may have been applied even if its reply is lost or an error. Let each node write its whole "
                + "total to a key of its own, so that a retry is harmless.");
        return Optional.of(cause);
    }

    /** Finds deltas that a node received more often than their sender did, and that add up to the read's error. */
    static Optional<Cause> atPeer(Trace trace, WrongRead read) {
        // The reader comes first. Another node matters if it counts for all, as a leader does.
        Stream<String> receivers = Stream.concat(Stream.of(read.node()), trace.nodes().stream()).distinct();
        return Cause.first(receivers
                .flatMap(node -> PeerField.receivedBy(trace, node, read.call().end()).stream())
                .map(field -> examine(trace, field, read)));
    }

    private record Delta(String node, long value) {
    }

    private static Optional<Cause> examine(Trace trace, PeerField field, WrongRead read) {
        Multiset<Delta> unsent = HashMultiset.create();
        Queue<ClientCall> calls = new ArrayDeque<>(trace.calls());
        Map<Delta, PeerField.Value> previous = new HashMap<>();
        Map<Packet, PeerField.Value> copies = new HashMap<>();
        List<PeerField.Value> duplicated = null;
        List<PeerField.Value> resent = null;
        long surplus = 0;
        for (PeerField.Value value : field.values()) {
            while (!calls.isEmpty() && calls.element().begin() <= value.delivery().time()) {
                ClientCall call = calls.remove();
                if (call.operation() == Operation.ADD) {
                    unsent.add(new Delta(call.node(), call.value()));
                }
            }
            Delta delta = new Delta(value.packet().src(), value.number());
            PeerField.Value copy = copies.put(value.packet(), value);
            PeerField.Value earlier = previous.put(delta, value);
            if (delta.value == 0 || copy == null && unsent.remove(delta)) {
                continue;
            } else if (earlier == null) {
                return Optional.empty(); // no add had this delta, so the field holds something else
            } else if (copy != null) {
                duplicated = List.of(copy, value);
            } else {
                resent = List.of(earlier, value);
            }
            surplus += delta.value;
        }
        if (!read.isOffBy(surplus) || duplicated == null && !read.hasDistinctiveError()) {
            return Optional.empty();
        }
        if (duplicated != null) {
            return Optional.of(cause(duplicated, "arrives again", surplus, read));
        }
        return Optional.of(cause(resent, "the same delta", surplus, read));
    }

    private static Cause cause(List<PeerField.Value> pair, String note, long surplus, WrongRead read) {
        List<Step> steps = List.of(Steps.of(pair.get(0).delivery(), "arrives"), Steps.of(pair.get(1).delivery(), note),
                read.step());
        String finding = pair.get(0).packet().dest() + " received a delta twice. All repeated deltas come to "
                + surplus + ", which fits the excess of the read";
        return new Cause(CauseKind.APPLIED_TWICE, finding, steps,
                "Send each node's total instead of deltas, and merge by maximum.");
    }
}
