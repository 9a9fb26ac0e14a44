package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tests each check with a node that violates it and still ends with the right sum. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class ViolationIT extends WorkbenchTest {
    @ParameterizedTest
    @CsvSource({
        "goes-down, reads-going-down, Read",
        "forgets-own, reads-below-own-adds, had acknowledged a sum of",
        "exaggerates, reads-above-all-adds, come to only",
        "answers-late, late-replies, after it had begun",
        "answers-twice, second-replies, once more",
        "answers-strangers, unknown-replies, had sent no such request",
    })
    void findsEachViolation(String mode, String check, String words) throws Exception {
        assertThat(workbench.run(mode)).as(workbench.out::toString).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:");
        JsonNode workload = workbench.results().path("workload");
        JsonNode finding = workload.path(check);
        assertThat(finding.path("valid?").booleanValue()).isFalse();
        assertThat(finding.path("violation-count").intValue()).isPositive();
        assertThat(finding.path("violations").get(0).path("what").stringValue()).contains(words);
        assertThat(workload.path("errors")).isEmpty();
        assertThat(summary()).contains("Maelstrom's own check, of the final reads, passed.", "use --checks maelstrom.");
    }

    @Test
    void staleReadsAreFoundByThoseWhoAsk() throws Exception {
        assertThat(workbench.run("correct", "--time-limit", "1", "--check-fresh")).isEqualTo(1);
        assertThat(workbench.verdict()).startsWith("Not valid:")
                .contains("had been acknowledged before it began");
        JsonNode violation = workbench.results().path("workload").path("stale-reads").path("violations").get(0);
        assertThat(violation.path("against").path("f").stringValue()).isEqualTo("add");
        assertThat(violation.path("around")).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"loses", "doubles"})
    void withLargeDeltasTheSumShowsEveryAdd(String mode) throws Exception {
        assertThat(workbench.run(mode, "--time-limit", "1", "--deltas", "large")).isEqualTo(1);
        assertThat(workbench.results().path("workload").path("errors")).hasSize(2);
        assertThat(summary()).doesNotContain("Maelstrom's own check");
    }

    private String summary() {
        return workbench.out.toString().replace('\n', ' ');
    }
}
