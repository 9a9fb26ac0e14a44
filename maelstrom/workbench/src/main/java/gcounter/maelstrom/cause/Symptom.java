package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What a verdict complains about: a crash, a reply that a check rejected, or an operation that failed.
 *
 * @param sentence what happened, without a full stop
 * @param call     the operation, or null if none is involved
 * @param end      the line that shows it
 * @param onset    of a wrong final read; null if there is none
 */
record Symptom(Kind kind, String node, String sentence, ClientCall call, Step end, Onset onset) {
    enum Kind { CRASH, REJECTED_REPLY, FAILED_OPERATION }

    /** Follows the order in which the checks decide a verdict. Empty if no operation went wrong. */
    static Optional<Symptom> of(TestResults results, Trace trace) {
        if (results.nodes().crash() != null) {
            return Optional.of(ofCrash(results.nodes().crash(), trace));
        }
        return WrongRead.named(trace).stream().findFirst().map(read -> ofRead(read, trace))
                .or(() -> results.workload().firstViolation().map(violation -> ofReply(violation, trace)))
                .or(() -> ofFailure(results, trace));
    }

    private static Symptom ofCrash(NodesResult.Crash crash, Trace trace) {
        String node = crash.node();
        ClientCall open = trace.allCalls().filter(call -> call.node().equals(node) && call.outcome() == Outcome.OPEN)
                .findFirst().orElse(null);
        String sentence = node + " failed" + (open == null ? "" : ", and left operation " + open.row() + " open");
        Step failure = Steps.event(Trace.micros(crash.seconds()), node, "has failed");
        return new Symptom(Kind.CRASH, node, sentence, open, failure, null);
    }

    private static Symptom ofRead(WrongRead read, Trace trace) {
        Onset onset = read.isFinal() ? Onset.of(trace, read) : null;
        String sentence = "Read " + read.call().row() + " at " + read.node() + " is " + read.problem();
        if (onset != null) {
            String since = onset.isTelling
                    ? Steps.seconds(onset.firstWrong.end()) + " on, but the mistake may be earlier"
                    : "the start";
            sentence += ". Reads there stayed " + (read.isLow() ? "low" : "high") + " from " + since;
        }
        return new Symptom(Kind.REJECTED_REPLY, read.node(), sentence, read.call(), read.step(), onset);
    }

    private static Symptom ofReply(Violation violation, Trace trace) {
        String node = violation.node();
        ClientCall call = violation.operation() == null ? null : trace.call(violation.operation());
        Check check = trace.workload().firstBroken().orElseThrow();
        String note = "fails the check " + check;
        // The journal may have ended, and it has no message to a client that never existed.
        Step unrecorded = new Step(violation.time(), null, node + " → " + violation.client(), "a reply", note);
        Step rejection = trace.sentBy(node).stream().filter(packet -> isRejected(packet, violation, check, call))
                .findFirst().map(reply -> Steps.of(reply, note)).orElse(unrecorded);
        return new Symptom(Kind.REJECTED_REPLY, node, node + " sent the first reply that a check rejected", call,
                rejection, null);
    }

    /** Whether a node's message is the reply of a violation. One write may hold that reply and many right ones. */
    private static boolean isRejected(Packet message, Violation violation, Check check, ClientCall call) {
        long time = Math.max(0, message.sent()); // a violation from before the first operation has the time 0
        if (time != violation.time() || !message.dest().equals(violation.client())) {
            return false;
        }
        Packet request = message.request();
        if (request == null) {
            return check == Check.UNKNOWN_REPLIES;
        }
        boolean isOfTheCall = call == null || request.equals(call.request());
        boolean isSecond = request.replies().indexOf(message) > 0;
        return isOfTheCall && (check == Check.LATE_REPLIES || check == Check.SECOND_REPLIES && isSecond);
    }

    /** Considers only the failures that decided the verdict. A correct node may have others, as in a partition. */
    private static Optional<Symptom> ofFailure(TestResults results, Trace trace) {
        if (results.stats().valid() == Verdict.INVALID) {
            String named = results.stats().failedType().orElseThrow();
            return firstFailure(trace, "failed, as did all of its type",
                    call -> call.operation().label().equals(named));
        }
        if (results.availability().valid() == Verdict.INVALID) {
            return firstFailure(trace, "is the first that did not succeed", call -> true);
        }
        if (List.of().equals(results.workload().finalReads())) { // a node may have got stuck long before them
            Map<String, Integer> lastRead = new HashMap<>();
            trace.allCalls().filter(call -> call.operation() == Operation.READ && call.outcome() == Outcome.OK)
                    .forEach(read -> lastRead.put(read.node(), read.row()));
            return firstFailure(trace, "failed, and no later read there succeeded",
                    call -> call.row() > lastRead.getOrDefault(call.node(), -1));
        }
        return firstFailure(trace, "is the first add that did not succeed", call -> call.operation() == Operation.ADD);
    }

    private static Optional<Symptom> firstFailure(Trace trace, String words, Predicate<ClientCall> isDecisive) {
        return trace.allCalls().filter(call -> call.outcome() != Outcome.OK).filter(isDecisive).findFirst()
                .map(call -> new Symptom(Kind.FAILED_OPERATION, call.node(), "Operation " + call.row() + " at "
                        + call.node() + " " + words, call, Steps.ofFailure(call), null));
    }

    /** When the node's last successful operation began, of those that did not begin after this one. */
    long lastServed(Trace trace) {
        long begin = call == null ? end.time() : call.begin();
        return trace.allCalls().takeWhile(other -> other.begin() <= begin)
                .filter(other -> other.node().equals(node) && other.outcome() == Outcome.OK)
                .mapToLong(ClientCall::begin).max().orElse(0);
    }
}
