package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks the counter: the final reads with {@link CounterCheck}, and all reads and replies with each {@link Check} of
 * the rule set.
 */
public final class WorkloadCheck {
    private static final double LARGEST_CHANCE = 0.01;

    private final List<String> nodes;
    private final RuleSet rules;

    public WorkloadCheck(List<String> nodes, RuleSet rules) {
        this.nodes = nodes;
        this.rules = rules;
    }

    public Finding check(History history, UnsolicitedReplies unsolicited) {
        Finding counter = new CounterCheck(nodes, rules != RuleSet.MAELSTROM).check(history);
        if (rules == RuleSet.MAELSTROM) {
            return counter;
        }
        Map<String, Object> details = new LinkedHashMap<>(counter.details());
        Finding worst = counter;
        for (Map.Entry<String, Finding> entry : findings(history, unsolicited).entrySet()) {
            details.put(entry.getKey(), entry.getValue().results());
            worst = worst.orWorse(entry.getValue());
        }
        return new Finding(worst.valid(), worst.reason(), details);
    }

    private Map<String, Finding> findings(History history, UnsolicitedReplies unsolicited) {
        List<ReadCheck> checks = Stream.of(ReadCheck.Rule.values())
                .filter(rule -> rule != ReadCheck.Rule.ALL_ADDS || rules == RuleSet.ALL_AND_FRESH)
                .map(rule -> new ReadCheck(rule, history, nodes)).toList();
        // In parallel, because each check replays millions of operations and shares no state.
        checks.parallelStream().forEach(history::replay);
        Map<String, Finding> findings = new LinkedHashMap<>();
        checks.forEach(check -> findings.put(check.rule().label, check.finding()));
        findings.putAll(new ReplyCheck(history, nodes, unsolicited).findings());
        return findings;
    }

    /** Warns if so many adds are in doubt that even large deltas may hide a wrong sum. Empty otherwise. */
    public static String warning(Map<String, Object> workload, boolean largeDeltas) {
        double chance = workload.get("chance-to-hide") instanceof Double part ? part : 0;
        return !largeDeltas || chance <= LARGEST_CHANCE ? "" : String.format(Locale.ROOT,
                "With %s adds in doubt even large deltas tell little: a wrong sum in their range passes with "
                + "a probability of %.2g.", workload.get("adds-in-doubt"), chance);
    }
}
