package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.Call;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.cluster.net.Names;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Evidence that a client timed out because its node waited for a reply that the network had lost. It counts only if the
 * node did not retry: it sent nothing more to that receiver, or only while it served other clients.
 */
final class NoTimeout {
    private NoTimeout() {
    }

    /** @param timedOut the first operations that timed out */
    static Optional<Cause> find(Trace trace, List<Call> timedOut) {
        Set<String> requestTypes = trace.packets().stream().filter(packet -> !packet.replies().isEmpty())
                .map(Packet::type).collect(Collectors.toSet());
        return Cause.clearest(timedOut.stream().map(call -> examine(trace, call, requestTypes)));
    }

    private static Optional<Cause> examine(Trace trace, Call call, Set<String> requestTypes) {
        List<Packet> requests = trace.sentDuring(call).stream().filter(packet -> packet.request() == null)
                .filter(packet -> Names.isService(packet.dest()) || requestTypes.contains(packet.type())
                        || packet.field("msg_id").isNumber())
                .toList();
        Packet lost = requests.stream().filter(Packet::isExchangeLost).findFirst().orElse(null);
        if (lost == null || !call.request().replies().isEmpty()) {
            return Optional.empty();
        }
        List<Packet> later = requests.stream()
                .filter(packet -> packet.id() > lost.id() && packet.dest().equals(lost.dest())).toList();
        List<Call> others = trace.concurrentWith(call);
        // Without retries, each further loss costs one more operation.
        long laterLosses = later.stream().filter(Packet::isExchangeLost).count();
        long otherFailures = others.stream().filter(other -> other.outcome() != Outcome.OK).count();
        if (laterLosses > otherFailures || others.isEmpty() && !later.isEmpty()) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>(Step.ofExchange(lost));
        steps.add(Step.of(call.request(), "operation " + call.row()));
        steps.add(Step.event(call.end(), call.client(), "gives up"));
        String finding = call.node() + " got no reply from " + lost.dest() + ", and never answered its client";
        Cause cause = new Cause("no-timeout", finding, steps,
                "Give each request a timeout. Then retry it, or answer the client with an error.");
        return Optional.of(cause.about(call).ambiguousIf(!later.isEmpty()));
    }
}
