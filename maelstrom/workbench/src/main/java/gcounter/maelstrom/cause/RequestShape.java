package gcounter.maelstrom.cause;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.workload.Operation;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** The type, receiver and key of a request. A retry has the same shape as its first attempt. */
record RequestShape(String type, StoreLog.Key key) {
    private static final int SAMPLE_SIZE = 200;

    static RequestShape of(Packet request) {
        return new RequestShape(request.type(), StoreLog.Key.of(request));
    }

    /**
     * The requests that an operation's node sends in most successful operations of that type. Those of a timer fall
     * into an operation only by chance.
     */
    static Set<RequestShape> usualIn(Trace trace, ClientCall call, BiPredicate<Packet, ClientCall> isRequest) {
        String node = call.node();
        List<ClientCall> alike = call.operation() == Operation.ADD ? trace.addsAt(node) : trace.readsAt(node);
        List<ClientCall> sample = alike.stream().filter(ClientCall::isAcknowledged).limit(SAMPLE_SIZE).toList();
        Multiset<RequestShape> shapes = HashMultiset.create();
        for (ClientCall each : sample) {
            trace.sentDuring(each).stream().filter(packet -> isRequest.test(packet, each)).map(RequestShape::of)
                    .distinct().forEach(shapes::add);
        }
        shapes.entrySet().removeIf(shape -> shape.getCount() <= sample.size() / 2);
        return shapes.elementSet();
    }
}
