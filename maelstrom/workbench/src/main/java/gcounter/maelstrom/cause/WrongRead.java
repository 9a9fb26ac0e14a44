package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.List;

/**
 * A read that a check rejected, and the size of its error. Adds in doubt make that size a range.
 *
 * @param check        the check; null for Maelstrom's check of the final reads
 * @param isLow        whether the value is too low, and not too high
 * @param contradicted the operation that set the bound, or null
 * @param problem      a few words, such as "below 18"
 */
record WrongRead(ClientCall call, Check check, boolean isLow, long minError, long maxError, ClientCall contradicted,
                 String problem) {
    /** Smaller numbers are often equal by chance. */
    private static final long DISTINCTIVE = 10_000;

    /** The read that the verdict names; empty if it names none. It is listed twice if it may be low or high. */
    static List<WrongRead> named(Trace trace) {
        WorkloadResult workload = trace.workload();
        if (!workload.errors().isEmpty()) {
            return of(trace.call(workload.errors().getFirst().operation()), null, workload.acceptableSpan(), null);
        }
        return workload.firstBroken().map(check -> of(check, workload.violationsOf(check).getFirst(), trace))
                .orElse(List.of());
    }

    static List<WrongRead> of(Check check, Violation violation, Trace trace) {
        if (violation.bound() == null) {
            return List.of();
        }
        ClientCall contradicted = violation.against() == null ? null : trace.call(violation.against().operation());
        WorkloadResult.Sums bound = new WorkloadResult.Sums(violation.bound(), violation.bound());
        return of(trace.call(violation.operation()), check, bound, contradicted);
    }

    /** A value between two acceptable sums may be too low or too high, so it is listed as both. */
    private static List<WrongRead> of(ClientCall call, Check check, WorkloadResult.Sums span, ClientCall contradicted) {
        long belowLowest = span.low() - call.value();
        long belowHighest = span.high() - call.value();
        if (belowLowest > 0) {
            String problem = "below " + span.low();
            return List.of(new WrongRead(call, check, true, belowLowest, belowHighest, contradicted, problem));
        } else if (belowHighest < 0) {
            String problem = "above " + span.high();
            return List.of(new WrongRead(call, check, false, -belowHighest, -belowLowest, contradicted, problem));
        }
        String problem = "not a sum of the adds";
        return List.of(new WrongRead(call, check, true, 1, belowHighest, contradicted, problem),
                new WrongRead(call, check, false, 1, -belowLowest, contradicted, problem));
    }

    String node() {
        return call.node();
    }

    boolean isFinal() {
        return check == null;
    }

    /** Whether the read is lower than an earlier read at its node. */
    boolean hasFallen() {
        return check == Check.READS_GOING_DOWN && contradicted != null;
    }

    /** The nodes whose adds a low read had to include. */
    List<String> adders(Trace trace) {
        return check == Check.READS_BELOW_OWN_ADDS ? List.of(node()) : trace.nodes();
    }

    /** Whether the stores had held as much as the read answered. If not, its value came from elsewhere. */
    boolean isWithin(StoreLog store) {
        return call.value() <= store.peakUntil(call.end());
    }

    /** Whether the read may be wrong by exactly this amount. */
    boolean isOffBy(long amount) {
        return amount >= minError && amount <= maxError;
    }

    /** Whether an amount that equals the error is unlikely to do so by chance. */
    boolean hasDistinctiveError() {
        return minError == maxError && minError >= DISTINCTIVE;
    }

    Step step() {
        return Steps.ofRead(call, "read " + call.row() + " is " + problem);
    }
}
