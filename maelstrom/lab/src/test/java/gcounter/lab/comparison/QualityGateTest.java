package gcounter.lab.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.report.FindingSummary;
import gcounter.lab.report.RatioLabel;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QualityGateTest {
    private static Findings judge(Quantity quantity, double... ratios) {
        return TwoSides.judge(QualityGate.USUAL, quantity, Phase.WARM, ratios);
    }

    private static List<String> sentences(Findings findings) {
        return new FindingSummary(findings).sentences(FindingSummary::isAnswer);
    }

    @Test
    void answersForColdAndWarmNodes() {
        assertThat(sentences(judge(TwoSides.CPU, 2.15, 2.15))).containsExactly(
                "<b> against a: CPU time while cold 0.77× (0.77 to 0.77), better",
                "<b> against a: CPU time once warm 2.15× (2.15 to 2.15), worse");
    }

    @ParameterizedTest
    @CsvSource({"1.2, 1.2, 1, 0", "0.8, 0.8, 0, 1", "1, 1, 0, 0", "0.9, 1.1, 125, 125", "0.945, 0.955, 0, 125"})
    void exitsAsABisectExpects(double first, double second, int forTimes, int forRates) {
        assertThat(judge(TwoSides.CPU, first, second).outcome().bisectStatus()).isEqualTo(forTimes);
        assertThat(judge(Quantity.SPEED, first, second).outcome().bisectStatus()).isEqualTo(forRates);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10  | true  | 0.91  | speed 0.91× (0.91 to 0.91), passes    | NOT_SLOWER
            10  | true  | 0.9   | speed 0.90× (0.90 to 0.90), worse     | SLOWER
            10  | false | 1.099 | CPU time 1.10× (1.10 to 1.10), passes | NOT_SLOWER
            10  | false | 1.11  | CPU time 1.11× (1.11 to 1.11), worse  | SLOWER
            99  | true  | 0.55  | speed 0.55× (0.55 to 0.55), passes    | NOT_SLOWER
            99  | true  | 0.2   | speed 0.20× (0.20 to 0.20), worse     | SLOWER
            100 | true  | 0.45  | speed 0.45× (0.45 to 0.45), worse     | SLOWER
            """)
    void theThresholdLimitsTheTimeForAnOperation(double threshold, boolean isRate, double ratio, String words,
            OverallVerdict outcome) {
        QualityGate gate = new QualityGate(OptionalDouble.of(threshold), List.of(), Map.of());
        Findings findings = TwoSides.judge(gate, isRate ? Quantity.SPEED : TwoSides.CPU, Phase.UNNAMED, ratio, ratio);

        assertThat(sentences(findings)).last().asString().contains(words);
        assertThat(findings.outcome()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 1.003 1.003   | 1.003× (1.003 to 1.003), worse
            5 | 1.0504 1.0504 | 1.0504× (1.0504 to 1.0504), worse
            5 | 1.02 1.02     | 1.02× (1.02 to 1.02), passes
            """)
    void aResultHasTheDigitsThatShowItsVerdict(double threshold, String ratios, String form) {
        QualityGate gate = new QualityGate(OptionalDouble.of(threshold), List.of(), Map.of());
        Finding finding = TwoSides.judge(gate, TwoSides.CPU, Phase.UNNAMED, numbers(ratios)).all().get(0);

        assertThat(new RatioLabel(finding.comparison())).hasToString(form);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.9 1.1 1.2     | 1.06× (0.73 to 1.53), can't tell
            1.02 1.02       | 1.02× (1.02 to 1.02), equal
            1.03 1.03       | 1.03× (1.03 to 1.03), better
            0.00027 0.00027 | 0.00027× (0.00027 to 0.00027), worse
            25000 25000     | 25,000× (25,000 to 25,000), better
            2               | 2.00× (no interval), can't tell
            0 0             | 0 µs against 0.5, worse
            """)
    void aResultHasOneForm(String ratios, String form) {
        Comparison comparison = judge(Quantity.SPEED, numbers(ratios)).all().get(0).comparison();

        assertThat(new RatioLabel(comparison)).hasToString(form);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.5 2                         | run at least 6 rounds
            0.95 1.05 0.95 1.05 0.95 1.05 | run about 5 more rounds
            0.5 2 0.5 2 0.5 2             | run many more rounds
            """)
    void saysHowToGetAVerdict(String ratios, String advice) {
        assertThat(judge(Quantity.SPEED, numbers(ratios)).remarks()).singleElement().asString().contains(advice);
    }

    private static double[] numbers(String text) {
        return Stream.of(text.split(" ")).mapToDouble(Double::parseDouble).toArray();
    }
}
