package gcounter.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.results.JmhJson;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A gate judges what a file of JMH holds: no figure that contradicts another, and no result that never existed. */
class ConsistentInputTest extends AbstractReportTest {
    private static final int COULD_NOT_RUN = 255;

    @ParameterizedTest
    @CsvSource({"100.4, true", "100, true", "101.0, false", "317, false"})
    void aScoreHasToBeTheMeanOfItsRawData(String score, boolean opens) throws IOException {
        String results = results("B.c: 100 ns").toString();
        String edited = results.replaceFirst("\"score\":[^,]+", "\"score\":" + score);

        int status = bench(List.of("compare", file("old.json", results), file("new.json", edited)), "");

        assertThat(status).as(this::output).isEqualTo(opens ? PASSES : COULD_NOT_RUN);
        assertThat(output().contains("raw data")).isEqualTo(!opens);
    }

    @ParameterizedTest
    @CsvSource({"12, 12.4, true", "12.1, 12.4, false", "1.0e7, 1.045e7, false"})
    void onlyRoundingExcusesADifference(String score, String nanos, boolean opens) throws IOException {
        String edited = results("B.c: " + nanos + " ns").toString().replaceFirst("(\"score\":)[^,]+", "$1" + score);

        assertThat(bench(List.of("report", file("results.json", edited)), "")).isEqualTo(opens ? 0 : COULD_NOT_RUN);
    }

    @Test
    void aClassNeedNotHaveTheMethodsOfAnother() throws IOException {
        List<JmhJson> results = results("Maps.get: 10 ns", "Maps.put: 10 ns", "Maps.remove: 10 ns",
                "Rings.get: 20 ns", "Rings.put: 20 ns");

        assertThat(report("--by method --threshold 5", results)).as(this::output).isEqualTo(PASSES);
    }
}
