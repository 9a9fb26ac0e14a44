package gcounter.maelstrom.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestFiguresTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{\"machine\": 2, \"others\": 1.5} | true",
        "{\"machine\": 2, \"others\": 0.9} | false",
        "{\"machine\": 1, \"quota\": 0.3, \"others\": 0.2} | true",
        "{} | false",
    })
    void isDisturbedWhenOtherProgramsUseMoreThanHalfOfTheProcessors(String cores, boolean disturbed) throws Exception {
        String results = "{\"rate\": {\"cores\": " + cores + "}}";
        TestFigures figures = new TestFigures(ResultsJson.read(results, TestResults.class));
        assertThat(figures.isDisturbed()).isEqualTo(disturbed);
    }
}
