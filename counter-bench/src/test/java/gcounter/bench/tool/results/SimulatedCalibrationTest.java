package gcounter.bench.tool.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.lab.stats.PairedRounds;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.StoppingRule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The calibration, from single turns to the verdict. The imaginary machine switches between two speeds about once a
 * second, one turn in fifty is disturbed, and each fork's compiled code differs by 1 %.
 */
class SimulatedCalibrationTest {
    private static final long SEED = 1;
    private static final int EXPERIMENTS = 200;
    private static final int TURNS = 20;
    /** A node has five turns in a second. */
    private static final int TURNS_PER_BURST = 5;
    /** As many as fit into the default budget. */
    private static final int MAX_ROUNDS = 16;

    private final SplittableRandom random = new SplittableRandom(SEED);
    private boolean isMachineSlow;

    @ParameterizedTest
    @CsvSource({"0, false, EQUAL, 190", "0.05, false, MORE, 180", "0.1, false, MORE, 180", "0.1, true, MORE, 180"})
    void findsWhatIsThere(double share, boolean inBursts, Ratio.Direction expected, int required) throws IOException {
        List<Ratio> ratios = new ArrayList<>();
        for (int i = 0; i < EXPERIMENTS; i++) {
            ratios.add(experiment(share, inBursts));
        }

        long right = ratios.stream().filter(ratio -> ratio.direction() == expected).count();
        double mean = ratios.stream().mapToDouble(Ratio::value).average().orElseThrow();
        assertThat(right).as("seed %d", SEED).isGreaterThanOrEqualTo(required);
        assertThat(mean).as("seed %d", SEED).isCloseTo(1 + share, within(0.005));
    }

    private Ratio experiment(double share, boolean inBursts) throws IOException {
        double[][] plain = new double[MAX_ROUNDS][TURNS];
        double[][] slowed = new double[MAX_ROUNDS][TURNS];
        int period = inBursts ? TURNS_PER_BURST : 1;
        double wastedPartOfTurn = period * share / (1 + share);
        for (int round = 0; round < MAX_ROUNDS; round++) {
            double code = 1 + 0.01 * random.nextGaussian();
            int phase = random.nextInt(period);
            for (int turn = 0; turn < TURNS; turn++) {
                plain[round][turn] = nextTurn();
                slowed[round][turn] = code * nextTurn();
                if (turn % period == phase) {
                    slowed[round][turn] /= 1 - wastedPartOfTurn;
                }
            }
        }
        List<Double> reference = JmhJson.node(plain).score().values(AuxCounter.NODE_CPU).byRound();
        List<Double> variant = JmhJson.node(slowed).score().values(AuxCounter.NODE_CPU).byRound();
        StoppingRule rule = StoppingRule.within(Duration.ZERO);
        int rounds = 1;
        while (rounds < MAX_ROUNDS && !rule.isDecided(reference, variant.subList(0, rounds))) {
            rounds++;
        }
        return PairedRounds.ratio(reference, variant.subList(0, rounds));
    }

    /** Returns the CPU time per request. */
    private double nextTurn() {
        isMachineSlow ^= random.nextInt(10) == 0;
        double speed = isMachineSlow ? 1.5 : 1;
        double disturbance = random.nextInt(50) == 0 ? 1.5 : 1;
        return speed * disturbance * (1 + 0.05 * random.nextGaussian());
    }
}
