package gcounter.lab.stats;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Thorough;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates experiments, and counts how often the 95 % interval holds the true ratio. */
@Execution(ExecutionMode.CONCURRENT)
class CoverageTest {
    private static final int EXPERIMENTS = 10_000;
    private static final long SEED = 1;

    private final SplittableRandom random = new SplittableRandom(SEED);

    /** @param rule null for a fixed number of rounds */
    private double coverage(StoppingRule rule, int mostRounds, double truth, double noise) {
        List<Double> reference = Collections.nCopies(mostRounds, 1.0);
        int covered = 0;
        for (int i = 0; i < EXPERIMENTS; i++) {
            List<Double> variant = new ArrayList<>();
            do {
                variant.add(truth * Math.exp(noise * random.nextGaussian()));
            } while (variant.size() < mostRounds && (rule == null || !rule.isDecided(reference, variant)));
            Ratio ratio = PairedRounds.ratio(reference, variant);
            covered += ratio.low() <= truth && truth <= ratio.high() ? 1 : 0;
        }
        return covered / (double) EXPERIMENTS;
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 8, 9})
    void holdsWithAFixedNumberOfRounds(int rounds) {
        assertThat(coverage(null, rounds, 1, 1)).as("seed %d", SEED).isBetween(0.94, 0.96);
    }

    @ParameterizedTest
    @CsvSource({"9, 1, 0.02", "9, 1.05, 0.04", "9, 1, 0.08", "50, 1, 0.04", "50, 1.05, 0.08",
        "9, 1.3, 0.1", "9, 2, 0.1", "9, 2, 0.2"})
    @Thorough
    void holdsWhenARuleEndsTheRounds(int mostRounds, double truth, double noise) {
        for (StoppingRule rule : List.of(StoppingRule.within(Duration.ZERO), StoppingRule.forMany(Duration.ZERO))) {
            assertThat(coverage(rule, mostRounds, truth, noise)).as("%s, seed %d", rule, SEED).isGreaterThan(0.94);
        }
    }
}
