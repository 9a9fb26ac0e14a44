package gcounter.maelstrom.cause;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
import gcounter.maelstrom.cause.trace.Call;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.workload.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * A read that a check rejected, and the size of its error. Adds in doubt make that size a range.
 *
 * @param isLow        whether the value is too low, and not too high
 * @param contradicted the operation that set the bound, or null
 * @param problem      a few words, such as "below 18"
 */
record WrongRead(Call call, boolean isLow, long minError, long maxError, Call contradicted, String problem) {
    private static final int MAX_FINAL_READS = 5;
    /** Smaller numbers are often equal by chance. */
    private static final long DISTINCTIVE = 10_000;

    /** The first wrong reads of each check. The one that the verdict names comes first. */
    static List<WrongRead> allOf(JsonNode workload, Trace trace) {
        List<WrongRead> reads = new ArrayList<>();
        long lowest = workload.at("/acceptable-span/0").asLong();
        long highest = workload.at("/acceptable-span/1").asLong();
        for (JsonNode error : Iterables.limit(workload.path("errors"), MAX_FINAL_READS)) {
            reads.addAll(of(trace.call(error.path("operation").asInt()), lowest, highest, null));
        }
        for (JsonNode check : workload) {
            for (JsonNode violation : check.path("violations")) {
                if (violation.has("bound")) {
                    long bound = violation.path("bound").asLong();
                    JsonNode against = violation.at("/against/operation");
                    Call contradicted = against.isNumber() ? trace.call(against.asInt()) : null;
                    reads.addAll(of(trace.call(violation.path("operation").asInt()), bound, bound, contradicted));
                }
            }
        }
        return reads;
    }

    /** A value between two acceptable sums may be too low or too high, so it is listed as both. */
    private static List<WrongRead> of(Call call, long lowest, long highest, Call contradicted) {
        long value = call.value();
        if (value < lowest) {
            return List.of(new WrongRead(call, true, lowest - value, highest - value, contradicted, "below " + lowest));
        } else if (value > highest) {
            String problem = "above " + highest;
            return List.of(new WrongRead(call, false, value - highest, value - lowest, contradicted, problem));
        }
        String problem = "not a sum of the adds";
        return List.of(new WrongRead(call, true, 1, highest - value, contradicted, problem),
                new WrongRead(call, false, 1, value - lowest, contradicted, problem));
    }

    String node() {
        return call.node();
    }

    boolean isFinal() {
        return call.operation() == Operation.FINAL_READ && contradicted == null;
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
        return Step.ofRead(call, "read " + call.row() + " is " + problem);
    }
}
