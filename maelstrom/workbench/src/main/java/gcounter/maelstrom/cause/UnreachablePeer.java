package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Evidence that a node left a peer or a key out of a read, because its request got no reply. The read must fit that:
 * it is no higher than the adds of all other nodes, and the missing ones cover its error.
 */
final class UnreachablePeer {
    private UnreachablePeer() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        ClientCall call = read.call();
        Set<RequestShape> usual = RequestShape.usualIn(trace, call, (packet, other) -> packet.request() == null);
        List<Packet> unanswered = trace.sentDuring(call).stream()
                .filter(packet -> usual.contains(RequestShape.of(packet)) && isUnanswered(trace, packet, call))
                .filter(packet -> !ownersBehind(trace, packet).isEmpty())
                .sorted(Comparator.comparing(packet -> !packet.isExchangeLost())).toList();
        Set<String> missing = new HashSet<>();
        for (Packet request : unanswered) {
            missing.addAll(ownersBehind(trace, request));
            if (fits(trace, read, ownersBehind(trace, request)) || fits(trace, read, missing)) {
                return Optional.of(cause(request, read));
            }
        }
        return Optional.empty();
    }

    private static boolean isUnanswered(Trace trace, Packet request, ClientCall read) {
        if (request.isDelivered() && request.replies().isEmpty()) { // the peer may answer without in_reply_to
            return trace.receivedBy(read.node(), read.end()).reversed().stream()
                    .takeWhile(delivery -> delivery.time() >= request.sent())
                    .noneMatch(delivery -> delivery.packet().src().equals(request.dest()));
        }
        return request.replies().stream().noneMatch(reply -> reply.isDeliveredBy(read.end()));
    }

    /** The nodes whose adds the reply would have brought: the peer itself, or the writers of the key. */
    private static Set<String> ownersBehind(Trace trace, Packet request) {
        if (request.isBetweenNodes()) {
            return Set.of(request.dest());
        }
        if (!request.type().equals("read") || !request.isExchangeLost()) {
            return Set.of();
        }
        return trace.store().writersOf(StoreLog.Key.of(request));
    }

    private static boolean fits(Trace trace, WrongRead read, Set<String> missing) {
        ClientCall call = read.call();
        long leftOut = 0;
        long least = 0;
        long most = 0;
        for (String node : trace.nodes()) {
            if (missing.contains(node)) {
                leftOut += trace.requestedSum(node, call.end());
            } else {
                least += trace.acknowledgedSum(node, call.begin());
                most += trace.requestedSum(node, call.end());
            }
        }
        return leftOut >= read.minError() && call.value() >= least && call.value() <= most;
    }

    private static Cause cause(Packet request, WrongRead read) {
        List<Step> steps = new ArrayList<>(List.of(Steps.of(read.call().request()), read.step()));
        if (request.isExchangeLost()) {
            steps.addAll(Steps.ofExchange(request));
        } else {
            steps.add(Steps.of(request, "no reply before the read ended"));
        }
        String finding = read.node() + " answered a read without a reply from " + request.dest()
                + ", and the value lacks that part";
        return new Cause(CauseKind.UNREACHABLE_PEER, finding, steps,
                "A missing reply is not 0. Use the last total that you saw, or answer with an error.");
    }
}
