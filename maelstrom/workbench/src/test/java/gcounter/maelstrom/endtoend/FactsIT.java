package gcounter.maelstrom.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.testkit.Thorough;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The summary of a node whose mistake no rule knows. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class FactsIT extends WorkbenchTest {
    @Test
    void aNodeWhoseLoopDiedShowsSinceWhenAndItsTraceback() throws IOException {
        assertThat(workbench.runFlawed("loop-dies", "n0")).isNotZero();

        assertThat(workbench.out.toString())
                .containsPattern("Since [0-9.]+ s, no client of n0 got an answer in time \\(2 requests\\)")
                .containsSubsequence("gives up", "n0: ValueError: the third add", "node-logs/n0.log", "still here")
                .doesNotContain("\u001b", "\u0007");
        assertThat(workbench.store().resolve("report.html")).content().contains("ValueError: the third add");
        assertThat(workbench.results().at("/cause/kind").asString()).isEqualTo("unknown");
    }

    @Test
    void aCrashShowsTheLastMessagesAndBlamesNone() throws IOException {
        assertThat(workbench.runFlawed("dies-of-cas-ok", "n0")).isEqualTo(1);

        assertThat(workbench.out.toString())
                .containsSubsequence("cas k 0 → 1", "cas_ok", "has failed", "AssertionError: unexpected cas_ok");
        assertThat(workbench.out.toString() + workbench.err).containsOnlyOnce("AssertionError");
        assertThat(workbench.results().at("/cause/kind").asString()).isEqualTo("unknown");
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "maelstrom"})
    void theFactsShowTheFinalReadAndTheFirstThatIsTooHigh(String checks) throws IOException {
        assertThat(workbench.runFlawed("doubles", "n0", "--checks", checks)).isEqualTo(1);

        JsonNode results = workbench.results();
        int first = 2; // by the seed, the first read after an add
        int last = results.at("/workload/errors/0/operation").asInt();
        assertThat(workbench.out.toString()).doesNotContain("stdin has ended")
                .containsSubsequence("from read " + first + " on, each is above", "read " + last + " is above");
    }

    @Test
    void aForwardedRequestIsMarked() {
        assertThat(workbench.runFlawed("forwards-and-doubles", "n1,n0", "--concurrency", "1")).isEqualTo(1);

        assertThat(workbench.out.toString()).containsSubsequence("operation ", "passed on by a node", "is above");
    }
}
