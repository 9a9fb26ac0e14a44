package gcounter.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.results.CpuResult;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeCpuTest {
    private static final List<String> NODES = List.of("n0", "n1");

    /** A history with the given number of operations for each node. */
    private static CpuResult results(int first, int second, Double... seconds) {
        History history = new History();
        for (int i = 0; i < first + second; i++) {
            history.begin(Operation.READ, i, i < first ? 0 : 1, i, i, 0);
        }
        return NodeCpu.results(NODES, Arrays.asList(seconds), new CpuPhases(2, clock -> { }), 0.25, history);
    }

    @Test
    void isDividedByTheOperationsOfEachNodeAndOfAll() {
        assertThat(results(100, 300, 0.01, 0.06)).isEqualTo(new CpuResult(0.07, 175.0,
                Map.of("n0", new CpuResult.Node(0.01, 100.0), "n1", new CpuResult.Node(0.06, 200.0)), null, null,
                0.25));
    }

    @Test
    void aNodeThatWasAskedNothingHasNoFigurePerOperation() {
        assertThat(results(100, 0, 0.5, 0.25).nodes())
                .isEqualTo(Map.of("n0", new CpuResult.Node(0.5, 5000.0), "n1", new CpuResult.Node(0.25, null)));
        assertThat(results(0, 0, 0.5, 0.25).usPerOp()).isNull();
    }

    @Test
    void hasNoResultIfTheCpuTimeOfANodeIsUnknown() {
        assertThat(results(100, 300, 0.01, Double.NaN)).isNull();
    }
}
