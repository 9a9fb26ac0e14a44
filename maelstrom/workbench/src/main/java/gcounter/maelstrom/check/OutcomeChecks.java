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
    public static CheckResult stats(History history) {
        long[] all = new long[Outcome.values().length];
        long[] adds = new long[all.length];
        long[] reads = new long[all.length];
        for (int row = 0; row < history.size(); row++) {
            (history.operation(row) == Operation.ADD ? adds : reads)[history.outcome(row).ordinal()]++;
        }
        Arrays.setAll(all, outcome -> adds[outcome] + reads[outcome]);
        Map<String, Object> functions = new LinkedHashMap<>();
        Map<String, Object> details = counts(all);
        details.put("by-f", functions);
        CheckResult stats = CheckResult.valid(details);
        for (Operation kind : new Operation[] {Operation.ADD, Operation.READ}) {
            long[] counts = kind == Operation.ADD ? adds : reads;
            if (Arrays.stream(counts).sum() > 0) {
                CheckResult result = new CheckResult(Verdict.of(counts[Outcome.OK.ordinal()] > 0), null,
                        counts(counts));
                functions.put(kind.label(), result.results());
                stats = stats.orWorse(new CheckResult(result.valid(), "Not one " + kind.label() + " succeeded.",
                        details));
            }
        }
        return stats;
    }

    /** An operation that was still open when the test ended counts as in doubt. */
    private static Map<String, Object> counts(long[] counts) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("count", Arrays.stream(counts).sum());
        details.put("ok-count", counts[Outcome.OK.ordinal()]);
        details.put("fail-count", counts[Outcome.FAIL.ordinal()]);
        details.put("info-count", counts[Outcome.INFO.ordinal()] + counts[Outcome.OPEN.ordinal()]);
        return details;
    }

    /**
     * Checks the fraction of successful operations. Like Maelstrom, it compares a float with a double, so 9 of 10
     * operations fail a demand of 0.9, while 6 of 10 meet 0.6.
     *
     * @param demanded the fraction that has to succeed, from 0 to 1, or null
     */
    public static CheckResult availability(History history, Double demanded) {
        int ok = history.count(Outcome.OK);
        double exact = history.size() == 0 ? 1 : (double) ok / history.size();
        float fraction = (float) exact;
        Map<String, Object> details = Map.of("ok-fraction", fraction);
        if (demanded == null || fraction >= demanded) {
            return CheckResult.valid(details);
        }
        String part = exact < demanded ? ", fewer" : "; in single precision, which Maelstrom uses, that is "
                + (double) fraction + ", less";
        return new CheckResult(Verdict.INVALID, ok + " of " + history.size() + " operations succeeded" + part
                + " than --availability demands.", details);
    }
}
