package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;

/** The type, receiver and key of a request. A retry has the same shape as its first attempt. */
record RequestShape(String type, StoreLog.Key key) {
    static RequestShape of(Packet request) {
        return new RequestShape(request.type(), StoreLog.Key.of(request));
    }

    static boolean areAlike(Packet one, Packet other) {
        return of(one).equals(of(other));
    }
}
