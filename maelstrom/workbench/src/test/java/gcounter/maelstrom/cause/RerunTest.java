package gcounter.maelstrom.cause;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.results.ResultsJson;
import gcounter.maelstrom.results.TestResults;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class RerunTest {
    private static Rerun rerun(List<String> arguments, long messages) throws IOException {
        JsonNode results = new ObjectMapper().valueToTree(Map.of(
                "rate", Map.of("asked", 30_000),
                "test", Map.of("seed", -7, "time-limit", 60, "rate", 30_000),
                "net", Map.of("all", Map.of("msg-count", messages))));
        return new Rerun(arguments, ResultsJson.read(results, TestResults.class));
    }

    @Test
    void replacesFlagsAndLeavesTheArgumentsOfTheNodeAlone() throws IOException {
        Rerun rerun = rerun(List.of("test", "--bin", "Al's -- node", "--deltas=small", "--seed", "1", "--test-count",
                "9", "--", "--seed", ""), 0);
        assertThat(rerun.set("--deltas", "large").command())
                .endsWith("maelstrom test --bin 'Al'\\''s -- node' --seed -7 --deltas large -- --seed ''");
    }

    @ParameterizedTest
    @CsvSource({
        "100, --keep-messages 50000",
        "100000, --keep-messages 150000",
        "900000, --time-limit 22 --keep-messages 500000",
        "7000000, --time-limit 5 --rate 17143 --keep-messages 500000",
    })
    void changesNoMoreThanTheJournalNeeds(long messages, String flags) throws IOException {
        assertThat(rerun(List.of("test"), messages).withJournal().command())
                .endsWith("maelstrom test --seed -7 " + flags);
    }
}
