package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.cause.Mistake;
import gcounter.maelstrom.cause.ModelNode;
import gcounter.testkit.Jvm;
import gcounter.testkit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** Follows a cause from real processes to summary, results, report and diagram. {@code DiagnosisTest} has all kinds. */
@Execution(ExecutionMode.CONCURRENT)
class CauseIT extends WorkbenchTest {
    private int run(Mistake mistake, String... flags) throws IOException {
        Path node = Jvm.script(directory.resolve("node"), "-cp", System.getProperty("java.class.path"),
                ModelNode.class.getName(), mistake.name());
        List<String> args = new ArrayList<>(List.of("test", "--bin", node.toString(), "--node-count", "1", "--rate",
                "100", "--time-limit", "1", "--recovery-time", "0", "--seed", "1"));
        args.addAll(List.of(flags));
        return workbench.execute(args.toArray(String[]::new));
    }

    @Test
    void summaryResultsReportAndDiagramShowTheSameMessages() throws IOException {
        assertThat(run(Mistake.ANSWERS_INIT_TWICE)).isEqualTo(1);
        assertThat(workbench.verdict()).isEqualTo("Not valid: n0 answered init once more.");
        JsonNode cause = workbench.results().path("cause");
        assertThat(cause.path("kind").asString()).isEqualTo("second-reply");
        String text = cause.path("lines").valueStream().map(JsonNode::asString).collect(Collectors.joining("\n"));
        assertThat(text).startsWith("n0 answered init twice:");
        assertThat(workbench.out.toString()).contains(text, "lamport store/latest --cause");
        assertThat(workbench.execute("lamport", workbench.store().toString(), "--cause")).isZero();
        assertThat(workbench.out.toString()).contains("Drew 3 messages: ");
        String diagram = Files.readString(workbench.store().resolve("lamport.svg"));
        assertThat(diagram).contains("the first reply to init", "the second reply to init");
        assertThat(Files.readString(workbench.store().resolve("report.html"))).contains(text, diagram);
    }

    @Test
    @Thorough
    void whetherMaelstromIgnoresANodeThatAnswersInitTwiceIsARace() throws IOException {
        assertThat(run(Mistake.ANSWERS_INIT_TWICE, "--checks", "maelstrom")).isEqualTo(1);
        assertThat(workbench.verdict()).contains("Maelstrom may do so too").doesNotContain("Like Maelstrom");
        assertThat(workbench.results().at("/cause/kind").asString()).isEqualTo("second-reply");
    }

    @Test
    @Thorough
    void withoutAJournalItGivesTheFlagThatKeepsOne() throws IOException {
        assertThat(run(Mistake.ANSWERS_INIT_TWICE, "--no-report")).isEqualTo(1);
        assertThat(workbench.out.toString()).contains("kept no messages", "--seed 1 --keep-messages 50000\n")
                .doesNotContain("lamport");
        assertThat(run(Mistake.ANSWERS_INIT_TWICE, "--no-report", "--keep-messages", "50000")).isEqualTo(1);
        assertThat(workbench.execute("lamport", workbench.store().toString(), "--cause")).isZero();
        assertThat(workbench.store().resolve("report.html")).doesNotExist();
    }

    /** The crash ends the test long before its time limit. */
    @Test
    @Thorough
    void aCrashShowsTheDuplicateAndTheException() throws IOException {
        assertThat(run(Mistake.CRASHES_ON_SECOND_REPLY, "--nemesis", "duplicate", "--nemesis-interval", "0.2",
                "--duplicate", "1", "--time-limit", "300")).isEqualTo(1);
        assertThat(workbench.out.toString()).containsSubsequence("delivered twice", "has failed", "Exception");
    }
}
