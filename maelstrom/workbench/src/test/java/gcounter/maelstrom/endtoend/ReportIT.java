package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class ReportIT extends WorkbenchTest {
    @Test
    @Thorough
    void aRunLeavesAReportWithItsViolationsDrawn() throws IOException {
        assertThat(workbench.run("goes-down", "--report")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid: ");
        String html = Files.readString(workbench.store().resolve("report.html"));
        assertThat(html).contains("Not valid", "reads-going-down", "maelstrom/maelstrom test --bin");
        assertThat(html).contains("<svg ", "read_ok");
        assertThat(workbench.results().path("net").path("types").toString()).contains("node to node", "\"total\"");
    }

    @Test
    @Thorough
    void lamportDrawsAnOperationOfAStoredRun() throws IOException {
        workbench.run("correct", "--report");
        Path drawing = directory.resolve("drawing.svg");
        String store = workbench.store().toString();
        assertThat(workbench.execute("lamport", store, "--operation", "3", "-o", drawing.toString())).isZero();
        assertThat(Files.readString(drawing)).contains("Operation 3: ", "_ok");
        assertThat(workbench.execute("lamport", store, "--to", "0.5")).isZero();
        assertThat(workbench.store().resolve("lamport.svg")).isNotEmptyFile();
    }

    @Test
    @Thorough
    void aFastRunHasAReportAndKeepsNoMessages() throws IOException {
        workbench.run("correct", "--report", "--rate", "20000", "--time-limit", "1", "--recovery-time", "0");
        assertThat(workbench.store().resolve("messages.jsonl")).doesNotExist();
        assertThat(Files.readString(workbench.store().resolve("report.html"))).doesNotContain("messages.jsonl");
        assertThat(workbench.execute("lamport", workbench.store().toString())).isEqualTo(254);
        assertThat(workbench.err.toString()).contains("too fast");
    }

    @Test
    void lamportRefusesInASentence() throws IOException {
        assertThat(workbench.execute("lamport", directory.resolve("nothing").toString())).isEqualTo(254);
        assertThat(workbench.err.toString().lines().findFirst()).hasValueSatisfying(line ->
                assertThat(line).startsWith("There is no ").endsWith("or made no report."));
        assertThat(workbench.execute("lamport", directory.toString(), "-o", "x.gif")).isEqualTo(254);
        assertThat(workbench.err.toString()).contains("has to end in .svg");
    }
}
