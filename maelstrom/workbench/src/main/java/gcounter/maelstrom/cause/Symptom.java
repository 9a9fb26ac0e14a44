package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.workload.Outcome;
import java.util.Optional;

/**
 * The first thing that went wrong in a test: a crash, a reply that a check rejected, or an operation that failed.
 *
 * @param sentence what happened, without a full stop
 * @param call     the operation, or null if none is involved
 * @param end      the line that shows it
 */
record Symptom(Kind kind, String node, String sentence, ClientCall call, Step end) {
    enum Kind { CRASH, REJECTED_REPLY, FAILED_OPERATION }

    /** Follows the order in which the checks decide a verdict. Empty if no operation went wrong. */
    static Optional<Symptom> of(TestResults results, Trace trace) {
        if (results.nodes().crash() != null) {
            return Optional.of(ofCrash(results.nodes().crash(), trace));
        }
        return WrongRead.first(trace).map(Symptom::ofRead)
                .or(() -> results.workload().firstViolation().map(violation -> ofReply(violation, trace)))
                .or(() -> ofFailure(Failures.decisiveFor(results, trace)));
    }

    private static Symptom ofCrash(NodesResult.Crash crash, Trace trace) {
        String node = crash.node();
        ClientCall open = trace.allCalls().filter(call -> call.node().equals(node) && call.outcome() == Outcome.OPEN)
                .findFirst().orElse(null);
        String sentence = node + " failed" + (open == null ? "" : ", and left operation " + open.row() + " open");
        Step failure = Steps.event(Trace.micros(crash.seconds()), node, "has failed");
        return new Symptom(Kind.CRASH, node, sentence, open, failure);
    }

    private static Symptom ofRead(WrongRead read) {
        String sentence = "Read " + read.call().row() + " at " + read.node() + " is the first that a check rejected";
        return new Symptom(Kind.REJECTED_REPLY, read.node(), sentence, read.call(), read.step());
    }

    private static Symptom ofReply(Violation violation, Trace trace) {
        String node = violation.node();
        ClientCall call = violation.operation() == null ? null : trace.call(violation.operation());
        Step rejection = Steps.event(violation.time(), node, "fails a check");
        return new Symptom(Kind.REJECTED_REPLY, node, node + " sent the first reply that a check rejected", call,
                rejection);
    }

    private static Optional<Symptom> ofFailure(Failures failures) {
        return failures.first().stream().findFirst().map(call -> {
            String sentence = "Operation " + call.row() + " at " + call.node() + " is the first " + failures.noun();
            return new Symptom(Kind.FAILED_OPERATION, call.node(), sentence, call, Steps.ofFailure(call));
        });
    }
}
