package gcounter.maelstrom.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.maelstrom.check.SubsetSums.Answer;
import gcounter.testkit.Await;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class AcceptableSumsTest {
    private final Random random = new Random(5);

    @Test
    void withNothingUncertainThereIsOneSum() {
        AcceptableSums sums = new AcceptableSums(17, Map.of());
        assertThat(sums.first(9)).containsExactly(new WorkloadResult.Sums(17L, 17L));
        assertThat(sums.contains(17)).isEqualTo(Answer.YES);
        assertThat(sums.contains(16)).isEqualTo(Answer.NO);
        assertThat(sums.contains(18)).isEqualTo(Answer.NO);
    }

    @Test
    void gapsStayGaps() {
        AcceptableSums sums = new AcceptableSums(10, Map.of(3L, 1, 0L, 5, 1L, 1));
        assertThat(sums.first(9)).containsExactly(new WorkloadResult.Sums(10L, 11L),
                new WorkloadResult.Sums(13L, 14L));
    }

    @Test
    void agreesWithTryingAllChoices() {
        for (int round = 0; round < 2000; round++) {
            Map<Long, Integer> uncertain = new HashMap<>();
            int most = round % 3 == 0 ? 5 : 100;
            int adds = random.nextInt(10);
            TreeSet<Long> possible = new TreeSet<>(List.of(50L));
            for (int i = 0; i < adds; i++) {
                long delta = random.nextInt(most);
                uncertain.merge(delta, 1, Integer::sum);
                List.copyOf(possible).forEach(sum -> possible.add(sum + delta));
            }
            AcceptableSums sums = new AcceptableSums(50, uncertain);
            assertThat(sums.isExact()).isTrue();
            for (long sum = 0; sum <= possible.last() + 50; sum++) {
                assertThat(sums.contains(sum)).as("%s in %s", sum, uncertain)
                        .isEqualTo(possible.contains(sum) ? Answer.YES : Answer.NO);
            }
        }
    }

    @Test
    void manySmallOnesMeltIntoOneRange() {
        Map<Long, Integer> uncertain = Map.of(0L, 20_000, 1L, 20_000, 2L, 20_000, 3L, 20_000, 4L, 20_000);
        AcceptableSums sums = new AcceptableSums(5, uncertain);
        assertThat(sums.first(9)).containsExactly(new WorkloadResult.Sums(5L, 200_005L));
        assertThat(sums.isExact()).isTrue();
    }

    @Test
    void manyEqualLargeOnesStayExactWhileTheyFit() {
        AcceptableSums sums = new AcceptableSums(0, Map.of(1000L, 10_000));
        assertThat(sums.isExact()).isTrue();
        assertThat(sums.count()).isEqualTo(10_001);
        assertThat(sums.contains(5_000_000)).isEqualTo(Answer.YES);
        assertThat(sums.contains(5_000_001)).isEqualTo(Answer.NO);
    }

    @Test
    @Thorough
    void theWorstCaseIsBoundedAndOwnsUpToIt() {
        Map<Long, Integer> uncertain = new HashMap<>();
        long all = 0;
        for (int i = 0; i < 100_000; i++) {
            long delta = 1 + random.nextLong(1L << 40);
            uncertain.merge(delta, 1, Integer::sum);
            all += delta;
        }
        long total = all;
        Assertions.assertTimeoutPreemptively(Await.DEADLINE, () -> {
            AcceptableSums sums = new AcceptableSums(0, uncertain);
            assertThat(sums.isExact()).isFalse();
            assertThat(sums.contains(0)).isEqualTo(Answer.YES);
            assertThat(sums.contains(total)).isEqualTo(Answer.YES);
            assertThat(sums.contains(-1)).isEqualTo(Answer.NO);
            assertThat(sums.contains(total + 1)).isEqualTo(Answer.NO);
        });
    }

    @Test
    void widenedRangesStillHoldEverySum() {
        for (int round = 0; round < TestSize.of(1, 3); round++) {
            Map<Long, Integer> uncertain = new HashMap<>();
            long some = 0;
            for (int i = 0; i < 40; i++) {
                long delta = 1 + random.nextLong(1L << 50);
                uncertain.merge(delta, 1, Integer::sum);
                some += random.nextBoolean() ? delta : 0;
            }
            AcceptableSums sums = new AcceptableSums(0, uncertain);
            assertThat(sums.isExact()).isFalse();
            assertThat(sums.contains(some)).isEqualTo(Answer.YES);
        }
    }

    @Test
    void sumsBeyondALongAreRefused() {
        assertThatThrownBy(() -> new AcceptableSums(Long.MAX_VALUE, Map.of(1L, 1)))
                .isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> new AcceptableSums(0, Map.of(Long.MAX_VALUE, 2)))
                .isInstanceOf(ArithmeticException.class);
    }
}
