package gcounter.lab.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.lab.experiment.RoundOrder;
import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.PairedRounds;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.StoppingRule;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SentenceTest {
    private static final StoppingRule RULE = StoppingRule.within(Duration.ofMinutes(10));
    private static final double NONE = Double.NaN;

    @Test
    void runsEverySecondRoundBackwards() {
        RoundOrder order = new RoundOrder(7);
        List<String> variants = List.of("a", "b", "c");
        for (int round = 0; round < 20; round += 2) {
            List<String> there = order.of(variants, round);
            assertThat(there).containsExactlyInAnyOrderElementsOf(variants);
            assertThat(order.of(variants, round + 1)).containsExactly(there.get(2), there.get(1), there.get(0));
        }
    }

    @Test
    void takesTheGeometricMeanOfTheRatiosWithinRounds() {
        Ratio ratio = PairedRounds.ratio(List.of(10.0, 1000.0), List.of(20.0, 500.0));

        assertThat(ratio.value()).isCloseTo(1, within(1e-9));
        // The logarithms are ± 0.693, and t is 12.706 with one degree of freedom.
        assertThat(ratio.high()).isCloseTo(Math.exp(12.706 * Math.log(2)), within(1.0));
        assertThat(ratio.low()).isCloseTo(1 / ratio.high(), within(1e-9));
    }

    @Test
    void leavesOutTheFifthOfTheRoundsAtEitherEnd() {
        Ratio ratio = PairedRounds.ratio(Collections.nCopies(7, 1.0),
                Stream.of(-0.3, -0.1, -0.1, 0.0, 0.1, 0.1, 0.4).map(Math::exp).toList());

        // The winsorized squares add up to 0.06, five rounds are kept, and t is 2.776 with four degrees of freedom.
        assertThat(ratio.value()).isCloseTo(1, within(1e-4));
        assertThat(ratio.error()).isCloseTo(2.776 * Math.sqrt(0.06 / (5 * 4)), within(1e-4));
    }

    @Test
    void leavesOutRoundsWithoutBothResults() {
        Ratio ratio = PairedRounds.ratio(List.of(10.0, NONE, 10.0, 0.0, 10.0), List.of(20.0, 20.0, 20.0, 20.0, NONE));

        assertThat(ratio).isEqualTo(new Ratio(ratio.value(), ratio.value(), ratio.value(), 2));
        assertThat(ratio.value()).isCloseTo(2, within(1e-9));
    }

    /** The ratios of the rounds lie above and below the value in turn. */
    private static boolean isDecided(StoppingRule rule, double value, double scatter, int rounds) {
        return rule.isDecided(Collections.nCopies(rounds, 1.0), IntStream.range(0, rounds)
                .mapToObj(round -> value * Math.exp(round % 2 == 0 ? scatter : -scatter)).toList());
    }

    @Test
    void stopsWhenTheIntervalIsNarrowAndNotWhenItExcludesOne() {
        assertThat(isDecided(RULE, 1.01, 0.01, 6)).isTrue();
        assertThat(isDecided(RULE, 1.01, 0.01, 5)).isFalse();
        assertThat(isDecided(RULE, 0.9, 0.05, 6)).isFalse();
        assertThat(isDecided(RULE, 0.5, 0.05, 6)).isTrue();
        assertThat(isDecided(RULE, 0, 0, 6)).as("always zero").isTrue();
    }

    @Test
    void ofManyComparisonsLargeDifferencesNeedSixRoundsToo() {
        StoppingRule many = StoppingRule.forMany(Duration.ofMinutes(10));
        assertThat(isDecided(many, 2, 0.02, 6)).isTrue();
        assertThat(isDecided(many, 2, 0.001, 5)).isFalse();
        assertThat(isDecided(many, 9, 0.3, 6)).as("large, but hardly known").isFalse();
        assertThat(isDecided(RULE, 9, 0.3, 6)).as("the same under the usual rule").isTrue();
    }

    @Test
    void advisesNoAbsurdNumberOfRounds() {
        assertThat(sentence(1, 0.2, 5, 2)).endsWith("between 0.20 and 5.00 times that of old.");
        assertThat(sentence(1, 0.5, 2, 9)).endsWith("it takes a quieter machine.");
    }

    @Test
    void printsTheDigitsOfSmallRatios() {
        assertThat(sentence(0.00027, 0.00024, 0.0003, 6)).contains("0.00027 times", "(0.00024 to 0.00030)");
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
                + "times that of old. A quieter machine or about 9 more rounds would decide it.");
        assertThat(sentence(2, NONE, NONE, 1)).isEqualTo("new has 2.00 times the speed of old (no interval).");
    }

    private static String sentence(double value, double low, double high, int rounds) {
        Ratio ratio = new Ratio(value, low, high, rounds);
        return new Sentence(ratio, ratio.direction(), Ratio.MARGIN).about("new", "old", Quantity.SPEED, Phase.UNNAMED);
    }
}
