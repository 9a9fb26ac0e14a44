package gcounter.maelstrom.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.LoadResults;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.OwnDelays;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LoadEvaluationTest {
    private final History history = new History();

    private int begin(Operation operation, long delta) {
        int row = history.size();
        return history.begin(operation, 0, 0, row, row, delta);
    }

    private LoadResults judge(int inDoubt) {
        history.complete(begin(Operation.ADD, 1), 1, Outcome.OK, History.NO_CODE);
        for (int i = 0; i < inDoubt; i++) {
            int row = begin(Operation.ADD, 1000 + i);
            history.complete(row, row, Outcome.INFO, History.TIMED_OUT);
        }
        history.complete(begin(Operation.READ, 0), history.size(), 1);
        history.complete(begin(Operation.FINAL_READ, 0), history.size(), 1);
        Map<String, HostAndPort> nodes = Map.of("n0", HostAndPort.fromParts("127.0.0.1", 1));
        LoadOptions options = new LoadOptions(nodes, /* tls= */ null, /* connections= */ 1, /* rate= */ 1,
                /* clients= */ 1, /* timeLimit= */ 1, /* recoveryTime= */ 0, /* retry= */ false,
                /* initialValue= */ 0, /* seed= */ 1);
        UnsolicitedReplies unsolicited = new UnsolicitedReplies(history, (node, time) -> false);
        return LoadEvaluation.judge(options, history, unsolicited, new OwnDelays(), 1, null);
    }

    @Test
    void warnsIfManyAddsAreInDoubt() {
        LoadResults finding = judge(50);
        assertThat(finding.valid()).isEqualTo(Verdict.VALID);
        assertThat(finding.warning()).contains("50 in doubt");
    }

    @Test
    void doesNotWarnIfNoAddIsInDoubt() {
        assertThat(judge(0).warning()).isNull();
    }
}
