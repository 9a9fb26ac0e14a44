package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Programs;
import gcounter.testkit.Thorough;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests the flame graphs, flight recordings and conditions that a test stores. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class ProfileIT extends WorkbenchTest {
    @Test
    void drawsAFlameGraphForEachNodeAndLinksIt() throws Exception {
        assertThat(workbench.run("correct", "--profile", "cpu", "--report")).as(workbench.err.toString()).isZero();
        Path test = workbench.store();
        assertThat(test.resolve("profile/n0-cpu.html")).content().contains("TestNode");
        assertThat(test.resolve("profile/n1-cpu.html")).content().contains("TestNode");
        assertThat(test.resolve("report.html")).content().contains("href=\"profile/n1-cpu.html\"");
    }

    @Test
    void leavesOutTheRehearsal() throws Exception {
        workbench.execute("test", "--bin", ClassPathNode.writeTo(directory).toString(), "--node-count", "1",
                "--time-limit", "1", "--recovery-time", "0", "--no-report", "--profile", "alloc");
        assertThat(workbench.store().resolve("profile/n0-alloc.html")).content().contains("CounterNode")
                .doesNotContainIgnoringCase("rehearsal");
    }

    @Test
    void namesTheNodesWithoutAFlameGraph() throws Exception {
        Path shell = Programs.write(directory.resolve("node"), """
                #!/bin/sh
                while read -r line; do
                    id=$(printf %s "$line" | sed 's/.*"msg_id": *\\([0-9]*\\).*/\\1/')
                    from=$(printf %s "$line" | sed 's/.*"src": *"\\([^"]*\\)".*/\\1/')
                    echo '{"src":"n0","dest":"'$from'","body":{"type":"init_ok","in_reply_to":'$id'}}'
                done
                """);
        workbench.execute("test", "--bin", shell.toString(), "--node-count", "1", "--rate", "0", "--time-limit", "1",
                "--recovery-time", "0", "--no-report", "--profile", "cpu");
        assertThat(workbench.err.toString()).contains("There is no flame graph of n0: only a node that runs on a JVM");
    }

    @Test
    void keepsAFlightRecordingOfEachNode() {
        assertThat(workbench.run("correct", "--init-timeout", "120",
                "--java-opts=-XX:StartFlightRecording=filename=all.jfr"))
                .as(workbench.err.toString()).isZero();
        assertThat(workbench.store().resolve("profile/n0.jfr")).isNotEmptyFile();
        assertThat(workbench.store().resolve("profile/n1.jfr")).isNotEmptyFile();
    }

    @Test
    void recordsTheConditionsOfATest() throws Exception {
        assertThat(workbench.run("correct", "--java-opts=-Dsome=thing")).as(workbench.err.toString()).isZero();
        assertThat(workbench.results().at("/conditions/JAVA_TOOL_OPTIONS").asString()).isEqualTo("-Dsome=***");
        assertThat(workbench.results().at("/conditions/java-opts").asString()).isEqualTo("-Dsome=thing");
        assertThat(workbench.results().at("/conditions/program-hash").asString()).hasSize(16);
    }

    @Test
    void rejectsADirectoryWithoutAJdk() {
        assertThat(workbench.run("correct", "--jdk", directory.toString())).isEqualTo(254);
        assertThat(workbench.err.toString()).startsWith("--jdk is '" + directory + "', and there is no JDK");
    }
}
