package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.Score;
import gcounter.lab.stats.Ratio;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CalibrationTest {
    private static final Ratio EQUAL = new Ratio(1.01, 0.99, 1.03, 9);
    private static final Ratio MORE = new Ratio(1.06, 1.04, 1.08, 8);
    private static final Ratio UNDECIDED = new Ratio(1, 0.9, 1.1, 10);

    private final List<Score> scores = new ArrayList<>();

    private void add(int percent, int count, Ratio ratio) {
        for (int i = 0; i < count; i++) {
            scores.add(new Calibration(Calibration.Kind.STEADY, percent).score(scores.size(), ratio, 0));
        }
    }

    @Test
    void mayErrOnceInTwentyEqualsAndOnceInTenDifferences() {
        add(0, 19, EQUAL);
        add(0, 1, MORE);
        add(5, 9, MORE);
        add(5, 1, UNDECIDED);
        assertThat(Calibration.isPassed(scores)).isTrue();
        assertThat(Calibration.rows(scores).subList(1, 3)).containsExactly(
                List.of("itself", "19 of 20", "19 of 20", "19", "1", "0", "0", "1.01× to 1.06×", "8 to 9"),
                List.of("one that takes 5 % more CPU time", "9 of 10", "9 of 10", "0", "9", "0", "1",
                        "1.00× to 1.06×", "8 to 10"));
    }

    @Test
    void mayNotErrTwice() {
        add(0, 18, EQUAL);
        add(0, 2, UNDECIDED);
        assertThat(Calibration.isPassed(scores)).isFalse();
        scores.clear();
        add(5, 8, MORE);
        add(5, 2, EQUAL);
        assertThat(Calibration.isPassed(scores)).isFalse();
    }

    @Test
    void needsTheGuiltyFunctionInTheFirstThreeRows() {
        Calibration explained = new Calibration(Calibration.Kind.EXPLAINED, 10);
        IntStream.of(1, 1, 1, 1, 1, 1, 1, 2, 3, 4)
                .forEach(row -> scores.add(explained.score(scores.size(), MORE, row)));
        assertThat(Calibration.isPassed(scores)).isTrue();
        assertThat(Calibration.rows(scores).get(1)).containsSequence("9 of 10", "9 of 10", "0", "10");
        scores.set(0, explained.score(0, MORE, 0));
        assertThat(Calibration.isPassed(scores)).isFalse();
    }

    @Test
    void toleratesAnExperimentWithoutAnInterval() {
        add(0, 1, new Ratio(1, Double.NaN, Double.NaN, 1));
        assertThat(Calibration.rows(scores).get(1))
                .containsExactly("itself", "0 of 1", "1 of 1", "0", "0", "0", "1", "1.00×", "1");
    }

    @Test
    void burstsHaveARowOfTheirOwnWithTheCriterionForTheirNumber() {
        add(10, 10, MORE);
        Calibration bursts = new Calibration(Calibration.Kind.BURSTS, 10);
        scores.add(bursts.score(1, MORE, 0));
        scores.add(bursts.score(2, EQUAL, 0));

        assertThat(Calibration.isPassed(scores)).isFalse();
        assertThat(Calibration.rows(scores).get(2))
                .startsWith("one that takes 10 % more, in bursts", "1 of 2", "2 of 2");
    }

    @ParameterizedTest
    @CsvSource({"1.01, 0.99, 1.03, true", "1.02, 0.94, 1.1, true", "1.56, 1.4, 1.7, false", "0.9, 0.87, 0.93, false",
        "1.6, 0.5, 5, false", "1, NaN, NaN, false"})
    void eachControlHasToReachTheMargin(double value, double low, double high, boolean isPassed) {
        add(0, 20, EQUAL);
        scores.add(Calibration.ofControl("sweep --jdk while cold").score(1, new Ratio(value, low, high, 6), 0));

        assertThat(Calibration.isPassed(scores)).isEqualTo(isPassed);
        assertThat(Calibration.rows(scores).get(2)).startsWith("itself by sweep --jdk while cold");
    }
}
