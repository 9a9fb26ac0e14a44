package gcounter.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.lab.stats.StoppingRule;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunProgressTest {
    private Duration elapsed = Duration.ZERO;

    @Test
    void resultsOfOneForkShareItsTime() {
        RunProgress progress = Rounds.exactly(3).progress(2, () -> elapsed);
        elapsed = Duration.ofMillis(30_700);

        assertThat(progress.advance(List.of("a", "b"), 2))
                .containsExactly("[1/6] a  (61 s left)", "[2/6] b  (61 s left)");
    }

    @Test
    void aResumedRunCountsItsStoredResultsButNotTheirTime() {
        elapsed = Duration.ofHours(1);
        RunProgress progress = Rounds.exactly(3).progress(2, () -> elapsed);
        elapsed = elapsed.plusSeconds(200);

        assertThat(progress.advance(List.of("a"), 5)).containsExactly("[5/6] a  (3 min left)");
        assertThat(progress.advance(List.of("b"), 6)).containsExactly("[6/6] b");
    }

    @Test
    void withoutATotalTheRestOfTheBudgetIsLeft() {
        RunProgress progress = Rounds.atLeast(0, StoppingRule.within(Duration.ofMinutes(5))).progress(2, () -> elapsed);
        elapsed = Duration.ofMinutes(1);

        assertThat(progress.advance(List.of("a"), 1)).containsExactly("[1] a  (4 min left)");
    }
}
