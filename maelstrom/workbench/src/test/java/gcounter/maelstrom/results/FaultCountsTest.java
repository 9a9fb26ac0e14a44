package gcounter.maelstrom.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;

/** The results distinguish a partition that cut no link from one that did. */
class FaultCountsTest {
    private static final List<String> THREE = List.of("n0", "n1", "n2");
    private static final Map<String, Object> KILL = Map.of("fault", "kill", "nodes", List.of("n0"));
    private static final Map<String, Object> CUT = Map.of("fault", "partition", "drops", Map.of("n0", List.of("n1")));
    private static final Map<String, Object> UNCUT = Map.of("fault", "partition", "drops", Map.of());

    private static TestResults results(List<String> nodes, List<Map<String, Object>> faults) throws IOException {
        return results(nodes, faults, false, Map.of());
    }

    private static TestResults results(List<String> nodes, List<Map<String, Object>> faults, boolean partial,
            Map<String, Object> nodesResult) throws IOException {
        Map<String, Object> stored =
                Map.of("test", Map.of("nodes", nodes), "faults", faults, "partial", partial, "nodes", nodesResult);
        return ResultsJson.read(new ObjectMapper().valueToTree(stored), TestResults.class);
    }

    @Test
    void oneCutIsEnoughToNeedNoAdvice() throws IOException {
        TestResults results = results(THREE, List.of(UNCUT, KILL, CUT, UNCUT));

        assertThat(results.faultCounts()).isEqualTo("3 partition (2 cut no link), 1 kill");
        assertThat(results.partitionAdvice()).isEmpty();
    }

    @Test
    void aTestWithoutPartitionsNeedsNoAdvice() throws IOException {
        assertThat(results(THREE, List.of(KILL)).partitionAdvice()).isEmpty();
    }

    @Test
    void aTestThatEndedEarlyGetsNoAdvice() throws IOException {
        Map<String, Object> crashed = Map.of("crash", Map.of("node", "n0", "seconds", 0.5));

        assertThat(results(THREE, List.of(UNCUT), false, crashed).partitionAdvice()).isEmpty();
        assertThat(results(THREE, List.of(UNCUT), true, Map.of()).partitionAdvice()).isEmpty();
    }

    @Test
    void anotherSeedHelpsOnlyWithSeveralNodes() throws IOException {
        assertThat(results(THREE, List.of(UNCUT, KILL)).partitionAdvice().orElseThrow())
                .contains("--seed", "--node-count 4");
        assertThat(results(List.of("n0"), List.of(UNCUT)).partitionAdvice().orElseThrow())
                .contains("--node-count 4").doesNotContain("--seed");
    }
}
