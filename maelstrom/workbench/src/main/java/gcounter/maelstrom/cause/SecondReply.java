package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.cluster.net.Names;
import java.util.List;
import java.util.Optional;

/** Evidence that a node answered a client's request twice. */
final class SecondReply {
    private SecondReply() {
    }

    static Optional<Cause> find(Trace trace) {
        return trace.packets().stream().filter(packet -> Names.isClient(packet.src()) && packet.replies().size() > 1)
                .findFirst().map(SecondReply::cause);
    }

    private static Cause cause(Packet request) {
        String type = request.type();
        List<Step> steps = List.of(Step.of(request), Step.of(request.replies().get(0), "the first reply to " + type),
                Step.of(request.replies().get(1), "the second reply to " + type));
        String advice = "Answer each request once.";
        if (type.equals("init")) {
            advice += " If your library sends init_ok by itself, your handler must not.";
        }
        return new Cause("second-reply", request.dest() + " answered " + type + " twice", steps, advice);
    }
}
