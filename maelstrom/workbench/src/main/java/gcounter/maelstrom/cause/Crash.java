package gcounter.maelstrom.cause;

import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Evidence on a node that crashed: a repeated message that it did not outlive, a fault, or its last messages. */
final class Crash {
    private static final int LAST_MESSAGES = 4;

    private Crash() {
    }

    /** @param crash the moment at which the workbench noticed it */
    static Cause explain(Trace trace, Step crash) {
        String node = crash.who();
        List<Delivery> deliveries = trace.receivedBy(node, crash.time());
        if (hasRejectedInit(deliveries)) {
            return withoutDuplicate(trace, crash);
        }
        // The node reads its input in order, so it outlived everything before the last request that it answered.
        int lastAnswered = -1;
        for (int i = 0; i < deliveries.size(); i++) {
            Packet packet = deliveries.get(i).packet();
            if (Names.isClient(packet.src()) && !packet.replies().isEmpty()) {
                lastAnswered = i;
            }
        }
        Map<Packet, Delivery> firstReplies = new HashMap<>();
        Set<String> outlivedTypes = new HashSet<>();
        for (int i = 0; i < deliveries.size(); i++) {
            Packet reply = deliveries.get(i).packet();
            if (reply.request() == null || firstReplies.putIfAbsent(reply.request(), deliveries.get(i)) == null) {
                continue;
            }
            if (i < lastAnswered) {
                outlivedTypes.add(reply.type());
            } else if (!outlivedTypes.contains(reply.type())) {
                boolean isPrompt = crash.time() - deliveries.get(i).time() <= trace.longestRoundTrip();
                if (!(isPrompt && outlivedTypes.isEmpty()) && mayHaveTimedOut(trace, crash)) {
                    break;
                }
                Cause cause = secondReply(firstReplies.get(reply.request()), deliveries.get(i), crash);
                return cause.ambiguousIf(!outlivedTypes.isEmpty());
            }
        }
        return withoutDuplicate(trace, crash);
    }

    /** Such a node has not crashed: its reply ended the test. */
    private static boolean hasRejectedInit(List<Delivery> deliveries) {
        return deliveries.stream().map(Delivery::packet).filter(packet -> packet.type().equals("init"))
                .flatMap(init -> init.replies().stream()).anyMatch(Packet::isError);
    }

    /** Whether the node lacked a reply, so that a timeout of its own may have ended it. */
    private static boolean mayHaveTimedOut(Trace trace, Step crash) {
        return FailedRequest.openAmong(trace, trace.sentBy(crash.who()), crash.time()).stream()
                .anyMatch(FailedRequest::isUnanswered);
    }

    private static Cause withoutDuplicate(Trace trace, Step crash) {
        return LastFault.beforeCrash(trace, crash).orElseGet(() -> lastMessages(trace, crash.who(), crash));
    }

    private static Cause secondReply(Delivery first, Delivery second, Step crash) {
        List<Step> steps = List.of(Steps.of(first.packet().request()), Steps.of(first, "the first reply"),
                Steps.of(second, "the second reply"), crash);
        String finding = crash.who() + " failed after it got a second reply to one request";
        return new Cause(CauseKind.CRASH_ON_DUPLICATE, finding, steps,
                "The network may duplicate messages. Ignore a reply that nothing waits for.");
    }

    private static Cause lastMessages(Trace trace, String node, Step crash) {
        List<Step> steps = new ArrayList<>(List.of(crash));
        Lists.reverse(trace.packets()).stream()
                .filter(packet -> packet.src().equals(node) || packet.dest().equals(node))
                .limit(LAST_MESSAGES).map(Steps::of).forEach(steps::add);
        return new Cause(CauseKind.UNKNOWN, "No message shows a known cause. These are the last ones of " + node, steps,
                Unexplained.whereToLook(node));
    }
}
