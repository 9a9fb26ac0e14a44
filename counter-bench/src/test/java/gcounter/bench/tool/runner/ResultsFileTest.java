package gcounter.bench.tool.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ResultsFileTest {
    private static JsonNode entry(int score, String secondary) throws IOException {
        return new ObjectMapper().readTree("""
                {"benchmark": "a.B.c", "mode": "thrpt", "forks": 1, "secondaryMetrics": {%s},
                 "primaryMetric": {"scoreUnit": "ops/s", "rawData": [[%s]]}}""".formatted(secondary, score));
    }

    @Test
    void joinsAResumedRunIntoOneEntryAndKeepsTheRoundsTogether() throws IOException {
        JsonNode joined = ResultsFile.join(entry(10, ""), entry(20, "\"late\": {\"rawData\": [[7]]}"));
        assertThat(joined.at("/primaryMetric/rawData")).hasToString("[[10],[20]]");
        assertThat(joined.at("/primaryMetric/score").asDouble()).isEqualTo(15);
        assertThat(joined.at("/secondaryMetrics/late/rawData")).hasToString("[[],[7]]");
    }
}
