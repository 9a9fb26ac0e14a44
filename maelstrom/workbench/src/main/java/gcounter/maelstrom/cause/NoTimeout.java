package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evidence that a client timed out because its node waited for a reply that the network had lost. It counts only if the
 * node did not retry: it sent nothing more to that receiver, or only while it served other clients. In the second
 * case an error reply might have stopped it as well, so there must be none.
 */
final class NoTimeout {
    private NoTimeout() {
    }

    /** @param call an operation that timed out */
    static Optional<Cause> find(Trace trace, ClientCall call) {
        List<Packet> requests = trace.sentDuring(call).stream()
                .filter(packet -> packet.request() == null)
                .filter(packet -> trace.isRequest(packet) || packet.field("msg_id").isNumber())
                .toList();
        Packet lost = requests.stream().filter(Packet::isExchangeLost)
                .filter(request -> FailedRequest.of(trace, request, call.end()).isPresent()).findFirst().orElse(null);
        if (lost == null || !call.request().replies().isEmpty()) {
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
        List<Step> steps = new ArrayList<>(Steps.ofExchange(lost));
        steps.add(Steps.of(call.request(), "operation " + call.row()));
        steps.add(Steps.event(call.end(), call.client(), "gives up"));
        String finding = call.node() + " got no reply from " + lost.dest() + ", and never answered its client";
        Cause cause = new Cause(CauseKind.NO_TIMEOUT, finding, steps,
                "Give each request a timeout. Then retry it, or answer the client with an error.");
        return Optional.of(cause.about(call).ambiguousIf(!later.isEmpty()));
    }
}
