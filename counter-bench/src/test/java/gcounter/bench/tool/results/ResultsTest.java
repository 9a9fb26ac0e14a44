package gcounter.bench.tool.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultsTest {
    private static final Path FORMAT_1 = Path.of("src/test/resources/gcounter/bench/report/format1.json");

    @TempDir
    private Path directory;

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("results.json"), text);
    }

    @Test
    void opensWhatTheFirstReleaseWrote() throws Exception {
        Results results = Results.read(FORMAT_1);
        assertThat(results.environment().commit()).isEqualTo("cf6ebaa");
        assertThat(results.scores()).extracting(score -> score.key().toString()).contains(
                "NodeBenchmark.request mix=adds node=counter window=64", "OneAddBenchmark.add node=floor",
                "ColdBenchmark.requests node=counter requests=9000");
        assertThat(results.scores()).allMatch(score -> score.values(score.decisive()).forks() == 5);
        assertThat(results.scores().stream().filter(score -> score.key().isSampled()).findFirst().orElseThrow()
                .figures()).containsKeys("p50", "p99", "p99.9");
    }

    @Test
    void readsJoinedFilesToTheEnd() throws Exception {
        String first = new Sample(1, 0.01).cold("counter", 50).cold("mutex", 80).text();
        String second = new Sample(2, 0.01).cold("counter", 50).idle("park", 0).text();
        List<Score> scores = Results.read(write(first + "\n" + second + "\n")).scores();
        assertThat(scores).extracting(score -> score.key().toString()).containsExactly(
                "ColdBenchmark.requests node=counter requests=9000",
                "ColdBenchmark.requests node=mutex requests=9000", "IdleBenchmark.nap idle=park");
        assertThat(scores.get(0).values(AuxCounter.CPU).forks()).isEqualTo(10);
        assertThat(scores.get(1).values(AuxCounter.CPU).forks()).isEqualTo(5);
    }

    @Test
    void readsADirectoryAsItsResults() throws Exception {
        write(new Sample(1, 0.01).cold("counter", 50).text());
        assertThat(Results.read(directory).scores()).hasSize(1);
    }

    @Test
    void aForkCountsWithTheMeanOfAllItsIterations() throws Exception {
        Score score = Results.read(write("""
                [{"benchmark": "a.B.c", "mode": "thrpt", "threads": 1, "primaryMetric": {"score": 41, "scoreUnit": "s",
                "rawData": [[1, 1, 4], [7, 1, 1, 1, 1, 1, 1, 1, 1, 1, 864]]}}]
                """)).scores().get(0);
        assertThat(score.values(Description.SCORE).byRound()).containsExactly(2.0, 80.0);
    }

    @Test
    void readsJmhsWordsForWhatIsNotANumber() throws Exception {
        Score score = Results.read(write("""
                [{"benchmark": "a.B.c", "mode": "thrpt", "threads": 1, "primaryMetric": {"score": 2.5,
                "scoreError": "NaN", "scoreUnit": "ops/s", "rawData": []}, "secondaryMetrics": {
                "x": {"score": "+INF", "rawData": [["-INF", "NaN"]]}, "y": {"score": 3, "rawData": [[]]}}}]
                """)).scores().get(0);
        assertThat(score.values(Description.SCORE).mean()).isEqualTo(2.5);
        assertThat(score.figures()).containsOnlyKeys(Description.SCORE, "y");
    }

    @Test
    void rejectsOtherFilesWithAReason() throws Exception {
        String half = new Sample(1, 0.01).cold("counter", 50).cold("mutex", 80).text();
        for (Map.Entry<String, String> file : Map.of(
                "", "holds no results",
                "[]", "holds no results",
                "{\"a\":1}", "should be an array of them, but has start object on line 1",
                "no JSON", "on line 1",
                "[1]", "in result 1",
                "[{\"benchmark\":1}]", "result 1 lacks its benchmark, mode or primaryMetric",
                half.substring(0, half.length() - 40), "or only a part of them: in result 2",
                half + "[{}]", "result 3 lacks").entrySet()) {
            assertThatThrownBy(() -> Results.read(write(file.getKey()))).as(file.getKey())
                    .isInstanceOf(IOException.class).hasMessageContainingAll("results.json", file.getValue());
        }
        assertThatThrownBy(() -> Results.read(directory.resolve("nothing.json"))).hasMessageContaining("no such file");
    }

    @Test
    void writesWhatItReads() throws Exception {
        Results results = Results.read(FORMAT_1);
        Path copy = directory.resolve("copy.json");
        results.write(copy);
        Results again = Results.read(copy);
        assertThat(again.environment()).isEqualTo(results.environment());
        assertThat(again.scores()).extracting(score -> score.key().toString()).isEqualTo(
                results.scores().stream().map(score -> score.key().toString()).toList());
    }
}
