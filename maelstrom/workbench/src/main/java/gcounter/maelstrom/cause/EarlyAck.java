package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Names;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Evidence that a read overtook an add that was already acknowledged: its write to a store, or its way into the node's
 * memory. It counts only if the node caught up afterwards, so that no add was lost.
 */
final class EarlyAck {
    private EarlyAck() {
    }

    /** The read has to be no higher than the store. */
    static Optional<Cause> ofWrite(Trace trace, WrongRead read) {
        boolean storeLacked = trace.store().amountAt(read.call().begin()) < read.call().value() + read.minError();
        if (read.hasFallen() || !storeLacked || !read.isWithin(trace.store())) {
            return Optional.empty();
        }
        return Cause.clearest(read.adders(trace).stream().map(node -> examine(trace, node, read)));
    }

    private static Optional<Cause> examine(Trace trace, String node, WrongRead read) {
        long begin = read.call().begin();
        long acknowledged = trace.acknowledgedSum(node, begin);
        StoreLog store = trace.store();
        long written = store.addedBy(node, begin);
        if (written >= acknowledged) {
            return Optional.empty();
        }
        List<StoreLog.Write> later = store.writes().stream()
                .filter(write -> write.node().equals(node) && write.growth() > 0 && write.answer().sent() > begin)
                .toList();
        boolean catchesUp = later.stream().map(write -> write.answer().sent())
                .anyMatch(time -> store.addedBy(node, time) >= trace.acknowledgedSum(node, time));
        if (!catchesUp) {
            return Optional.empty();
        }
        ClientCall add = lastAddBefore(trace, node, read).orElseThrow();
        List<Step> steps = List.of(Steps.of(add.request(), "operation " + add.row()),
                Steps.of(add.reply(), "its adds come to " + acknowledged + ", its writes to " + written),
                Steps.of(read.call().request()), Steps.of(later.get(0), "its next write is applied"), read.step());
        String finding = node + " acknowledged an add before the store had it, and a read overtook the write";
        return Optional.of(new Cause(CauseKind.EARLY_ACK, finding, steps,
                "Send add_ok only after the store has confirmed the write."));
    }

    /**
     * Counts only if the node answered both operations from memory. A node may also apply an add in time and then lose
     * it. That is possible if it used a peer or a service, was killed, or received its own total from a peer.
     */
    static Optional<Cause> inMemory(Trace trace, WrongRead read) {
        String node = read.node();
        boolean usesService = trace.sentBy(node).stream().anyMatch(packet -> Names.isService(packet.dest()));
        boolean wasKilled = trace.lastKill(node, read.call().end()).isPresent();
        if (read.check() != Check.READS_BELOW_OWN_ADDS || usesService || wasKilled || !keepsEveryAdd(trace, node)) {
            return Optional.empty();
        }
        return lastAddBefore(trace, node, read)
                .filter(add -> !hasAsked(trace, add) && !hasAsked(trace, read.call()))
                .filter(add -> addedSinceLastEcho(trace, read) >= read.minError())
                .map(add -> appliedLate(trace, add, read));
    }

    /** Whether no read falls, and the node ends with all acknowledged adds. */
    private static boolean keepsEveryAdd(Trace trace, String node) {
        WorkloadResult workload = trace.workload();
        boolean hasFinalRead = trace.allCalls().anyMatch(call -> call.operation() == Operation.FINAL_READ
                && call.node().equals(node) && call.outcome() == Outcome.OK);
        return hasFinalRead && workload.errors().isEmpty() && workload.violationsOf(Check.READS_GOING_DOWN).isEmpty();
    }

    /** Whether the node got a reply to a request that it sent during an operation. */
    private static boolean hasAsked(Trace trace, ClientCall call) {
        return trace.sentDuring(call).stream().flatMap(request -> request.replies().stream())
                .anyMatch(reply -> reply.isDeliveredBy(call.end()));
    }

    /** The sum of the adds that the node acknowledged after the last message that may contain its own total. */
    private static long addedSinceLastEcho(Trace trace, WrongRead read) {
        List<Delivery> fromPeers = trace.receivedBy(read.node(), read.call().end()).stream()
                .filter(delivery -> delivery.packet().isBetweenNodes()).toList();
        List<String> echoing = fromPeers.stream().map(delivery -> delivery.packet().src()).distinct()
                .filter(peer -> mayEcho(trace, peer, read.node())).toList();
        long heard = fromPeers.stream().filter(delivery -> echoing.contains(delivery.packet().src()))
                .mapToLong(Delivery::time).max().orElse(Long.MIN_VALUE);
        return trace.addsAt(read.node()).stream()
                .filter(add -> add.isAcknowledged() && add.begin() > heard && add.end() <= read.call().begin())
                .mapToLong(ClientCall::value).sum();
    }

    /** Whether any message from a peer to a node may carry more than the peer's own adds. */
    private static boolean mayEcho(Trace trace, String peer, String node) {
        long ownAdds = trace.requestedSum(peer, Long.MAX_VALUE);
        return trace.sentBy(peer).stream().filter(packet -> packet.dest().equals(node))
                .anyMatch(packet -> !isOneNumberUpTo(ownAdds, packet));
    }

    /** Whether a message has a single number, which is within a bound and not labelled with the receiver's name. */
    private static boolean isOneNumberUpTo(long bound, Packet packet) {
        String body = packet.message().body();
        Collection<Long> numbers = packet.numbers().values();
        boolean mayListNodes = body.contains("[") || body.contains('"' + packet.dest() + '"');
        return !mayListNodes && numbers.size() == 1 && Iterables.getOnlyElement(numbers) <= bound;
    }

    private static Cause appliedLate(Trace trace, ClientCall add, WrongRead read) {
        long acknowledged = trace.acknowledgedSum(add.node(), read.call().begin());
        List<Step> steps = List.of(Steps.of(add.request(), "operation " + add.row()),
                Steps.of(add.reply(), "its adds come to " + acknowledged), Steps.of(read.call().request()),
                read.step());
        String finding = add.node() + " acknowledged an add before its reads included it. No add was lost in the end";
        return new Cause(CauseKind.EARLY_ACK, finding, steps,
                "Send add_ok only after the add is part of the value that reads return.");
    }

    private static Optional<ClientCall> lastAddBefore(Trace trace, String node, WrongRead read) {
        return Lists.reverse(trace.addsAt(node)).stream()
                .filter(add -> add.isAcknowledged() && add.value() > 0 && add.end() <= read.call().begin())
                .findFirst();
    }
}
