package gcounter.maelstrom.cause;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.report.lamport.MessageLabels;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Evidence that an operation failed because every CAS on one key fails from some write on. That happens to a lock that
 * nobody releases, and to a node that never reads the value that it expects again.
 */
final class StuckKey {
    /** Fewer failures in a row may be contention. */
    private static final int FEWEST_FAILURES = 10;
    /** An operation that does not retry may not depend on its CAS. */
    private static final int FEWEST_ATTEMPTS = 3;

    private StuckKey() {
    }

    /** @param call an operation that did not succeed, and whose request is in the journal */
    static Optional<Cause> find(Trace trace, ClientCall call) {
        return find(trace, call, lastWrite -> true);
    }

    /** Finds only a key after whose last write no operation of that kind has succeeded, at any node. */
    static Optional<Cause> findStop(Trace trace, ClientCall call) {
        return find(trace, call, lastWrite -> trace.allCalls().noneMatch(other -> other.begin() > lastWrite.sent()
                && other.operation() == call.operation() && other.outcome() == Outcome.OK));
    }

    private static Optional<Cause> find(Trace trace, ClientCall call, Predicate<Packet> counts) {
        Multiset<StoreLog.Key> attempts = trace.sentDuring(call).stream()
                .filter(request -> request.type().equals("cas") && Names.isService(request.dest()))
                .map(StoreLog.Key::of).collect(ImmutableMultiset.toImmutableMultiset());
        return Cause.clearest(attempts.elementSet().stream().filter(key -> attempts.count(key) >= FEWEST_ATTEMPTS)
                .map(key -> examine(trace, key, call, counts)));
    }

    private static Optional<Cause> examine(Trace trace, StoreLog.Key key, ClientCall call, Predicate<Packet> counts) {
        Packet lastWrite = null;
        List<Packet> failures = new ArrayList<>();
        for (Packet answer : trace.sentBy(key.store())) {
            Packet request = answer.request();
            if (request == null || request.type().equals("read") || !StoreLog.Key.of(request).equals(key)) {
                continue;
            }
            if (answer.isError()) {
                failures.add(request);
            } else if (!answer.isStale()) {
                lastWrite = request;
                failures.clear();
            }
        }
        failures.removeAll(Collections.singleton(lastWrite)); // its duplicate
        if (lastWrite == null || lastWrite.sent() > call.end() || failures.size() < FEWEST_FAILURES) {
            return Optional.empty();
        }
        return Optional.of(lastWrite).filter(counts).map(write -> cause(trace, write, failures, call));
    }

    private static Cause cause(Trace trace, Packet write, List<Packet> failures, ClientCall call) {
        String writer = write.src();
        List<Step> steps = new ArrayList<>(List.of(Steps.of(write, "the last change of the key"),
                Steps.of(Iterables.getLast(failures), "the last of " + Text.count(failures.size(), "failure"))));
        String finding = "Every CAS on the key " + MessageLabels.value(write.field("key")) + " failed after " + writer
                + " had set it";
        String advice = Unexplained.whereToLook(writer);

        Optional<Downtime> kill = trace.kills().stream()
                .filter(each -> each.node().equals(writer) && each.time() >= write.sent() && each.time() <= call.end())
                .findFirst();
        long end = kill.map(Downtime::time).orElse(call.end());
        Optional<FailedRequest> unconfirmed = FailedRequest.of(trace, write, end);
        Optional<FailedRequest> lost = lostAfter(trace, write, end);
        if (unconfirmed.isPresent()) {
            write.replies().stream().limit(2).map(Steps::ofArrival).forEach(steps::add);
            finding += unconfirmed.get().isUnanswered() ? ". The network lost the reply to that request"
                    : ". The network duplicated that request, and " + writer + " got an error first";
            advice = "A CAS may have been applied even if its reply is lost or an error.";
        } else if (lost.isPresent()) {
            steps.addAll(lost.get().steps());
            finding += ". Then " + lost.get().clause();
        } else if (kill.isPresent()) {
            steps.add(Steps.of(kill.get()));
            finding += ". Then " + writer + " was killed";
        }
        return new Cause(CauseKind.STUCK_KEY, finding, steps, advice).about(call);
    }

    /**
     * The request at which the writer stopped, if the network lost it: its next change of the key, or else its last
     * request. Neither its attempts to take the lock again for other clients count, nor a request that it repeats.
     */
    private static Optional<FailedRequest> lostAfter(Trace trace, Packet write, long time) {
        List<Packet> later = trace.sentBy(write.src()).stream()
                .filter(request -> request.id() > write.id() && request.sent() <= time && trace.isRequest(request))
                .filter(request -> !isAttemptLike(write, request)).toList();
        Optional<Packet> nextChange = later.stream().filter(request -> !request.type().equals("read"))
                .filter(request -> StoreLog.Key.of(request).equals(StoreLog.Key.of(write))).findFirst();
        Optional<Packet> last = Streams.findLast(later.stream())
                .filter(request -> later.stream().filter(other -> RequestShape.areAlike(other, request)).count() == 1);
        return nextChange.or(() -> last).filter(Packet::isExchangeLost)
                .flatMap(request -> FailedRequest.of(trace, request, time));
    }

    private static boolean isAttemptLike(Packet write, Packet request) {
        return request.type().equals("cas") && StoreLog.Key.of(request).equals(StoreLog.Key.of(write))
                && request.field("from").equals(write.field("from"));
    }
}
