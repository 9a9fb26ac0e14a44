package gcounter.lab.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.report.Sentences;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QualityGateTest {
    private static Findings judge(Quantity quantity, double... ratios) {
        return TwoSides.judge(QualityGate.USUAL, quantity, Phase.WARM, ratios);
    }

    @Test
    void answersForColdAndWarmNodes() {
        assertThat(Sentences.of(judge(TwoSides.CPU, 2.15, 2.15))).containsExactly(
                "While cold, <b> takes 23 % less CPU time than a (23 to 23 %).",
                "Once warm, <b> has 2.15 times the CPU time of a (2.15 to 2.15).");
    }

    @ParameterizedTest
    @CsvSource({"1.2, 1.2, 1, 0", "0.8, 0.8, 0, 1", "1, 1, 0, 0", "0.9, 1.1, 125, 125", "0.945, 0.955, 0, 125"})
    void exitsAsABisectExpects(double first, double second, int forTimes, int forRates) {
        assertThat(judge(TwoSides.CPU, first, second).outcome().bisectStatus()).isEqualTo(forTimes);
        assertThat(judge(Quantity.SPEED, first, second).outcome().bisectStatus()).isEqualTo(forRates);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10  | true  | 0.91  | 9.9 % more time per operation | NOT_SLOWER
            10  | true  | 0.9   | 11 % more time per operation  | SLOWER
            10  | false | 1.099 | 9.9 % more CPU time           | NOT_SLOWER
            10  | false | 1.11  | 11 % more CPU time            | SLOWER
            99  | true  | 0.55  | 82 % more time per operation  | NOT_SLOWER
            99  | true  | 0.2   | 5.00 times the time           | SLOWER
            100 | true  | 0.45  | 2.22 times the time           | SLOWER
            """)
    void theThresholdLimitsTheCostThatTheSentenceStates(double threshold, boolean isRate, double ratio, String words,
            OverallVerdict outcome) {
        QualityGate gate = new QualityGate(OptionalDouble.of(threshold), List.of(), Map.of());
        Findings findings = TwoSides.judge(gate, isRate ? Quantity.SPEED : TwoSides.CPU, Phase.UNNAMED, ratio, ratio);

        assertThat(Sentences.of(findings)).last().asString().contains(words);
        assertThat(findings.outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aSentenceAndItsLabelHaveTheSameInterval(boolean isRate) {
        Comparison comparison = judge(isRate ? Quantity.SPEED : TwoSides.CPU, 0.9, 1.1, 1.2).all().get(0).comparison();

        assertThat(comparison.sentence()).contains("between 0.73 and 1.53");
        assertThat(RatioLabel.of(comparison)).hasToString("can't tell (0.73 to 1.53)");
    }
}
