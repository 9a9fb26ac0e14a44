package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestFiguresTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{\"machine\": 2, \"nodes\": [0.1], \"others\": 1.5} | true",
        "{\"machine\": 2, \"nodes\": [0.1], \"others\": 0.9} | false",
        "{\"machine\": 1, \"quota\": 0.3, \"nodes\": [0.1], \"others\": 0.2} | true",
        "{\"machine\": 2, \"nodes\": [], \"others\": 1.5} | false",
        "{} | false",
    })
    void isDisturbedWhenOtherProgramsUseMoreThanHalfOfTheProcessors(String cores, boolean disturbed) throws Exception {
        String results = "{\"rate\": {\"cores\": " + cores + "}}";
        TestFigures figures = new TestFigures(ResultsJson.read(results, TestResults.class));
        assertThat(figures.isDisturbed()).isEqualTo(disturbed);
    }
}
