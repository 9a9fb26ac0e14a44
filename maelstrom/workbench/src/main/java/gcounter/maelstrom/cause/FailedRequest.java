package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A node's request to a store or a peer that went wrong.
 *
 * @param error the error reply that arrived first, or null if no reply arrived
 */
record FailedRequest(Packet request, Packet error) {
    /** Whether the request had failed at a time, and how. A reply that may still be on its way is no failure. */
    static Optional<FailedRequest> of(Trace trace, Packet request, long time) {
        Optional<Packet> first = request.replies().stream().filter(reply -> reply.isDeliveredBy(time))
                .min(Comparator.comparingLong(Packet::arrival));
        if (first.isPresent()) {
            return first.filter(Packet::isError).map(error -> new FailedRequest(request, error));
        }
        boolean isOverdue = time - request.sent() > trace.longestRoundTrip();
        return isOverdue ? Optional.of(new FailedRequest(request, null)) : Optional.empty();
    }

    /**
     * The failures among some messages of a node that it had not overcome at a time. A node overcomes a failure when a
     * like request succeeds. With concurrent clients that may be another client's request, so a lost reply stays.
     */
    static List<FailedRequest> openAmong(Trace trace, List<Packet> sent, long time) {
        List<FailedRequest> open = new ArrayList<>();
        for (Packet request : sent) {
            if (!trace.isRequest(request)) {
                continue;
            }
            Optional<FailedRequest> failure = of(trace, request, time);
            if (failure.isPresent()) {
                open.add(failure.get());
            } else if (request.replies().stream().anyMatch(reply -> reply.isDeliveredBy(time))) {
                open.removeIf(earlier -> RequestShape.areAlike(earlier.request, request)
                        && !(earlier.isUnanswered() && trace.hasConcurrentClients()));
            }
        }
        return open;
    }

    boolean isUnanswered() {
        return error == null;
    }

    /** The failure as a clause, such as "the network lost its request to seq-kv". */
    String clause() {
        String peer = request.dest();
        if (error != null) {
            return peer + " answered its request with error " + error.field("code").asLong();
        } else if (!request.isDelivered()) {
            return "the network lost its request to " + peer;
        } else if (request.isExchangeLost()) {
            return "the network lost the reply to its request to " + peer;
        }
        return "its request to " + peer + " got no reply";
    }

    List<Step> steps() {
        if (error != null) {
            return List.of(Steps.of(request), Steps.of(error));
        }
        return request.replies().isEmpty() && request.isDelivered() ? List.of(Steps.of(request, "no reply"))
                : Steps.ofExchange(request);
    }
}
