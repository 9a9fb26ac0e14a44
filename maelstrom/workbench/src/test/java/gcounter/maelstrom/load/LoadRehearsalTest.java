package gcounter.maelstrom.load;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Outcome;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadRehearsalTest {
    @Test
    void needsNoNodeAndEveryOperationSucceeds() throws Exception {
        LoadOptions load = new LoadOptions(Map.of(), null, 4, 100_000, 1000, 10, 1, true, 0, 1);
        History history = new LoadRehearsal(load).run();
        assertThat(history.count(Outcome.OK)).isPositive().isEqualTo(history.size());
    }
}
