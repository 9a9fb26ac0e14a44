package gcounter.maelstrom.check;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.maelstrom.workload.UnsolicitedReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkloadCheckTest {
    private final Timeline timeline = new Timeline();
    private final UnsolicitedReplies unsolicited =
            new UnsolicitedReplies(timeline.history, (node, time) -> false);

    private CheckResult check(RuleSet rules) {
        return new WorkloadCheck(List.of("n0"), rules).check(timeline.history, unsolicited);
    }

    @Test
    void theChecksGoBelowMaelstromsResults() {
        timeline.add(5, Outcome.OK).finalRead(5);
        assertThat(check(RuleSet.MAELSTROM).details()).containsKeys("final-reads", "acceptable", "errors")
                .doesNotContainKeys("reads-going-down", "late-replies");
        assertThat(check(RuleSet.ALL).details()).containsKeys("final-reads", "acceptable", "errors",
                "reads-going-down", "reads-below-own-adds", "reads-above-all-adds", "late-replies",
                "second-replies", "unknown-replies").doesNotContainKey("stale-reads");
        assertThat(check(RuleSet.ALL_AND_FRESH).details()).containsKey("stale-reads");
        for (RuleSet rules : RuleSet.values()) {
            assertThat(check(rules).valid()).isEqualTo(Verdict.VALID);
        }
    }

    @Test
    void aViolationMakesTheCounterInvalidUnlessRulesAreMaelstroms() {
        timeline.add(5, Outcome.OK).finalRead(5);
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.UNKNOWN, 0, "c9", 3, 0));
        assertThat(check(RuleSet.MAELSTROM).valid()).isEqualTo(Verdict.VALID);
        CheckResult result = check(RuleSet.ALL);
        assertThat(result.valid()).isEqualTo(Verdict.INVALID);
        assertThat(result.reason()).contains("c9");
        assertThat(((Map<?, ?>) result.details().get("unknown-replies")).get("valid?")).isEqualTo(false);
    }

    @Test
    void aWrongSumIsTheFirstReason() {
        timeline.add(5, Outcome.OK).finalRead(4);
        assertThat(check(RuleSet.ALL).reason()).contains("final read is wrong");
        assertThat(check(RuleSet.ALL).details().get("reads-below-own-adds").toString())
                .contains("valid?=false");
    }

    @Test
    void aViolationOutweighsThatNothingWasShown() {
        timeline.add(5, Outcome.OK);
        assertThat(check(RuleSet.ALL).valid()).isEqualTo(Verdict.UNKNOWN);
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.SECOND, 0, "c1", 1, 0));
        assertThat(check(RuleSet.ALL).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void warnsOfLargeDeltasThatHideAnErrorWithMoreThanAPercent() {
        Map<String, Object> doubtful = Map.of("adds-in-doubt", 65, "chance-to-hide", 0.5);
        assertThat(WorkloadCheck.warning(doubtful, true)).contains("65 adds in doubt").contains("0.50");
        assertThat(WorkloadCheck.warning(doubtful, false)).isEmpty();
        assertThat(WorkloadCheck.warning(Map.of("adds-in-doubt", 20, "chance-to-hide", 0.01), true)).isEmpty();
        assertThat(WorkloadCheck.warning(Map.of(), true)).isEmpty();
    }
}
