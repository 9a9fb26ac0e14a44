package gcounter.maelstrom.cause;

import com.google.common.collect.Streams;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.Check;
import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
    private static final int MAX_FINAL_READS = 5;
    /** Smaller numbers are often equal by chance. */
    private static final long DISTINCTIVE = 10_000;

    /** The read that the verdict names; empty if it names none. It is listed twice if it may be low or high. */
    static List<WrongRead> named(Trace trace) {
        WorkloadResult workload = trace.workload();
        if (!workload.errors().isEmpty()) {
            return ofFinal(workload.errors().get(0), trace);
        }
        return ofFirstViolation(trace);
    }

    private static List<WrongRead> ofFirstViolation(Trace trace) {
        WorkloadResult workload = trace.workload();
        return workload.firstBroken().map(check -> of(check, workload.violationsOf(check).get(0), trace))
                .orElse(List.of());
    }

    /** The first reply that any check rejected, if that was for its value. */
    static Optional<WrongRead> first(Trace trace) {
        WorkloadResult workload = trace.workload();
        long firstViolation = workload.firstViolation().map(Violation::time).orElse(Long.MAX_VALUE);
        Stream<WrongRead> finalReads = workload.errors().stream().flatMap(read -> ofFinal(read, trace).stream());
        return Streams.concat(finalReads, firstTooHigh(trace).stream(), ofFirstViolation(trace).stream())
                .filter(read -> read.call.end() <= firstViolation)
                .min(Comparator.comparingLong(read -> read.call.end()));
    }

    /** {@code --checks maelstrom} looks only at the final reads. If one is too high, an earlier read may be too. */
    private static List<WrongRead> firstTooHigh(Trace trace) {
        if (named(trace).stream().noneMatch(read -> read.isFinal() && !read.isLow)) {
            return List.of();
        }
        return WorkloadCheck.firstTooHigh(trace.history(), trace.nodes())
                .map(violation -> of(Check.READS_ABOVE_ALL_ADDS, violation, trace)).orElse(List.of());
    }

    /** The first wrong reads of each check. */
    static List<WrongRead> allOf(Trace trace) {
        WorkloadResult workload = trace.workload();
        List<WrongRead> reads = new ArrayList<>();
        workload.errors().stream().limit(MAX_FINAL_READS).forEach(read -> reads.addAll(ofFinal(read, trace)));
        for (Check check : Check.values()) {
            workload.violationsOf(check).forEach(violation -> reads.addAll(of(check, violation, trace)));
        }
        return reads;
    }

    private static List<WrongRead> ofFinal(WorkloadResult.WrongFinalRead read, Trace trace) {
        return of(trace.call(read.operation()), null, trace.workload().acceptableSpan(), null);
    }

    private static List<WrongRead> of(Check check, Violation violation, Trace trace) {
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
