package gcounter.maelstrom.cause;

import com.google.common.collect.ImmutableSet;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.report.lamport.MessageLabels;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Evidence that an operation failed because every CAS on one key fails from some write on. For example, n0 takes a lock
 * with a CAS from "free" to "taken", and is killed. From then on all nodes retry that CAS in vain.
 *
 * @param lastChange the last request that changed the key
 * @param failures   the CAS requests on the key after it, which all failed
 * @param earlier    the CAS requests on the key that failed before it
 */
record StuckKey(Packet lastChange, List<Packet> failures, List<Packet> earlier) {
    /** Fewer failures in a row may be contention. */
    private static final int MIN_FAILURES = 10;
    /** An operation that does not retry may not depend on its CAS. */
    private static final int MIN_ATTEMPTS = 3;

    /** @param call an operation that did not succeed, and whose request is in the journal */
    static Optional<Cause> find(Trace trace, ClientCall call) {
        Set<Packet> attempts = trace.sentDuring(call).stream()
                .filter(request -> request.type().equals("cas") && Names.isService(request.dest()))
                .collect(ImmutableSet.toImmutableSet());
        return attempts.stream().map(StoreLog.Key::of).distinct()
                .flatMap(key -> of(trace, key).stream())
                .filter(stuck -> stuck.failures.stream().filter(attempts::contains).count() >= MIN_ATTEMPTS)
                .filter(stuck -> !stuck.isHarmless(trace, call))
                .filter(stuck -> !stuck.changedWhileFailing(attempts) && !stuck.repeatsOldFailures())
                .findFirst().map(stuck -> stuck.cause(trace, call));
    }

    /** Empty unless the key is stuck at the end of the journal. */
    private static Optional<StuckKey> of(Trace trace, StoreLog.Key key) {
        Packet lastChange = null;
        Set<Packet> failures = new LinkedHashSet<>();
        List<Packet> earlier = new ArrayList<>();
        for (Packet answer : trace.sentBy(key.store())) {
            Packet request = answer.request();
            if (request == null || request.type().equals("read") || !StoreLog.Key.of(request).equals(key)) {
                continue;
            }
            if (answer.isError()) {
                failures.add(request);
            } else if (!answer.isStale()) {
                lastChange = request;
                earlier.addAll(failures);
                failures.clear();
            }
        }
        failures.remove(lastChange); // if the network duplicated it, the second copy failed
        boolean isStuck = lastChange != null && failures.size() >= MIN_FAILURES;
        return isStuck ? Optional.of(new StuckKey(lastChange, List.copyOf(failures), earlier)) : Optional.empty();
    }

    /** Whether the node has served a like operation all the same, as when the CAS only creates a missing key. */
    private boolean isHarmless(Trace trace, ClientCall failed) {
        return trace.allCalls().filter(call -> call.begin() > lastChange.sent() && call.outcome() == Outcome.OK)
                .anyMatch(call -> call.node().equals(failed.node()) && call.operation() == failed.operation());
    }

    /**
     * The CAS requests that failed before the last change. Those from the value that it replaced are left out, because
     * they only waited for their turn, as at a busy lock.
     */
    private Stream<Packet> failedRegardless() {
        return earlier.stream().filter(cas -> !cas.field("from").equals(lastChange.field("from")));
    }

    private boolean changedWhileFailing(Set<Packet> attempts) {
        return failedRegardless().filter(attempts::contains).count() >= MIN_ATTEMPTS;
    }

    /** Whether a node goes on with a CAS that failed before the last change too, so that the change is not to blame. */
    private boolean repeatsOldFailures() {
        Set<JsonNode> refused = failedRegardless().map(cas -> cas.field("from")).collect(Collectors.toSet());
        return failures.stream().filter(cas -> refused.contains(cas.field("from"))).count() >= MIN_FAILURES;
    }

    /** Also shows what happened to the writer next: the replies, its first lost request, and its first kill. */
    private Cause cause(Trace trace, ClientCall call) {
        String writer = lastChange.src();
        List<Step> steps = new ArrayList<>();
        steps.add(Steps.of(lastChange, "the last change of the key"));
        steps.add(Steps.of(failures.getLast(), "the last of " + Text.count(failures.size(), "failure")));
        lastChange.replies().stream().limit(2).map(Steps::ofArrival).forEach(steps::add);
        trace.firstLostRequest(writer, lastChange.sent(), call.end()).filter(lost -> !lost.equals(lastChange))
                .map(Steps::ofExchange).ifPresent(steps::addAll);
        trace.downtimes(writer, call.end()).stream()
                .filter(downtime -> downtime.isKill() && downtime.time() >= lastChange.sent())
                .findFirst().map(kill -> Steps.of(kill, "")).ifPresent(steps::add);

        String finding = "Every recorded CAS on the key " + MessageLabels.value(lastChange.field("key"))
                + " failed after " + writer + " had set it";
        return new Cause(CauseKind.STUCK_KEY, finding, steps, "See what " + writer + " did next. A CAS may have been "
                + "applied even if its reply is lost or an error.").about(call);
    }
}
