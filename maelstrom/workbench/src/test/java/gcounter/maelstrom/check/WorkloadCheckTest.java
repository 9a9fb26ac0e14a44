package gcounter.maelstrom.check;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cluster.net.Rewind;
import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.maelstrom.workload.UnsolicitedReply;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.StringNode;

class WorkloadCheckTest {
    private final Timeline timeline = new Timeline();
    private final UnsolicitedReplies unsolicited =
            new UnsolicitedReplies(timeline.history, (node, time) -> false);

    private WorkloadResult check(RuleSet rules) {
        return new WorkloadCheck(List.of("n0"), rules).check(timeline.history, unsolicited);
    }

    @Test
    void theChecksGoBelowMaelstromsResults() {
        timeline.add(5, Outcome.OK).finalRead(5);
        assertThat(check(RuleSet.MAELSTROM).finalReads()).containsExactly(5L);
        assertThat(check(RuleSet.MAELSTROM).checks()).isEmpty();
        assertThat(check(RuleSet.ALL).checks()).containsOnlyKeys(
                "reads-going-down", "reads-below-own-adds", "reads-above-all-adds", "late-replies",
                "second-replies", "unknown-replies");
        assertThat(check(RuleSet.ALL_AND_FRESH).checks()).containsKey("stale-reads");
        for (RuleSet rules : RuleSet.values()) {
            assertThat(check(rules).valid()).isEqualTo(Verdict.VALID);
        }
    }

    @Test
    void aViolationMakesTheCounterInvalidUnlessRulesAreMaelstroms() {
        timeline.add(5, Outcome.OK).finalRead(5);
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.UNKNOWN, 0, "c9", 3, 0));
        assertThat(check(RuleSet.MAELSTROM).valid()).isEqualTo(Verdict.VALID);
        WorkloadResult result = check(RuleSet.ALL);
        assertThat(result.valid()).isEqualTo(Verdict.INVALID);
        assertThat(result.reason()).contains("c9");
        assertThat(result.checks().get("unknown-replies").valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void aWrongSumIsTheFirstReason() {
        timeline.add(5, Outcome.OK).finalRead(4);
        assertThat(check(RuleSet.ALL).reason()).contains("final read is wrong");
        assertThat(check(RuleSet.ALL).checks().get("reads-below-own-adds").valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void theEarliestViolationIsTheFirstWhateverItsCheck() {
        timeline.added(0, 5).answered(0, 9).answered(0, 5).finalRead(5);
        WorkloadResult result = check(RuleSet.ALL);
        assertThat(result.violationsOf(Check.READS_GOING_DOWN)).isNotEmpty();
        assertThat(result.firstBroken()).contains(Check.READS_ABOVE_ALL_ADDS);
        assertThat(result.reason()).startsWith("Read 1 at n0 answered 9")
                .isEqualTo(result.firstViolation().orElseThrow().what());
    }

    @Test
    void aSecondReplyBeforeTheFirstOperationIsTheEarliestViolation() {
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.SECOND, 0, "c0", 1, Long.MAX_VALUE));
        timeline.added(0, 5).answered(0, 9).finalRead(5);
        assertThat(check(RuleSet.ALL).reason()).isEqualTo("n0 answered init once more.");
    }

    @Test
    void anUpperBoundNamesTheAddsThatItLeavesOut() {
        timeline.add(5, Outcome.OK).add(3, Outcome.FAIL).finalRead(8);
        String ending = "come to only 5, without 1 add that got a definite error.";
        assertThat(check(RuleSet.ALL).reason()).endsWith(ending);
        assertThat(check(RuleSet.ALL).firstViolation().orElseThrow().what()).endsWith(ending);
    }

    /** The read that falls by 3 ends 6 ms into the test. */
    @ParameterizedTest
    @CsvSource({"n0, 5, 3, true", "n0, 5, 2, false", "n1, 5, 3, false", "n0, 7, 3, false", "n0, -2000, 3, false"})
    void onlyARewindThatExplainsALowReadExcusesIt(String node, long millis, double amount, boolean isExcused) {
        timeline.added(1, 9).answered(0, 9).answered(0, 6).finalRead(9);
        Rewind rewind = new Rewind(node, StringNode.valueOf("counter"), TimeUnit.MILLISECONDS.toNanos(millis), amount);
        WorkloadResult result = new WorkloadCheck(List.of("n0", "n1"), RuleSet.ALL)
                .check(timeline.history, unsolicited, new RewindExcuse(List.of(rewind), 0));
        assertThat(result.valid()).isEqualTo(Verdict.of(isExcused));
        assertThat(result.excusedReads()).isEqualTo(isExcused ? 1 : 0);
    }

    @Test
    void aViolationOutweighsThatNothingWasShown() {
        timeline.add(5, Outcome.OK);
        assertThat(check(RuleSet.ALL).valid()).isEqualTo(Verdict.UNKNOWN);
        unsolicited.add(new UnsolicitedReply(UnsolicitedReply.Kind.SECOND, 0, "c1", 1, 0));
        assertThat(check(RuleSet.ALL).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void warnsOfDeltasThatHideAnErrorWithMoreThanAPercent() {
        WorkloadResult doubtful = inDoubt(65, 0.5);
        assertThat(WorkloadCheck.warning(doubtful, true)).contains("65 in doubt").contains("0.50");
        assertThat(WorkloadCheck.warning(doubtful, false)).contains("--deltas large");
        assertThat(WorkloadCheck.warning(inDoubt(20, 0.01), true)).isEmpty();
        assertThat(WorkloadCheck.warning(WorkloadResult.unknown("Too large."), true)).isEmpty();
    }

    private static WorkloadResult inDoubt(int adds, double chanceToHide) {
        return new WorkloadResult(Verdict.VALID, null, null, null, null, null, null, null, null, adds, chanceToHide,
                null);
    }
}
