package gcounter.maelstrom.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.report.StoredTest;
import gcounter.maelstrom.report.TestComparison;
import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading Maelstrom's own results. The samples have its format and made-up figures. */
class MaelstromResultsTest {
    private static final String LOST_ADDS = """
            {:perf {:latency-graph {:valid? true}, :valid? true},
             :stats {:valid? true, :count 12, :ok-count 9, :fail-count 1, :info-count 2},
             :availability {:valid? true, :ok-fraction 3/4},
             :net {:servers {:send-count 6, :msgs-per-op 0.5}, :valid? true},
             :workload {:valid? false,
                        :errors (#jepsen.history.Op{:process 1, :type :ok, :f :read, :value 7, :final? true}),
                        :final-reads (7 9),
                        :acceptable ([9 9] [11 12])},
             :valid? false}
            """;

    @TempDir
    private Path directory;

    private Path test(String name, String file, String results) throws Exception {
        Path test = Files.createDirectories(directory.resolve(name));
        Files.writeString(test.resolve(file), results);
        return test;
    }

    @Test
    void haveAVerdictAndFigures() throws Exception {
        Path test = test("theirs", "results.edn", LOST_ADDS);
        StoredResults stored = StoredResults.read(StoredResults.file(test), "results.edn");
        assertThat(stored.results().valid()).isEqualTo(Verdict.INVALID);
        assertThat(stored.figures()).containsEntry("stats ok-count", 9.0)
                .containsEntry("availability ok-fraction", 0.75).containsEntry("net servers msgs-per-op", 0.5);
    }

    @Test
    void standBesideOurs() throws Exception {
        Path theirs = test("theirs", "results.edn", LOST_ADDS);
        Path ours = test("ours", "results.json", """
                {"valid?": true, "net": {"servers": {"msgs-per-op": 0.25}}, "test": {"rate": 5.0}}""");
        assertThat(TestComparison.of(theirs, ours).text()).containsPattern("theirs +not valid\n")
                .containsPattern("ours +valid\n").containsPattern("net servers msgs-per-op +0.5 +0.25 +0.50×\n");
    }

    @Test
    void areRefusedWhenTheyAreDamaged() throws Exception {
        for (String damaged : List.of(LOST_ADDS.substring(0, 200), "{:valid? true}", "")) {
            Path test = test("damaged", "results.edn", damaged);
            assertThatThrownBy(() -> StoredTest.load(test)).isInstanceOf(NotATestException.class)
                    .hasMessageContaining("results.edn' ");
        }
    }

    @Test
    void areWrittenWithTheVerdictLast() throws Exception {
        MaelstromResults.write(ResultsJson.read("{\"valid?\": true, \"workload\": {}}", TestResults.class), directory);
        assertThat(directory.resolve("results.edn")).content().startsWith("{:workload {:errors nil},")
                .endsWith(":valid? true}\n");
    }
}
