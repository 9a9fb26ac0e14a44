package gcounter.bench.runner;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.results.Score;
import gcounter.bench.stats.Ratio;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CalibrationTest {
    private static final Ratio EQUAL = new Ratio(1.01, 0.99, 1.03, 9);
    private static final Ratio MORE = new Ratio(1.06, 1.04, 1.08, 8);
    private static final Ratio UNDECIDED = new Ratio(1, 0.9, 1.1, 10);

    private final List<Score> scores = new ArrayList<>();

    private void add(int percent, int count, Ratio ratio) {
        for (int i = 0; i < count; i++) {
            scores.add(Calibration.score(percent, scores.size(), ratio, OptionalInt.empty()));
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
                List.of("itself", "20", "19", "1", "0", "0", "1.010 to 1.060", "8 to 9"),
                List.of("one that takes 5 % more CPU time", "10", "0", "9", "0", "1", "1.000 to 1.060", "8 to 10"));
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
        IntStream.of(1, 1, 1, 1, 1, 1, 1, 2, 3, 4)
                .forEach(row -> scores.add(Calibration.score(10, scores.size(), MORE, OptionalInt.of(row))));
        assertThat(Calibration.isPassed(scores)).isTrue();
        assertThat(Calibration.rows(scores).get(1)).contains("10, 9 with the guilty function");
        scores.set(0, Calibration.score(10, 0, MORE, OptionalInt.of(0)));
        assertThat(Calibration.isPassed(scores)).isFalse();
    }

    @Test
    void toleratesAnExperimentWithoutAnInterval() {
        add(0, 1, new Ratio(1, Double.NaN, Double.NaN, 1));
        assertThat(Calibration.rows(scores).get(1)).containsExactly("itself", "1", "0", "0", "0", "1", "1.000", "1");
    }
}
