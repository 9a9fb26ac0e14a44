package gcounter.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cli.ParsedOptions;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.workload.Outcome;
import org.junit.jupiter.api.Test;

class TestRehearsalTest {
    @Test
    void coversEachKindOfMessageAndTheFaultsThatNeedNoProcess() throws Exception {
        TestOptions test = ParsedOptions.ofTest("--rate", "30000", "--nemesis", "partition,kill,pause");
        TestRecord recorded = new TestRehearsal(test).run();
        assertThat(recorded.nodes().crash()).isNull();
        assertThat(recorded.history().count(Outcome.OK)).isPositive().isEqualTo(recorded.history().size());
        assertThat(recorded.network().counts().types()).extracting(MessageCounts.TypeCount::type)
                .contains("add", "add_ok", "read", "read_ok", "cas", "cas_ok");
        assertThat(recorded.network().faults()).extracting(Fault::kind).containsOnly(FaultKind.PARTITION);
    }
}
