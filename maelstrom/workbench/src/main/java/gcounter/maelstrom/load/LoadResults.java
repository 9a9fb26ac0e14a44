package gcounter.maelstrom.load;

import gcounter.maelstrom.check.CheckResult;
import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.check.OutcomeChecks;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Repeats;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.node.ProgramVersion;
import java.util.LinkedHashMap;
import java.util.Map;

/** Checks a finished load. Its results have the same fields as those of a test. Stateless. */
final class LoadResults {
    private LoadResults() {
    }

    /**
     * @param initial  the counter's initial value
     * @param achieved operations started per second
     * @param repeats  the adds that were repeated; null without {@code --retry}
     */
    static CheckResult judge(LoadOptions options, long initial, History history, UnsolicitedReplies unsolicited,
                         double achieved, Repeats repeats) {
        CheckResult workload = new WorkloadCheck(options.names(), RuleSet.ALL).check(history, unsolicited);
        CheckResult stats = OutcomeChecks.stats(history);
        CheckResult verdict = workload.orWorse(stats);
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("base", initial);
        details.put("workload", workload.results());
        details.put("stats", stats.results());
        details.put("latency", new LatencySummary(history, 0).results());
        details.put("rate", Map.of("asked", options.rate(), "achieved", Math.round(achieved * 10) / 10.0));
        details.put("test", options.results());
        details.put("version", ProgramVersion.number());
        if (repeats != null) {
            details.put("retry", Map.of("adds-repeated", repeats.adds(), "repeats", repeats.attempts()));
            if (!workload.details().get("adds-in-doubt").equals(0)) {
                verdict = verdict.orWorse(new CheckResult(Verdict.UNKNOWN,
                        "Some adds are still in doubt, though they were repeated for a minute.", Map.of()));
            }
        }
        String warning = WorkloadCheck.warning(workload.details(), true);
        if (!warning.isEmpty()) {
            details.put("warning", warning);
        }
        return new CheckResult(verdict.valid(), verdict.reason(), details);
    }
}
