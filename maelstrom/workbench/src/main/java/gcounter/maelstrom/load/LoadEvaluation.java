package gcounter.maelstrom.load;

import gcounter.maelstrom.check.CheckResult;
import gcounter.maelstrom.check.LatencySummary;
import gcounter.maelstrom.check.OutcomeChecks;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.results.DelayResult;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.maelstrom.results.LoadResults;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.OwnDelays;
import gcounter.maelstrom.workload.Repeats;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.node.ProgramVersion;
import java.util.Objects;

/** Checks a finished load. Stateless. */
final class LoadEvaluation {
    private LoadEvaluation() {
    }

    /**
     * @param achieved operations started per second
     * @param repeats  the adds that were repeated; null without {@code --retry}
     */
    static LoadResults judge(LoadOptions options, History history, UnsolicitedReplies unsolicited, OwnDelays ownDelays,
                             double achieved, Repeats repeats) {
        WorkloadResult workload = new WorkloadCheck(options.names(), RuleSet.ALL).check(history, unsolicited);
        StatsResult stats = OutcomeChecks.stats(history);
        CheckResult verdict = workload.orWorse(stats);
        LoadResults.Retry retry = repeats == null ? null : new LoadResults.Retry(repeats.adds(), repeats.attempts());
        if (retry != null && !Objects.equals(workload.addsInDoubt(), 0)) {
            verdict = verdict.orWorse(CheckResult.of(Verdict.UNKNOWN,
                    "Some adds are still in doubt, though they were repeated for a minute."));
        }
        LatencyResult latency = LatencyResult.of(new LatencySummary(history, 0), DelayResult.of(ownDelays, null));
        RateResult rate = RateResult.of(options.rate(), Math.round(achieved * 10) / 10.0);
        String warning = WorkloadCheck.warning(workload, true);
        return new LoadResults(verdict.valid(), verdict.reason(), options.initialValue(), workload, stats, latency,
                rate, options.results(), ProgramVersion.number(), retry, warning.isEmpty() ? null : warning);
    }
}
