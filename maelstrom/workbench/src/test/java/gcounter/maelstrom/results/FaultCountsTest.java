package gcounter.maelstrom.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** The results distinguish a partition that cut no link from one that did. */
class FaultCountsTest {
    private static final Map<String, Object> KILL = Map.of("fault", "kill", "nodes", List.of("n0"));
    private static final Map<String, Object> CUT = Map.of("fault", "partition", "drops", Map.of("n0", List.of("n1")));
    private static final Map<String, Object> UNCUT = Map.of("fault", "partition", "drops", Map.of());

    private static TestResults results(List<Map<String, Object>> faults) throws IOException {
        return ResultsJson.read(new ObjectMapper().valueToTree(Map.of("faults", faults)), TestResults.class);
    }

    @Test
    void countsThePartitionsThatCutNoLink() throws IOException {
        assertThat(results(List.of(UNCUT, KILL, CUT, UNCUT)).faultCounts())
                .isEqualTo("3 partition (2 cut no link), 1 kill");
    }
}
