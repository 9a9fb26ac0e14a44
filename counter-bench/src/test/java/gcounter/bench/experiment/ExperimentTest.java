package gcounter.bench.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExperimentTest {
    private static final StoppingRule RULE = StoppingRule.within(Duration.ofMinutes(10));
    private static final double NONE = Double.NaN;

    @Test
    void runsEverySecondRoundBackwards() {
        RoundOrder order = new RoundOrder(7);
        List<String> contenders = List.of("a", "b", "c");
        for (int round = 0; round < 20; round += 2) {
            List<String> there = order.of(contenders, round);
            assertThat(there).containsExactlyInAnyOrderElementsOf(contenders);
            assertThat(order.of(contenders, round + 1)).containsExactly(there.get(2), there.get(1), there.get(0));
        }
    }

    @Test
    void takesTheGeometricMeanOfTheRatiosWithinRounds() {
        Ratio ratio = Ratio.of(List.of(10.0, 1000.0), List.of(20.0, 500.0));

        assertThat(ratio.value()).isCloseTo(1, within(1e-9));
        // The logarithms are ± 0.693, and t is 12.706 with one degree of freedom.
        assertThat(ratio.high()).isCloseTo(Math.exp(12.706 * Math.log(2)), within(1.0));
        assertThat(ratio.low()).isCloseTo(1 / ratio.high(), within(1e-9));
    }

    @Test
    void leavesOutTheFifthOfTheRoundsAtEitherEnd() {
        List<Double> first = List.of(1.0, 1.0, 1.0, 1.0, 1.0);
        Ratio ratio = Ratio.of(first, List.of(1.01, 1.0, 9.0, 0.99, 0.1));

        // The logarithms are 0 and about ± 0.01, each of the latter twice. So their deviation is 0.01. With two degrees
        // of freedom, t is 4.303.
        assertThat(ratio.value()).isCloseTo(1, within(1e-4));
        assertThat(ratio.error()).isCloseTo(4.303 * 0.01 * Math.sqrt(5) / 3, within(1e-4));
    }

    @Test
    void leavesOutRoundsWithoutBothResults() {
        Ratio ratio = Ratio.of(List.of(10.0, NONE, 10.0, 0.0, 10.0), List.of(20.0, 20.0, 20.0, 20.0, NONE));

        assertThat(ratio).isEqualTo(new Ratio(ratio.value(), ratio.value(), ratio.value(), 2));
        assertThat(ratio.value()).isCloseTo(2, within(1e-9));
    }

    @Test
    void stopsWhenAllIntervalsAreNarrowOrTheNextRoundExceedsTheBudget() {
        Ratio narrow = new Ratio(1.01, 1.0, 1.02, 6);
        Ratio wide = new Ratio(1.01, 0.95, 1.07, 6);

        assertThat(RULE.isOver(List.of(narrow), 6, Duration.ofMinutes(1))).isTrue();
        assertThat(RULE.isOver(List.of(narrow), 5, Duration.ofMinutes(1))).isFalse();
        assertThat(RULE.isOver(List.of(narrow, wide), 6, Duration.ofMinutes(1))).isFalse();
        assertThat(RULE.isOver(List.of(narrow, wide), 6, Duration.ofMinutes(9))).isTrue();
    }

    @Test
    void doesNotStopBecauseAnIntervalExcludesOne() {
        assertThat(RULE.isNarrow(new Ratio(0.9, 0.85, 0.95, 6))).isFalse();
        assertThat(RULE.isNarrow(new Ratio(0.5, 0.47, 0.53, 6))).isTrue();
    }

    @Test
    void ofManyComparisonsClearOnesEndEarly() {
        StoppingRule many = StoppingRule.forMany(Duration.ofMinutes(10));
        assertThat(many.isNarrow(new Ratio(2, 1.8, 2.2, 3))).isTrue();
        assertThat(many.isNarrow(new Ratio(2, 1.8, 2.2, 2))).isFalse();
        assertThat(many.isNarrow(new Ratio(1.2, 1.1, 1.3, 3))).as("not clear").isFalse();
        assertThat(many.isNarrow(new Ratio(9, 7, 11, 3))).as("clear, but hardly known").isFalse();
    }

    @Test
    void statesTheVerdictInASentence() {
        assertThat(sentence(0.949, 0.937, 0.961, 8)).isEqualTo("new is 5.1 % slower than old (3.9 to 6.3 %).");
        assertThat(sentence(1.2, 1.1, 1.3, 8)).isEqualTo("new is 20 % faster than old (10 to 30 %).");
        assertThat(sentence(3.4, 3.2, 3.6, 8)).isEqualTo("new has 3.40 times the speed of old (3.20 to 3.60).");
        assertThat(sentence(1.03, 1.01, 1.049, 8)).isEqualTo("new is 3.0 % faster than old (1.0 to 4.9 %).");
        assertThat(sentence(1.02, 1.01, 1.03, 8)).startsWith("No difference: ");
        assertThat(sentence(1.01, 0.99, 1.03, 8))
                .isEqualTo("No difference: new and old have the same speed within 3.0 %.");
        assertThat(sentence(1, 1 / 1.08, 1.08, 6)).isEqualTo("Can't tell: the speed of new is between 0.93 and 1.08 "
                + "times that of old. A quieter machine or about 83 more rounds would decide it.");
        assertThat(sentence(2, NONE, NONE, 1)).isEqualTo("Can't tell: the speed of new was measured in 1 round. "
                + "Two are the least, and 6 are better.");
    }

    private static String sentence(double value, double low, double high, int rounds) {
        return Verdict.of(new Ratio(value, low, high, rounds)).sentence("new", "old", Quantity.SPEED, RULE);
    }
}
