package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Thorough;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Tests nodes that fail before {@code init_ok}. The workbench has to explain why, exit with 255, and leave no process.
 */
@Execution(ExecutionMode.CONCURRENT)
class BadNodeIT extends WorkbenchTest {
    @AfterEach
    void nothingIsPrinted() {
        assertThat(workbench.out.toString()).isEmpty();
        assertThat(workbench.err.toString()).doesNotContain("\tat ");
    }

    private String lastLine() {
        return workbench.err.toString().lines().reduce((first, second) -> second).orElse("");
    }

    @Test
    void reportsANodeThatDiesAtItsStart() {
        assertThat(workbench.runOnce("dies-at-start")).isEqualTo(255);
        assertThat(lastLine()).matches("Node n\\d ended with exit status 3 before it answered init\\.");
        assertThat(workbench.err.toString()).contains("no such luck today");
    }

    @Test
    void reportsOutputThatIsNoMessage() {
        assertThat(workbench.runOnce("talks-at-start")).isEqualTo(255);
        assertThat(lastLine()).contains("not a message", "Hello, I am a node.");
    }

    @Test
    @Thorough
    void reportsANodeThatNeverAnswersInit() {
        assertThat(workbench.runOnce("silent")).isEqualTo(255);
        assertThat(lastLine()).matches("Node n\\d did not answer init within 10 s\\. It has printed nothing.*");
        assertThat(workbench.err.toString()).contains("I know better");
    }

    @Test
    void reportsANodeThatRefusesInit() {
        assertThat(workbench.runOnce("refuses")).isEqualTo(255);
        assertThat(lastLine()).contains("answered init with", "not today", "instead of {\"type\":\"init_ok\"");
    }

    @Test
    void reportsANodeThatCannotBeStarted() throws Exception {
        Files.writeString(workbench.bin, "#!/\n");
        assertThat(workbench.runOnce("correct")).isEqualTo(255);
        assertThat(lastLine()).startsWith("Node n0 could not be started: ");
    }

    @Test
    void theStoreCannotBeWritten() throws Exception {
        Files.writeString(directory.resolve("store"), "in the way");
        assertThat(workbench.runOnce("correct")).isEqualTo(255);
        assertThat(lastLine()).contains("can't be stored");
    }
}
