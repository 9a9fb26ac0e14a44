package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The last fault and the last failed request before a node crashed, failed an operation or got stuck. It leaves out
 * those that the node has visibly overcome. The order of events is a fact, but it does not show the mistake, so there
 * is no advice beyond where to look.
 */
final class LastFault {
    /** A node's own timeouts are shorter than this, or its clients would give up first. */
    private static final long RECENT = TimeUnit.NANOSECONDS.toMicros(Clients.TIMEOUT);

    private LastFault() {
    }

    /** @param crash the event of the failure */
    static Optional<Cause> beforeCrash(Trace trace, Step crash) {
        String node = crash.who();
        long time = crash.time();
        long started = trace.lastKill(node, time).map(Downtime::time).orElse(Long.MIN_VALUE);
        List<Packet> asked = trace.receivedBy(node, time).stream().map(Delivery::packet)
                .filter(packet -> Names.isClient(packet.src()) && packet.sent() > started).toList();
        List<Packet> sent = trace.sentBy(node).stream().filter(packet -> packet.sent() > started).toList();
        List<FailedRequest> open = FailedRequest.openAmong(trace, sent, time);

        long busySince = busySince(asked, time);
        List<FailedRequest> pending = open.stream().filter(failed -> failed.request().id() > busySince).toList();
        Optional<FailedRequest> inBackground = Lists.reverse(open).stream()
                .filter(failed -> failed.isUnanswered() && time - failed.request().sent() < RECENT).findFirst();

        List<Step> steps = new ArrayList<>(List.of(crash));
        Optional<Packet> last = Optional.ofNullable(Iterables.getLast(asked, null));
        last.filter(request -> request.type().equals("init")).ifPresent(init -> steps.addAll(Steps.ofExchange(init)));
        Optional<FailedRequest> request = likeliest(pending).or(() -> inBackground);
        return describe(node, node + " failed", faultBefore(trace, crash), request, steps);
    }

    /** The same for a crash that the journal does not reach. */
    static Optional<Cause> beforeUnrecordedCrash(Trace trace, Step crash) {
        String node = crash.who();
        return describe(node, node + " failed", faultBefore(trace, crash), Optional.empty(), List.of(crash));
    }

    private static Optional<Downtime> faultBefore(Trace trace, Step crash) {
        return trace.lastDowntime(crash.who(), crash.time()).filter(fault -> !isOvercome(trace, fault));
    }

    /** The id of the oldest request that the node may have been serving at a time. */
    private static long busySince(List<Packet> asked, long time) {
        long since = Long.MIN_VALUE;
        for (Packet request : asked) {
            if (!request.replies().isEmpty()) {
                since = request.id();
            } else if (time - request.sent() < 2 * RECENT) {
                return request.id();
            }
        }
        return since;
    }

    /** @param call an operation that did not succeed, and whose messages are in the journal */
    static Optional<Cause> beforeFailure(Trace trace, ClientCall call) {
        List<Step> steps = new ArrayList<>(List.of(Steps.of(call.request(), "operation " + call.row())));
        Optional<Packet> reply = call.request().replies().stream().filter(each -> each.sent() <= call.end())
                .findFirst();
        steps.add(reply.map(Steps::of).orElse(Steps.event(call.end(), call.client(), "gives up")));
        Optional<Downtime> fault = trace.lastDowntime(call.node(), call.end())
                .filter(each -> each.end() >= call.begin() || !isOvercome(trace, each));
        Optional<FailedRequest> request = likeliest(FailedRequest.openAmong(trace, trace.sentDuring(call), call.end()));
        String event = call.node() + (reply.isPresent() ? " failed operation " : " did not answer operation ")
                + call.row();
        boolean mayBeAnothers = request.isPresent() && !trace.concurrentWith(call).isEmpty();
        return describe(call.node(), event, fault, request, steps)
                .map(cause -> cause.about(call).ambiguousIf(mayBeAnothers));
    }

    /** Whether the node has served both an add and a read since. The history has that even beyond the journal. */
    private static boolean isOvercome(Trace trace, Downtime fault) {
        return trace.allCalls()
                .filter(call -> call.node().equals(fault.node()) && call.outcome() == Outcome.OK)
                .filter(call -> call.begin() > fault.end())
                .map(call -> call.operation().label()).distinct().limit(2).count() == 2;
    }

    /** A node's oldest timeout fires first. An error takes effect at once, so the last one counts. */
    private static Optional<FailedRequest> likeliest(List<FailedRequest> failures) {
        Optional<FailedRequest> unanswered = failures.stream().filter(FailedRequest::isUnanswered).findFirst();
        return unanswered.or(() -> Lists.reverse(failures).stream().findFirst());
    }

    private static Optional<Cause> describe(String node, String event, Optional<Downtime> fault,
                                            Optional<FailedRequest> request, List<Step> shown) {
        List<String> clauses = new ArrayList<>();
        List<Step> steps = new ArrayList<>(shown);
        fault.ifPresent(downtime -> {
            clauses.add(downtime.isKill() ? "it was killed" : "it was paused");
            steps.add(Steps.of(downtime));
        });
        request.ifPresent(failed -> {
            clauses.add(failed.clause());
            steps.addAll(failed.steps());
        });
        if (clauses.isEmpty()) {
            return Optional.empty();
        }
        String finding = event + " after " + String.join(", and after ", clauses);
        return Optional.of(new Cause(CauseKind.AFTER_FAULT, finding, steps, Unexplained.whereToLook(node)));
    }
}
