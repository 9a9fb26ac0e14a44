package gcounter.maelstrom.cause;

import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.services.message.Names;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Evidence that a node died of a second reply to one request. All of these must hold:
 * <ul>
 * <li>The node still sent a message after the first reply had arrived.
 * <li>It had never outlived a second reply, and no message of a new type came before this one.
 * <li>It had lost no request, so no timeout of its own has ended it.
 * </ul>
 */
final class Crash {
    private Crash() {
    }

    /** @param crash the moment at which the workbench noticed it */
    static Optional<Cause> find(Trace trace, Step crash) {
        String node = crash.who();
        if (!trace.isRecorded(crash.time()) || trace.firstLostRequest(node, 0, crash.time()).isPresent()) {
            return Optional.empty();
        }
        long killed = trace.lastKill(node, crash.time()).map(Downtime::time).orElse(Long.MIN_VALUE);
        List<Delivery> input = trace.receivedBy(node, crash.time()).stream()
                .dropWhile(delivery -> delivery.time() <= killed).toList();
        // The node reads its input in order, so it outlived everything up to the last request that it answered.
        int lastOutlived = Lists.transform(input, Crash::isAnsweredRequest).lastIndexOf(true);
        Set<String> outlivedTypes = new HashSet<>();
        Map<Packet, Delivery> firstReplies = new HashMap<>();
        for (int i = 0; i < input.size(); i++) {
            Packet packet = input.get(i).packet();
            Delivery first = packet.request() == null ? null : firstReplies.putIfAbsent(packet.request(), input.get(i));
            if (first != null) {
                boolean isFatal = i > lastOutlived && trace.sentBy(node).getLast().sent() > first.time();
                return isFatal ? Optional.of(cause(first, input.get(i), crash)) : Optional.empty();
            } else if (i <= lastOutlived) {
                outlivedTypes.add(packet.type());
            } else if (!outlivedTypes.contains(packet.type())) {
                break;
            }
        }
        return Optional.empty();
    }

    private static boolean isAnsweredRequest(Delivery delivery) {
        return Names.isClient(delivery.packet().src()) && !delivery.packet().replies().isEmpty();
    }

    private static Cause cause(Delivery first, Delivery second, Step crash) {
        List<Step> steps = List.of(Steps.of(first.packet().request()), Steps.of(first, "the first reply"),
                Steps.of(second, "the second reply"), crash);
        String finding = crash.who() + " failed after it got a second reply to one request";
        return new Cause(CauseKind.CRASH_ON_DUPLICATE, finding, steps,
                "The network may duplicate messages. Ignore a reply that nothing waits for.");
    }
}
