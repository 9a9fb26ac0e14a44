package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Thorough;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** Tests the faults on real processes. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class FaultIT extends WorkbenchTest {
    private List<JsonNode> faults(String name) throws Exception {
        List<JsonNode> faults = new ArrayList<>();
        workbench.results().path("faults").forEach(fault -> {
            if (fault.path("fault").stringValue().equals(name)) {
                faults.add(fault);
            }
        });
        return faults;
    }

    @Test
    void aNodeThatForgetsIsFoundByKillingIt() throws Exception {
        assertThat(workbench.run("correct", "--nemesis", "kill", "--nemesis-interval", "0.4", "--seed",
                "1", "--time-limit", "12")).isEqualTo(1); // a node has to start again in time for a read
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("final reads");
        JsonNode results = workbench.results();
        assertThat(results.path("workload").path("reads-below-own-adds").path("valid?").booleanValue())
                .isFalse();
        assertThat(faults("kill")).isNotEmpty().allSatisfy(kill -> {
            assertThat(kill.path("nodes")).isNotEmpty();
            assertThat(kill.path("end").doubleValue())
                    .isGreaterThanOrEqualTo(kill.path("begin").doubleValue());
        });
        assertThat(results.path("nodes").has("crash")).isFalse();
        String killed = faults("kill").get(0).path("nodes").get(0).stringValue();
        assertThat(Files.readString(workbench.store().resolve("node-logs/" + killed + ".log")))
                .contains("---- killed, and started again ");
    }

    @Test
    void aNodeThatEndsWhenRestartedHasCrashed() throws Exception {
        assertThat(workbench.run("dies-again", "--nemesis", "kill", "--nemesis-interval", "0.4", "--time-limit",
                "30")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("ended with exit status 4");
        assertThat(workbench.out.toString()).contains("not once more");
    }

    @Test
    void aNodeThatDoesNotAnswerInitWhenRestartedHasCrashed() {
        assertThat(workbench.runOnce("silent-again", "--nemesis", "kill", "--nemesis-interval", "0.4", "--time-limit",
                "30")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:").contains("did not answer init within 10 s");
    }

    @Test
    void aNodeThatEndsByItselfHasCrashedEvenWhileNodesAreKilled() {
        assertThat(workbench.run("dies-later", "--nemesis", "kill", "--nemesis-interval", "2", "--time-limit",
                "30", "--node-count", "3", "--seed", "1")).isEqualTo(1);
        assertThat(workbench.verdict()).contains("exit status 7");
    }

    @Test
    void aNodeThatIsDownLimitsTheRate() throws Exception {
        // With this seed the node is down from 0.9 s to the end.
        workbench.execute("test", "--bin", ClassPathNode.writeTo(directory).toString(), "--node-count", "1",
                "--concurrency", "100", "--rate", "50", "--time-limit", "2", "--recovery-time", "0", "--no-report",
                "--nemesis", "kill", "--nemesis-interval", "2", "--seed", "1");
        assertThat(workbench.out.toString().replace('\n', ' ')).contains("in which the clients' nodes were down");
    }

    @Test
    void theSummaryAndTheReportSayThatAPartitionCutNoLink() {
        workbench.runOnce("correct", "--node-count", "1", "--nemesis", "partition", "--time-limit", "1", "--report");

        assertThat(workbench.out.toString()).contains("1 partition (1 cut no link)", "No partition cut a link");
        assertThat(workbench.store().resolve("report.html")).content()
                .contains("No partition cut a link", " (cut no link)<");
    }

    @Test
    void pausedNodesGoOn() throws Exception {
        // With this seed the pauses are long enough to be seen.
        assertThat(workbench.run("correct", "--nemesis", "pause", "--nemesis-interval", "0.5", "--time-limit",
                "3", "--seed", "5")).isZero();
        assertThat(faults("pause")).hasSizeGreaterThan(1);
        assertThat(workbench.results().path("latency").path("all").path("max").doubleValue())
                .as("whatever was under way, an add or a read").isGreaterThan(100);
    }

    @Test
    void aReplyThatIsLateBecauseOfAPauseIsExcused() throws Exception {
        // With this seed both nodes are paused after 0.7 s, for 9.6 s. Clients give up after 5 s: a slow machine may
        // take seconds to stop the nodes.
        assertThat(workbench.run("correct", "--nemesis", "pause", "--nemesis-interval", "7", "--time-limit", "11",
                "--seed", "285")).isZero();
        JsonNode late = workbench.results().path("workload").path("late-replies");
        assertThat(late.path("valid?").booleanValue()).isTrue();
        assertThat(late.path("excused-count").intValue()).isPositive();
    }

    @Test
    void messagesAreLostAndDoubledAndServicesAway() throws Exception {
        assertThat(workbench.run("correct", "--nemesis", "loss,duplicate,kv-outage", "--nemesis-interval", "0.3",
                "--loss", "0.5", "--duplicate", "0.5", "--seed", "1")).isZero();
        JsonNode net = workbench.results().path("net");
        assertThat(net.path("lost-count").intValue()).isPositive();
        assertThat(net.path("duplicated-count").intValue()).isPositive();
        assertThat(faults("kv-outage")).isNotEmpty();
        assertThat(faults("loss").get(0).path("part").doubleValue()).isEqualTo(0.5);
        assertThat(workbench.results().path("stats").path("info-count").intValue()).isZero();
    }

    @Test
    void theSameSeedBreaksTheSame() throws Exception {
        Map<String, List<String>> first = broken();
        Map<String, List<String>> second = broken();
        assertThat(first.values().stream().mapToInt(List::size).sum()).isGreaterThan(10);
        assertThat(second.keySet()).isEqualTo(first.keySet());
        first.forEach((fault, times) -> {
            int both = Math.min(times.size(), second.get(fault).size());
            assertThat(second.get(fault).subList(0, both)).as(fault).isEqualTo(times.subList(0, both));
        });
    }

    /**
     * The faults, grouped by kind. Timing varies a little, so two kinds may swap their order, and the last fault may be
     * missing.
     */
    private Map<String, List<String>> broken() throws Exception {
        workbench.runOnce("correct", "--nemesis", "partition,kill,pause,loss,duplicate,kv-outage",
                "--nemesis-interval", "0.5", "--seed", "3", "--node-count", "3", "--recovery-time", "0");
        Map<String, List<String>> broken = new TreeMap<>();
        workbench.results().path("faults").forEach(fault -> broken
                .computeIfAbsent(fault.path("fault").stringValue(), name -> new ArrayList<>())
                .add(fault.path("kind").asString() + fault.path("nodes") + fault.path("drops")));
        return broken;
    }
}
