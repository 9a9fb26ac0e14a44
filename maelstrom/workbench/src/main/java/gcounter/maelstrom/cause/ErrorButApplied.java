package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evidence that a read is high because it includes an add that was answered with a definite error. */
final class ErrorButApplied {
    private ErrorButApplied() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        List<ClientCall> failed = trace.calls().stream()
                .filter(call -> call.operation() == Operation.ADD && call.outcome() == Outcome.FAIL)
                .filter(add -> add.value() > 0 && add.begin() <= read.call().end())
                .filter(add -> !add.request().replies().isEmpty()).toList();
        if (trace.store().writes().isEmpty()) {
            return byAmount(failed, read);
        }
        if (!read.isWithin(trace.store())) {
            return Optional.empty();
        }
        return Cause.first(failed.stream().filter(add -> !trace.hasTwin(add)).map(add -> byWrite(trace, add, read)));
    }

    /** Finds the write that carried the delta, at a node whose writes add more than it acknowledged. */
    private static Optional<Cause> byWrite(Trace trace, ClientCall add, WrongRead read) {
        Optional<StoreLog.Write> write = trace.store().writesOf(trace.sentDuring(add)).stream()
                .filter(each -> each.growth() == add.value() && each.answer().sent() <= read.call().end()).findFirst();
        if (write.isEmpty() || trace.store().addedBy(add.node()) <= trace.acknowledgedSum(add.node(), Long.MAX_VALUE)) {
            return Optional.empty();
        }
        Step applied = Steps.of(write.get().request(), "applied");
        String finding = add.node() + " answered an add with a definite error, but wrote its delta to "
                + write.get().key().store();
        return Optional.of(cause(finding, add, read, applied));
    }

    /** Without a store, the failed adds have to be the whole excess. */
    private static Optional<Cause> byAmount(List<ClientCall> failed, WrongRead read) {
        long sum = failed.stream().mapToLong(ClientCall::value).sum();
        Optional<ClientCall> add = failed.stream()
                .filter(each -> read.hasDistinctiveError() && (read.isOffBy(sum) || read.isOffBy(each.value())))
                .findFirst();
        return add.map(each -> {
            String finding = each.node() + " answered an add with a definite error, and the excess of the read fits "
                    + "the adds that failed";
            return cause(finding, each, read);
        });
    }

    private static Cause cause(String finding, ClientCall add, WrongRead read, Step... more) {
        List<Step> steps = new ArrayList<>(List.of(more));
        steps.add(Steps.ofRequest(add));
        steps.add(Steps.of(add.reply(), "says that nothing was added"));
        steps.add(read.step());
        return new Cause(CauseKind.ERROR_BUT_APPLIED, finding, steps, "Send add_ok if the delta was added. If that is "
                + "unknown, answer with error 0 (timeout) or 13 (crash), which leave the add in doubt.");
    }
}
