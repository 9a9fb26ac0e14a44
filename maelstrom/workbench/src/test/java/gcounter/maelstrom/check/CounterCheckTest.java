package gcounter.maelstrom.check;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import gcounter.testkit.Thorough;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class CounterCheckTest {
    private static WorkloadResult check(Timeline timeline) {
        return new CounterCheck(List.of("n0", "n1"), true).check(timeline.history);
    }

    private static Timeline fiveAndThree() {
        return new Timeline().add(5, Outcome.OK).read(Outcome.OK).add(3, Outcome.OK);
    }

    @Test
    void aCounterThatCountsIsValid() {
        WorkloadResult result = check(fiveAndThree().finalRead(8).finalRead(8));
        assertThat(result.valid()).isEqualTo(Verdict.VALID);
        assertThat(result.finalReads()).containsExactly(8L, 8L);
        assertThat(result.acceptable()).containsExactly(new WorkloadResult.Sums(8, 8));
        assertThat(result.errors()).isEmpty();
    }

    @Test
    void aLostAddIsFound() {
        WorkloadResult result = check(fiveAndThree().finalRead(8).finalRead(5));
        assertThat(result.valid()).isEqualTo(Verdict.INVALID);
        assertThat(result.errors()).containsExactly(new WorkloadResult.WrongFinalRead("n0", "c1", 5, 4));
    }

    @Test
    void aDoubledAddIsFound() {
        assertThat(check(fiveAndThree().finalRead(13)).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void nodesThatNeverConvergeAreFound() {
        assertThat(check(fiveAndThree().finalRead(5).finalRead(3)).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void anIndeterminateAddMayCountOrNot() {
        for (Outcome open : new Outcome[] {Outcome.INFO, Outcome.OPEN}) {
            assertThat(check(fiveAndThree().add(4, open).finalRead(8).finalRead(12)).valid())
                    .isEqualTo(Verdict.VALID);
            assertThat(check(fiveAndThree().add(4, open).finalRead(10)).valid()).isEqualTo(Verdict.INVALID);
        }
    }

    @Test
    void aFailedAddMustNotCount() {
        assertThat(check(fiveAndThree().add(4, Outcome.FAIL).finalRead(8)).valid()).isEqualTo(Verdict.VALID);
        assertThat(check(fiveAndThree().add(4, Outcome.FAIL).finalRead(12)).valid())
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void withoutAFinalReadNothingIsKnown() {
        WorkloadResult result = check(fiveAndThree().finalRead(Outcome.INFO).finalRead(Outcome.FAIL));
        assertThat(result.valid()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains("final read");
    }

    @Test
    void withoutAnAddNothingIsShown() {
        assertThat(check(new Timeline().add(4, Outcome.FAIL).finalRead(0)).valid())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(check(new Timeline().finalRead(0)).valid()).isEqualTo(Verdict.UNKNOWN);
        assertThat(check(new Timeline().finalRead(1)).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void maelstromsRulesAskForNothing() {
        CounterCheck lenient = new CounterCheck(List.of("n0"), false);
        assertThat(lenient.check(new Timeline().finalRead(0).history).valid()).isEqualTo(Verdict.VALID);
        assertThat(lenient.check(fiveAndThree().finalRead(Outcome.INFO).history).valid())
                .isEqualTo(Verdict.VALID);
        assertThat(lenient.check(fiveAndThree().finalRead(7).history).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void onlyMaelstromLetsAnAddCountThatFailed() {
        Timeline timeline = fiveAndThree().add(2, Outcome.FAIL).finalRead(10);

        assertThat(new CounterCheck(List.of("n0"), false).check(timeline.history).valid()).isEqualTo(Verdict.VALID);
        assertThat(check(timeline).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void withLargeDeltasWhatIsLostAmongManyInDoubtIsFound() {
        for (int change : new int[] {-1, 0, 1}) {
            Random random = new Random(7);
            Timeline timeline = new Timeline().add(random.nextLong(1L << 40), Outcome.OK);
            long acknowledged = timeline.history.value(0);
            long sum = acknowledged;
            for (int i = 0; i < 30; i++) {
                long delta = random.nextLong(1L << 40);
                timeline.add(delta, Outcome.INFO);
                sum += i % 3 == 0 ? delta : 0;
            }
            WorkloadResult result = check(timeline.finalRead(sum + change * acknowledged));
            assertThat(result.valid()).isEqualTo(change == 0 ? Verdict.VALID : Verdict.INVALID);
            assertThat(result.addsInDoubt()).isEqualTo(30);
            assertThat(result.chanceToHide()).isBetween(1e-6, 1e-3);
        }
    }

    @Test
    void withSmallDeltasWhatIsInDoubtHidesALot() {
        WorkloadResult result = check(fiveAndThree().add(1, Outcome.INFO).add(2, Outcome.INFO).finalRead(8));
        assertThat(result.chanceToHide()).isEqualTo(1.0);
        assertThat(check(fiveAndThree().finalRead(8)).chanceToHide()).isEqualTo(0.0);
    }

    @Test
    @Thorough
    void anUndecidableSumIsUnknownAndAnImpossibleOneIsInvalid() {
        Timeline timeline = new Timeline().add(1, Outcome.OK);
        for (int i = 0; i < 60; i++) {
            timeline.add((1L << 50) / (i + 3) / 2 * 2, Outcome.INFO);
        }
        assertThat(check(timeline.finalRead((1L << 50) + 2)).valid()).isEqualTo(Verdict.UNKNOWN);
        assertThat(check(timeline.finalRead(0)).valid()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void sumsBeyondALongAreUnknown() {
        Timeline timeline = new Timeline().add(Long.MAX_VALUE, Outcome.OK).add(1, Outcome.OK).finalRead(0);
        assertThat(check(timeline).valid()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void manyRangesAreNotAllShown() {
        Timeline timeline = new Timeline().add(1, Outcome.OK);
        for (int i = 0; i < 500; i++) {
            timeline.add(10, Outcome.INFO);
        }
        WorkloadResult result = check(timeline.finalRead(1001));
        assertThat(result.valid()).isEqualTo(Verdict.VALID);
        assertThat(result.acceptable()).hasSize(100);
        assertThat(result.acceptableCount()).isEqualTo(501);
    }

    @Test
    void moreRecoveryTimeIsSuggestedOnlyIfItWasShort() {
        assertThat(divergedAfter(1)).contains("--recovery-time");
        assertThat(divergedAfter(10)).isEqualTo("2 of 2 final reads are wrong. Read 3 at n0 answered 5, but the "
                + "acknowledged adds come to 8.");
    }

    @Test
    void finalReadsThatFailedAreCounted() {
        assertThat(check(fiveAndThree().finalRead(Outcome.INFO).finalRead(8).finalRead(Outcome.FAIL)).agreement())
                .isEqualTo("1 of 3 final reads agrees with 2 acknowledged adds. The other 2 failed or timed out.");
        assertThat(check(fiveAndThree().finalRead(Outcome.INFO).finalRead(9)).reason())
                .endsWith("the adds come to only 8. 1 more final read failed or timed out.");
    }

    private static String divergedAfter(long seconds) {
        Timeline timeline = fiveAndThree();
        long time = TimeUnit.SECONDS.toNanos(seconds);
        for (long value : new long[] {5, 3}) {
            timeline.history.complete(timeline.history.begin(Operation.FINAL_READ, 1, 0, time, time, 0), time, value);
        }
        return check(timeline).reason();
    }
}
