package gcounter.lab.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.lab.experiment.RoundOrder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PairedRoundsTest {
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
    void winsorizesTheOppositeExtremeForEachEnd() {
        Ratio ratio = PairedRounds.ratio(Collections.nCopies(5, 1.0),
                Stream.of(-0.2, -0.1, 0.0, 0.1, 0.6).map(Math::exp).toList());

        // The lower end counts 0.6 as 0.1, and the upper end -0.2 as -0.1. With three degrees of freedom, t is 3.182.
        assertThat(ratio.value()).isCloseTo(1, within(1e-9));
        assertThat(Math.log(ratio.low())).isCloseTo(-0.02 - 3.182 * Math.sqrt(0.068 / 4 / 5), within(1e-4));
        assertThat(Math.log(ratio.high())).isCloseTo(0.1 + 3.182 * Math.sqrt(0.34 / 4 / 5), within(1e-4));
    }

    @Test
    void enoughRoundsRevealACostThatOneForkInFiveHas() {
        List<Double> variant = IntStream.range(0, 30).mapToObj(round -> round % 5 == 0 ? 2.0 : 1.0).toList();

        Ratio ratio = PairedRounds.ratio(Collections.nCopies(30, 1.0), variant);

        assertThat(ratio.value()).isCloseTo(Math.pow(2, 0.2), within(1e-9));
        assertThat(ratio.direction()).isEqualTo(Ratio.Direction.MORE);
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
}
