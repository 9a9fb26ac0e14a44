package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The requests that a node sent by itself: during the test, and while it owed no client a reply. Immutable. */
final class Polls {
    private final List<Packet> requests;
    private final Set<RequestShape> shapes;

    private record RequestShape(String type, StoreLog.Key key) {
        static RequestShape of(Packet request) {
            return new RequestShape(request.type(), StoreLog.Key.of(request));
        }
    }

    Polls(Trace trace, String node) {
        RangeSet<Long> serving = TreeRangeSet.create();
        for (ClientCall call : Iterables.concat(trace.addsAt(node), trace.readsAt(node))) {
            long id = call.request().id();
            serving.add(call.request().replies().isEmpty() ? Range.atLeast(id) : Range.closed(id, call.reply().id()));
        }
        requests = trace.sentBy(node).stream().filter(trace::isRequest)
                .filter(request -> request.sent() > 0 && !serving.contains(request.id())).toList();
        shapes = requests.stream().map(RequestShape::of).collect(Collectors.toSet());
    }

    /** Whether two requests have the same type, receiver and key. */
    static boolean areAlike(Packet one, Packet other) {
        return RequestShape.of(one).equals(RequestShape.of(other));
    }

    /** In the order of sending. */
    List<Packet> requests() {
        return requests;
    }

    /** Whether a request looks like one of the polls. */
    boolean resemble(Packet request) {
        return shapes.contains(RequestShape.of(request));
    }
}
