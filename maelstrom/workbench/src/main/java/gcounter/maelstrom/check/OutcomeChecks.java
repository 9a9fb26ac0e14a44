package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Checks that enough operations succeeded, whatever values they returned. Stateless. */
public final class OutcomeChecks {
    private OutcomeChecks() {
    }

    /** Counts the operations by outcome. Invalid if adds or reads were sent and none of them succeeded. */
    public static StatsResult stats(History history) {
        long[] all = new long[Outcome.values().length];
        long[] adds = new long[all.length];
        long[] reads = new long[all.length];
        for (int row = 0; row < history.size(); row++) {
            (history.operation(row) == Operation.ADD ? adds : reads)[history.outcome(row).ordinal()]++;
        }
        Arrays.setAll(all, outcome -> adds[outcome] + reads[outcome]);
        Map<String, StatsResult> functions = new LinkedHashMap<>();
        for (Operation kind : new Operation[] {Operation.ADD, Operation.READ}) {
            long[] counts = kind == Operation.ADD ? adds : reads;
            if (Arrays.stream(counts).sum() > 0) {
                boolean succeeded = counts[Outcome.OK.ordinal()] > 0;
                functions.put(kind.label(), stats(Verdict.of(succeeded), null, counts, null));
            }
        }
        String reason = StatsResult.failedType(functions).map(type -> "Not one " + type + " succeeded.").orElse(null);
        return stats(Verdict.of(reason == null), reason, all, functions);
    }

    private static StatsResult stats(Verdict valid, String reason, long[] counts, Map<String, StatsResult> functions) {
        long inDoubt = counts[Outcome.INFO.ordinal()] + counts[Outcome.OPEN.ordinal()];
        return new StatsResult(valid, reason, Arrays.stream(counts).sum(), counts[Outcome.OK.ordinal()],
                counts[Outcome.FAIL.ordinal()], inDoubt, functions);
    }

    /**
     * Checks the fraction of successful operations. Like Maelstrom, it compares a float with a double, so 9 of 10
     * operations fail a demand of 0.9, while 6 of 10 meet 0.6.
     *
     * @param demanded the fraction that has to succeed, from 0 to 1, or null
     */
    public static AvailabilityResult availability(History history, Double demanded) {
        int ok = history.count(Outcome.OK);
        double exact = history.size() == 0 ? 1 : (double) ok / history.size();
        float fraction = (float) exact;
        if (demanded == null || fraction >= demanded) {
            return new AvailabilityResult(Verdict.VALID, null, fraction);
        }
        String part = exact < demanded ? ", fewer" : "; in single precision, which Maelstrom uses, that is "
                + (double) fraction + ", less";
        return new AvailabilityResult(Verdict.INVALID, ok + " of " + history.size() + " operations succeeded" + part
                + " than --availability demands.", fraction);
    }
}
