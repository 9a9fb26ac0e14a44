package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks the counter: the final reads with {@link CounterCheck}, and all reads and replies with each {@link Check} of
 * the rule set.
 */
public record WorkloadCheck(List<String> nodes, RuleSet rules) {
    private static final double LARGEST_CHANCE = 0.01;

    /** Checks nodes whose store is not ours. */
    public WorkloadResult check(History history, UnsolicitedReplies unsolicited) {
        return check(history, unsolicited, RewindExcuse.NONE);
    }

    public WorkloadResult check(History history, UnsolicitedReplies unsolicited, RewindExcuse excuse) {
        WorkloadResult counter = new CounterCheck(nodes, rules != RuleSet.MAELSTROM).check(history);
        List<Check> checks = Stream.of(Check.values()).filter(check -> check.isIn(rules)).toList();
        // In parallel, because a check may replay millions of operations, and shares no state with the others.
        List<ViolationsResult> results = checks.parallelStream()
                .map(check -> check.run(history, nodes, unsolicited, excuse)).toList();
        Map<String, ViolationsResult> byName = new LinkedHashMap<>();
        for (int i = 0; i < checks.size(); i++) {
            byName.put(checks.get(i).toString(), results.get(i));
        }
        return counter.with(byName);
    }

    /** Warns if the adds in doubt may hide a wrong sum. Empty otherwise. */
    public static String warning(WorkloadResult workload, boolean largeDeltas) {
        double chance = Objects.requireNonNullElse(workload.chanceToHide(), 0.0);
        if (chance <= LARGEST_CHANCE) {
            return "";
        }
        if (!largeDeltas) {
            return "Lost adds could hide behind those in doubt, so test again with --deltas large.";
        }
        return String.format(Locale.ROOT, "Lost adds could hide behind the %s in doubt, even with large deltas: a wrong"
                + " sum in their range passes with a probability of %.2g.", workload.addsInDoubt(), chance);
    }
}
