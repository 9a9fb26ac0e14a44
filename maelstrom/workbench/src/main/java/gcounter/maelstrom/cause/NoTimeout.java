package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Evidence that a client timed out because its node waited for a reply that the network had lost. It counts only if
 * such operations usually wait for that reply, and if the node had time to retry it, but did not.
 */
final class NoTimeout {
    private NoTimeout() {
    }

    /** @param call an operation that did not succeed, and whose request is in the journal */
    static Optional<Cause> find(Trace trace, ClientCall call) {
        if (!call.hasTimedOut() || !trace.isRecorded(call.end()) || call.hasReply()) {
            return Optional.empty();
        }
        Set<RequestShape> awaited = RequestShape.usualIn(trace, call, NoTimeout::isAnsweredDuring);
        // Whatever touches a key of the operation may be its retry. Requests for other keys may come from a timer.
        Set<StoreLog.Key> keys = awaited.stream().map(RequestShape::key).collect(Collectors.toSet());
        List<Packet> requests = trace.sentDuring(call).stream()
                .filter(packet -> trace.isRequest(packet) && keys.contains(StoreLog.Key.of(packet))).toList();
        long halfway = (call.begin() + call.end()) / 2;
        return requests.stream().filter(Packet::isExchangeLost).findFirst()
                .filter(lost -> lost.sent() < halfway && isLastToItsReceiver(lost, requests))
                .filter(lost -> awaited.contains(RequestShape.of(lost)))
                .map(lost -> cause(lost, call));
    }

    /** A node that writes a log, for example, answers its clients without the reply. */
    private static boolean isAnsweredDuring(Packet request, ClientCall call) {
        return request.replies().stream().anyMatch(reply -> reply.isDeliveredBy(call.end() - 1));
    }

    private static boolean isLastToItsReceiver(Packet request, List<Packet> all) {
        return all.stream().noneMatch(other -> other.id() > request.id() && other.dest().equals(request.dest()));
    }

    private static Cause cause(Packet lost, ClientCall call) {
        List<Step> steps = new ArrayList<>(Steps.ofExchange(lost));
        steps.add(Steps.ofRequest(call));
        steps.add(Steps.ofFailure(call));
        String finding = call.node() + " got no reply from " + lost.dest() + ", and never answered its client";
        Cause cause = new Cause(CauseKind.NO_TIMEOUT, finding, steps,
                "Each request needs a timeout. When that expires, release any lock, and retry or answer the client "
                + "with an error.");
        return cause.about(call);
    }
}
