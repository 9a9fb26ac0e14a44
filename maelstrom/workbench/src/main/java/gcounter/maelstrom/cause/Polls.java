package gcounter.maelstrom.cause;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.workload.Operation;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The requests that a node sent by itself: during the test, and while it owed no client a reply. Immutable. */
final class Polls {
    private static final int SAMPLED_CALLS = 200;

    private final List<Packet> requests;
    /** The shapes of the polls that most operations of the kind don't need. */
    private final Set<RequestShape> shapes;

    /** @param stuck an operation that the node did not answer */
    Polls(Trace trace, ClientCall stuck) {
        String node = stuck.node();
        RangeSet<Long> serving = TreeRangeSet.create();
        for (ClientCall call : Iterables.concat(trace.addsAt(node), trace.readsAt(node))) {
            long id = call.request().id();
            serving.add(call.request().replies().isEmpty() ? Range.atLeast(id) : Range.closed(id, call.reply().id()));
        }
        requests = trace.sentBy(node).stream().filter(trace::isRequest)
                .filter(request -> request.sent() > 0 && !serving.contains(request.id())).toList();
        shapes = notNeededBy(trace, stuck, requests);
    }

    /** A retry repeats what the operation needs, such as a barrier or a read, even if the polls have that too. */
    private static Set<RequestShape> notNeededBy(Trace trace, ClientCall stuck, List<Packet> polls) {
        List<ClientCall> calls = stuck.operation() == Operation.ADD ? trace.addsAt(stuck.node())
                : trace.readsAt(stuck.node());
        List<ClientCall> answered = calls.stream().filter(ClientCall::isAcknowledged).limit(SAMPLED_CALLS).toList();
        Multiset<RequestShape> needed = HashMultiset.create();
        for (ClientCall call : answered) {
            trace.sentDuring(call).stream().map(RequestShape::of).distinct().forEach(needed::add);
        }
        return polls.stream().map(RequestShape::of).filter(shape -> 2 * needed.count(shape) < answered.size())
                .collect(Collectors.toSet());
    }

    /** In the order of sending. */
    List<Packet> requests() {
        return requests;
    }

    /** Whether a request during the operation looks like a poll, and not like the operation's own. */
    boolean canExplain(Packet request) {
        return shapes.contains(RequestShape.of(request));
    }
}
