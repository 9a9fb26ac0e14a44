package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.services.message.Names;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Evidence that a node answered a client's request twice. */
final class SecondReply {
    private SecondReply() {
    }

    /** Finds the earliest second reply. */
    static Optional<Cause> find(Trace trace) {
        return earliest(trace.packets().stream());
    }

    static Optional<Cause> toInit(Trace trace) {
        return earliest(trace.packets().stream().filter(packet -> packet.type().equals("init")));
    }

    private static Optional<Cause> earliest(Stream<Packet> requests) {
        return requests.filter(request -> Names.isClient(request.src()) && request.replies().size() > 1)
                .min(Comparator.comparingLong(request -> request.replies().get(1).id())).map(SecondReply::cause);
    }

    private static Cause cause(Packet request) {
        String type = request.type();
        List<Step> steps = List.of(Steps.of(request), Steps.of(request.replies().get(0), "the first reply to " + type),
                Steps.of(request.replies().get(1), "the second reply to " + type));
        String advice = "Answer each request once.";
        if (type.equals("init")) {
            advice += " If your library sends init_ok by itself, your handler must not.";
        }
        return new Cause(CauseKind.SECOND_REPLY, request.dest() + " answered " + type + " twice", steps, advice);
    }
}
