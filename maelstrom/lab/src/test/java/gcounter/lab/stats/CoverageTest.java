package gcounter.lab.stats;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Doubles;
import gcounter.testkit.Thorough;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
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
        int covered = 0;
        for (int i = 0; i < EXPERIMENTS; i++) {
            covered += ratio(experiment(rule, mostRounds, () -> truth * noise(noise))).holds(truth) ? 1 : 0;
        }
        return covered / (double) EXPERIMENTS;
    }

    private double noise(double deviation) {
        return Math.exp(deviation * random.nextGaussian());
    }

    /** Returns the ratio of each round. */
    private static List<Double> experiment(StoppingRule rule, int mostRounds, DoubleSupplier round) {
        List<Double> reference = Collections.nCopies(mostRounds, 1.0);
        List<Double> variant = new ArrayList<>();
        do {
            variant.add(round.getAsDouble());
        } while (variant.size() < mostRounds && (rule == null || !rule.isDecided(reference, variant)));
        return variant;
    }

    private static Ratio ratio(List<Double> rounds) {
        return PairedRounds.ratio(Collections.nCopies(rounds.size(), 1.0), rounds);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 8, 9, 10})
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

    @Test
    void aVariantIsNotEqualOnceASlowForkWasSeen() {
        StoppingRule rule = StoppingRule.within(Duration.ZERO);
        DoubleSupplier round = () -> noise(0.014) * (random.nextInt(4) == 0 ? 1.4 : 1);
        List<Ratio.Direction> verdicts = Stream.generate(() -> experiment(rule, 16, round))
                .filter(rounds -> Collections.max(rounds) > 1.2).limit(2000).map(rounds -> ratio(rounds).direction())
                .toList();

        assertThat(verdicts).as("seed %d", SEED).containsOnly(Ratio.Direction.MORE, Ratio.Direction.UNDECIDED);
        assertThat(Collections.frequency(verdicts, Ratio.Direction.MORE)).as("seed %d", SEED).isGreaterThan(1000);
    }

    /** Holm's correction uses the far tails, where an interval that is right at 95 % can still be wrong. */
    @ParameterizedTest
    @CsvSource({"5, true", "6, true", "10, true", "5, false", "10, false"})
    @Thorough
    void aHundredPairsOfEqualsRarelyShowALoss(int forks, boolean arePaired) {
        int suites = 1000;
        int alarms = 0;
        for (int suite = 0; suite < suites; suite++) {
            double[] ofLosses = Stream.generate(() -> ofEquals(forks, 0.1, arePaired))
                    .limit(100).mapToDouble(estimate -> estimate.ratio().value() > 1 ? estimate.p() : 1).toArray();
            alarms += Doubles.min(ofLosses) <= Holm.level(Arrays.stream(ofLosses)) ? 1 : 0;
        }

        assertThat(alarms).as("seed %d", SEED).isLessThan(suites / 20);
    }

    /** These are the numbers of forks that {@code reports.md} advises. */
    @ParameterizedTest
    @CsvSource({"0.015, 5, 0, 0.5", "0.015, 10, 0.95, 1", "0.02, 15, 0.95, 1", "0.03, 30, 0.95, 1"})
    @Thorough
    void aHundredPairsOfEqualsPassWithEnoughForks(double deviation, int forks, double leastShare, double mostShare) {
        int suites = 300;
        int passes = 0;
        for (int suite = 0; suite < suites; suite++) {
            Stream<Ratio> ratios = Stream.generate(() -> ofEquals(forks, deviation, false).ratio()).limit(100);
            passes += ratios.allMatch(ratio -> ratio.high() <= 1.05) ? 1 : 0;
        }

        assertThat(passes / (double) suites).as("seed %d", SEED).isBetween(leastShare, mostShare);
    }

    private Estimate ofEquals(int forks, double deviation, boolean arePaired) {
        return new Samples(forks(forks, deviation), forks(forks, deviation), arePaired).estimate();
    }

    private ForkValues forks(int count, double deviation) {
        return new ForkValues(DoubleStream.generate(() -> noise(deviation)).limit(count).toArray());
    }
}
