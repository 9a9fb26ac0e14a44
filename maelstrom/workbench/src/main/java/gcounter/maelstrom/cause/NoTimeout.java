package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Evidence that a client timed out because its node waited for a reply that the network had lost. It counts only if the
 * node did not retry. Its {@link Polls} are no retries of other requests.
 */
final class NoTimeout {
    private NoTimeout() {
    }

    /** @param call an operation that timed out */
    static Optional<Cause> find(Trace trace, ClientCall call) {
        if (!call.request().replies().isEmpty()) {
            return Optional.empty();
        }
        List<Packet> requests = trace.sentDuring(call).stream()
                .filter(packet -> packet.request() == null)
                .filter(packet -> trace.isRequest(packet) || packet.field("msg_id").isNumber())
                .toList();
        Polls polls = new Polls(trace, call);
        // Whatever touches a key of the operation may be its retry.
        Set<StoreLog.Key> ownKeys = requests.stream().filter(request -> !polls.canExplain(request))
                .map(StoreLog.Key::of).collect(Collectors.toSet());
        List<Packet> own = requests.stream().filter(request -> ownKeys.contains(StoreLog.Key.of(request))).toList();
        return during(trace, call, own).filter(cause -> !cause.ambiguous())
                .or(() -> during(trace, call, requests)) // the operation may wait for a poll
                .or(() -> before(trace, call, polls));
    }

    /**
     * Looks among requests that the node sent during the operation. After the lost one, it may have sent more to that
     * receiver only while it served other clients. An error reply might have stopped it then, so there must be none.
     */
    private static Optional<Cause> during(Trace trace, ClientCall call, List<Packet> requests) {
        Packet lost = requests.stream().filter(Packet::isExchangeLost)
                .filter(request -> FailedRequest.of(trace, request, call.end()).isPresent()).findFirst().orElse(null);
        if (lost == null) {
            return Optional.empty();
        }
        List<Packet> later = requests.stream()
                .filter(packet -> packet.id() > lost.id() && packet.dest().equals(lost.dest())).toList();
        List<ClientCall> others = trace.concurrentWith(call);
        // Without retries, each further loss costs one more operation.
        long laterLosses = later.stream().filter(Packet::isExchangeLost).count();
        long otherFailures = others.stream().filter(other -> other.outcome() != Outcome.OK).count();
        boolean hasErrors = requests.stream().flatMap(request -> request.replies().stream()).anyMatch(Packet::isError);
        boolean mayHaveRetried = !later.isEmpty() && (others.isEmpty() || hasErrors);
        if (laterLosses > otherFailures || mayHaveRetried) {
            return Optional.empty();
        }
        return Optional.of(cause(lost, call).ambiguousIf(!later.isEmpty()));
    }

    /** Looks for a poll that blocks the clients too, as under a lock: the node answered none of them after it. */
    private static Optional<Cause> before(Trace trace, ClientCall call, Polls polls) {
        List<Packet> sent = trace.sentBy(call.node());
        long lastAnswer = sent.stream().filter(packet -> Names.isClient(packet.dest())).mapToLong(Packet::id).max()
                .orElse(Long.MAX_VALUE);
        return polls.requests().stream()
                .filter(poll -> poll.id() > lastAnswer && poll.id() < call.request().id())
                .filter(poll -> isFirstLossAndLastTry(poll, sent)).findFirst()
                .map(lost -> cause(lost, call).ambiguousIf(true));
    }

    /** A node that has outlived the loss of a like request, or sends another, has a timeout. */
    private static boolean isFirstLossAndLastTry(Packet request, List<Packet> sent) {
        if (!request.isExchangeLost()) {
            return false;
        }
        return sent.stream().filter(other -> !other.equals(request) && RequestShape.areAlike(other, request))
                .allMatch(other -> other.id() < request.id() && !other.isExchangeLost());
    }

    private static Cause cause(Packet lost, ClientCall call) {
        List<Step> steps = new ArrayList<>(Steps.ofExchange(lost));
        steps.add(Steps.of(call.request(), "operation " + call.row()));
        steps.add(Steps.event(call.end(), call.client(), "gives up"));
        String finding = call.node() + " got no reply from " + lost.dest() + ", and never answered its client";
        Cause cause = new Cause(CauseKind.NO_TIMEOUT, finding, steps,
                "Each request needs a timeout. When that expires, release any lock, and retry or answer the client "
                + "with an error.");
        return cause.about(call);
    }
}
