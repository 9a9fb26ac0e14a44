package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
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
 * Finds evidence that a node acknowledged an add too early, so that a later read missed the add. The node sent {@code
 * add_ok} either before the store had the add ({@link #ofWrite}), or before its own memory had the add ({@link
 * #inMemory}). Both diagnoses require that the node caught up afterwards, because otherwise the add was lost and not
 * merely late.
 */
final class EarlyAck {
    private EarlyAck() {
    }

    /**
     * Finds an add that was acknowledged before it was written to the store. Applies only if the store held too little
     * for a correct answer when the read began. Does not apply if the read is lower than an earlier read at its node,
     * or higher than any total that the store had held when the read ended.
     */
    static Optional<Cause> ofWrite(Trace trace, WrongRead read) {
        boolean storeLacked = trace.store().amountAt(read.call().begin()) < read.call().value() + read.minError();
        if (read.hasFallen() || !storeLacked || !read.isWithin(trace.store())) {
            return Optional.empty();
        }
        return Cause.first(read.adders(trace).stream().map(node -> examine(trace, node, read)));
    }

    /** Blames a node that had acknowledged more than it had written when the read began, and caught up later. */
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
        List<Step> steps = List.of(Steps.ofRequest(add),
                Steps.of(add.reply(), "its adds come to " + acknowledged + ", its writes to " + written),
                Steps.of(read.call().request()), Steps.of(later.getFirst(), "its next write is applied"), read.step());
        String finding = node + " acknowledged an add before the store had it, and a read overtook the write";
        return Optional.of(new Cause(CauseKind.EARLY_ACK, finding, steps,
                "Send add_ok only after the store has confirmed the write."));
    }

    /**
     * Finds an add that was acknowledged before the node applied it in memory. Applies only if the node answered both
     * the add and the read from memory. The node could also have applied the add in time and then lost it. So the
     * diagnosis does not apply if the node used a service, was killed, or may have had the add overwritten by an old
     * copy of its own total from a peer.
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

    /** Whether no read went down, the node answered a final read, and no final read was wrong. */
    private static boolean keepsEveryAdd(Trace trace, String node) {
        WorkloadResult workload = trace.workload();
        boolean hasFinalRead = trace.allCalls().anyMatch(call -> call.operation() == Operation.FINAL_READ
                && call.node().equals(node) && call.outcome() == Outcome.OK);
        return hasFinalRead && workload.errors().isEmpty() && workload.violationsOf(Check.READS_GOING_DOWN).isEmpty();
    }

    /** Whether the node sent a request during an operation, and received the reply before the operation ended. */
    private static boolean hasAsked(Trace trace, ClientCall call) {
        return trace.sentDuring(call).stream().flatMap(request -> request.replies().stream())
                .anyMatch(reply -> reply.isDeliveredBy(call.end()));
    }

    /**
     * Returns the sum of the adds that the node received after the last echo and acknowledged before the read. An echo
     * is a message from a peer that may contain the node's own total.
     */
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

    /**
     * Whether a message contains exactly one number, that number is at most {@code bound}, and the message contains
     * neither an array nor the receiver's name.
     */
    private static boolean isOneNumberUpTo(long bound, Packet packet) {
        String body = packet.message().body();
        Collection<Long> numbers = packet.numbers().values();
        boolean mayListNodes = body.contains("[") || body.contains('"' + packet.dest() + '"');
        return !mayListNodes && numbers.size() == 1 && Iterables.getOnlyElement(numbers) <= bound;
    }

    private static Cause appliedLate(Trace trace, ClientCall add, WrongRead read) {
        long acknowledged = trace.acknowledgedSum(add.node(), read.call().begin());
        List<Step> steps = List.of(Steps.ofRequest(add),
                Steps.of(add.reply(), "its adds come to " + acknowledged), Steps.of(read.call().request()),
                read.step());
        String finding = add.node() + " acknowledged an add before its reads included it. No add was lost in the end";
        return new Cause(CauseKind.EARLY_ACK, finding, steps,
                "Send add_ok only after the add is part of the value that reads return.");
    }

    private static Optional<ClientCall> lastAddBefore(Trace trace, String node, WrongRead read) {
        return trace.addsAt(node).reversed().stream()
                .filter(add -> add.isAcknowledged() && add.value() > 0 && add.end() <= read.call().begin())
                .findFirst();
    }
}
