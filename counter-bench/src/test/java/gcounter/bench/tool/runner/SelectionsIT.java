package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.bench.tool.catalog.Catalog;
import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.readme.FigureTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds the catalog to the list of benchmarks that JMH's annotation processor writes. */
class SelectionsIT {
    private static List<ResultKey> keys(List<String> selections) throws Exception {
        return new Experiment(List.of(), Experiment.parse(selections), null, Alternation.OURS).trials().stream()
                .map(Trial::resultKey).toList();
    }

    @Test
    void everyBenchmarkHasADescriptionAndAQuestion() throws Exception {
        assertThat(keys(List.of(".")))
                .allMatch(key -> Catalog.currentName(key.benchmark()).equals(key.benchmark()))
                .allMatch(key -> Questions.ALL.stream().anyMatch(question -> question.asks(key)));
    }

    @ParameterizedTest
    @EnumSource(names = {"MUTEX", "QUESTIONS"})
    void eachSideOfTheMutexTableIsMeasuredOnce(FigureTable table) throws Exception {
        List<ResultKey> keys = keys(table.selections());
        for (PictureRow row : PictureRow.AGAINST_MUTEX) {
            assertThat(keys).filteredOn(row::needs).as(row.label()).hasSize(2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SPEED", "QUESTIONS"})
    void eachSideOfThePictureIsMeasuredOnce(FigureTable table) throws Exception {
        List<ResultKey> keys = keys(table.selections());
        for (PictureRow row : PictureRow.ALL) {
            assertThat(keys).filteredOn(row::needs).as(row.label()).hasSize(2);
        }
    }
}
