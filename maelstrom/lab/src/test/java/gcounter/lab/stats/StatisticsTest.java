package gcounter.lab.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class StatisticsTest {
    @Test
    void anIntervalIsStudents() {
        // By hand: mean 10, standard deviation 1, t(0.975, 4) = 2.776.
        ForkValues forks = new ForkValues(10 - Math.sqrt(2), 10, 10, 10, 10 + Math.sqrt(2));
        assertThat(forks.mean()).isEqualTo(10);
        assertThat(forks.error()).isCloseTo(2.776 / Math.sqrt(5), within(1e-3));
        assertThat(new ForkValues(7).error()).isNaN();
    }

    @Test
    void aRatioLiesInItsInterval() {
        Estimate test = Welch.of(new ForkValues(20, 21, 19), new ForkValues(10, 10.5, 9.5));
        Ratio ratio = test.ratio();
        assertThat(ratio.value()).isCloseTo(2, within(1e-9));
        assertThat(ratio.low()).isBetween(1.7, 2.0);
        assertThat(ratio.high()).isBetween(2.0, 2.3);
        assertThat(test.p()).isLessThan(0.001);
        assertThat(Welch.of(new ForkValues(1), new ForkValues(2, 3)).ratio().low()).isNaN();
        assertThat(Welch.of(new ForkValues(-1, 1), new ForkValues(2, 3)).p()).isNaN();
        assertThat(Welch.of(new ForkValues(2, 2), new ForkValues(2, 2)).p()).isEqualTo(1);
        assertThat(Welch.of(new ForkValues(0, 0), new ForkValues(2, 3)).ratio().high()).isZero();
        assertThat(Welch.of(new ForkValues(2, 3), new ForkValues(0, 0)).ratio().low()).isInfinite();
        assertThat(Welch.of(new ForkValues(0, 0), new ForkValues(0, 0)).ratio().value()).isEqualTo(1);
    }

    @Test
    void nineteenIntervalsOfTwentyHoldTheTruth() {
        assertThat(coverage(1.5, random -> Welch.of(noisy(random, 3, 0.1), noisy(random, 2, 0.3))))
                .as("seed 42").isBetween(0.94, 0.97);
    }

    /** Returns the share of many random estimates whose intervals hold the true ratio. */
    private static double coverage(double truth, Function<Random, Estimate> experiment) {
        Random random = new Random(42);
        int runs = 4_000;
        int held = 0;
        for (int i = 0; i < runs; i++) {
            held += experiment.apply(random).ratio().holds(truth) ? 1 : 0;
        }
        return held / (double) runs;
    }

    @Test
    void countsWithZerosGetFiellersInterval() {
        // By hand: the reference does not vary, so the interval is Student's, (4 ± 2.776 × √2) / 2.
        Ratio ratio = Welch.of(new ForkValues(0, 2, 4, 6, 8), new ForkValues(2, 2, 2)).ratio();
        assertThat(ratio.low()).isCloseTo(0.037, within(1e-3));
        assertThat(ratio.high()).isCloseTo(3.963, within(1e-3));
    }

    @Test
    void nineteenIntervalsOfTwentyHoldTheTruthOfRareCounts() {
        assertThat(coverage(3, random -> Welch.of(counts(random, 0.03), counts(random, 0.01))))
                .as("seed 42").isBetween(0.93, 0.99);
    }

    /** Eight forks, each with a hundred chances of an event. */
    private static ForkValues counts(Random random, double chance) {
        double[] counts = new double[8];
        Arrays.setAll(counts, i -> random.doubles(100).filter(draw -> draw < chance).count());
        return new ForkValues(counts);
    }

    private static ForkValues noisy(Random random, double value, double noise) {
        double[] observations = new double[5];
        Arrays.setAll(observations, i -> value * Math.exp(noise * random.nextGaussian()));
        return new ForkValues(observations);
    }
}
