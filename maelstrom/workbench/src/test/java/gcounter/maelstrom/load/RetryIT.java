package gcounter.maelstrom.load;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.load.FlakyNodes.Harm;
import gcounter.maelstrom.results.LoadResults;
import gcounter.testkit.Thorough;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Loads with {@code --retry} on nodes that lose, refuse and forget. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
class RetryIT {
    private static final List<Harm> BEARABLE = List.of(Harm.LOST_BEFORE, Harm.LOST_AFTER, Harm.CRASHED_BEFORE,
            Harm.CRASHED_AFTER, Harm.REFUSED);

    private final long seed = Long.getLong("retry.seed", System.nanoTime());

    private LoadResults load(FlakyNodes nodes) throws Exception {
        LoadOptions options = new LoadOptions(nodes.addresses(), null, 2, 300, 12, 2, 0, true, 0, seed);
        return new LoadRun(options, line -> { }).run();
    }

    private String told(LoadResults finding) {
        return "-Dretry.seed=" + seed + ": " + finding;
    }

    @Test
    void theSumIsExactWhateverHappensToAdds() throws Exception {
        try (FlakyNodes nodes = new FlakyNodes(3, BEARABLE, true, seed)) {
            LoadResults finding = load(nodes);
            assertThat(finding.valid()).as(told(finding)).isEqualTo(Verdict.VALID);
            assertThat(finding.workload().addsInDoubt()).isEqualTo(0);
            assertThat(finding.retry().addsRepeated()).as(told(finding)).isPositive();
        }
    }

    @Test
    void nodesThatForgetKeysAreFound() throws Exception {
        try (FlakyNodes nodes = new FlakyNodes(3, List.of(Harm.CRASHED_AFTER), false, seed)) {
            LoadResults finding = load(nodes);
            assertThat(finding.valid()).as(told(finding)).isEqualTo(Verdict.INVALID);
            assertThat(finding.reason()).contains("but the adds come to only");
        }
    }

    @Test
    void oneAttemptIsAnsweredOnce() throws Exception {
        try (FlakyNodes nodes = new FlakyNodes(1, List.of(Harm.ANSWERED_TWICE), true, seed)) {
            LoadResults finding = load(nodes);
            assertThat(finding.valid()).as(told(finding)).isEqualTo(Verdict.INVALID);
            assertThat(finding.workload().checks().get("second-replies").reason()).contains("once more");
        }
    }
}
