package gcounter.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.stats.Ratio;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The targets of the calibration, on a machine whose speed drifts by half. */
class ReliabilityTest {
    private static final int TRIALS = 400;

    @ParameterizedTest
    @ValueSource(doubles = {0.005, 0.02, 0.03})
    void callsEqualsEqualInNineteenOfTwentyExperiments(double noise) {
        assertThat(count(new Trial(noise, 0), Ratio.Direction.EQUAL)).isGreaterThanOrEqualTo(TRIALS * 19L / 20);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.005, 0.02, 0.03})
    void findsFivePercentInNineOfTenExperiments(double noise) {
        assertThat(count(new Trial(noise, 0.05), Ratio.Direction.LESS)).isGreaterThanOrEqualTo(TRIALS * 9L / 10);
    }

    private static long count(Trial trial, Ratio.Direction outcome) {
        return LongStream.range(0, TRIALS).filter(seed -> trial.run(seed).direction() == outcome).count();
    }
}
