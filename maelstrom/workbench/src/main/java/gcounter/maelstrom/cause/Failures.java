package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The operations whose failure decided a verdict. A correct node may fail others, as during a partition.
 *
 * @param noun  what each of them is, such as "add that did not succeed"
 * @param first the earliest of them
 */
record Failures(String noun, List<ClientCall> first) {
    private static final int MAX_LISTED = 20;

    static Failures decisiveFor(TestResults results, Trace trace) {
        if (results.stats().valid() == Verdict.INVALID) {
            return of(trace, "of a type that never succeeded",
                    call -> results.stats().byF().get(call.operation().label()).okCount() == 0);
        }
        if (results.availability().valid() == Verdict.INVALID) {
            return of(trace, "that did not succeed", call -> true);
        }
        if (List.of().equals(results.workload().finalReads())) { // a node may have got stuck long before them
            Map<String, Integer> lastRead = new HashMap<>();
            trace.allCalls().filter(call -> call.operation() == Operation.READ && call.outcome() == Outcome.OK)
                    .forEach(read -> lastRead.put(read.node(), read.row()));
            return of(trace, "failure after which no read succeeded there",
                    call -> call.row() > lastRead.getOrDefault(call.node(), -1));
        }
        return of(trace, "add that did not succeed", call -> call.operation() == Operation.ADD);
    }

    private static Failures of(Trace trace, String noun, Predicate<ClientCall> isDecisive) {
        Stream<ClientCall> failures = trace.allCalls().filter(call -> call.outcome() != Outcome.OK);
        return new Failures(noun, failures.filter(isDecisive).limit(MAX_LISTED).toList());
    }
}
