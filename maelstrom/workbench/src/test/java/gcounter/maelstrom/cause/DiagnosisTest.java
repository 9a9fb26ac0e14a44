package gcounter.maelstrom.cause;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each wrong node gets its own cause, and never another one. */
@Execution(ExecutionMode.CONCURRENT)
class DiagnosisTest {
    private static final int FAILURES = 12;

    /** Some mistakes show in only one test of ten. So it tries seeds until enough tests have failed. */
    @ParameterizedTest
    @EnumSource
    void aMistakeGetsItsOwnCause(Mistake mistake) throws IOException {
        List<Cause> causes = new ArrayList<>();
        for (int seed = 0; causes.size() < FAILURES && seed < 30 * FAILURES; seed++) {
            int clientsPerNode = seed % 2 == 0 ? 1 : 4;
            boolean largeDeltas = seed % 4 >= 2;
            Simulation.Setup setup = new Simulation.Setup(mistake, clientsPerNode, largeDeltas, seed);
            new Simulation(setup).run().ifPresent(cause -> {
                check(setup, cause);
                causes.add(cause);
            });
        }
        assertThat(causes).hasSize(FAILURES).anyMatch(cause -> !cause.ambiguous());
    }

    private static void check(Simulation.Setup setup, Cause cause) {
        String text = String.join("\n", cause.lines());
        String description = setup + "\n" + text;
        assertThat(cause.kind()).as(description).isEqualTo(setup.mistake().kind);
        assertThat(text).as(description).contains(setup.mistake().evidence).doesNotContain("…");
        assertThat(cause.lines()).as(description).hasSizeLessThanOrEqualTo(12);
        if (cause.ambiguous() && !setup.largeDeltas() && setup.mistake() != Mistake.WAITS_FOR_EVER) {
            assertThat(text).as(description).startsWith("A possible cause: ")
                    .endsWith("maelstrom test --seed " + setup.seed() + " --deltas large");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aShortJournalGivesTheSameCauseOrTheCommandForALongerOne(Mistake mistake) throws IOException {
        Simulation simulation = failed(mistake);
        for (int kept : new int[] {0, 1, 7, 50, 200, 600}) {
            Cause cause = simulation.diagnose(kept).orElseThrow();
            assertThat(cause.kind()).as("%s with %d messages", mistake, kept).isIn(mistake.kind, Unexplained.KIND);
            if (kept == 0 || !cause.kind().equals(mistake.kind)) {
                assertThat(cause.next().command()).endsWith(" --keep-messages 50000");
            }
        }
    }

    @Test
    void aRaceGetsTheLastRightReadAndTheFirstWrongOneEvenWithoutAJournal() throws IOException {
        List<Step> steps = failed(Mistake.RACE_BEFORE_THE_STORE).diagnose(0).orElseThrow().steps();
        assertThat(steps.get(0).note()).endsWith("is the last right one");
        assertThat(Iterables.getLast(steps).note()).contains("is below");
    }

    /** The first seed with which the mistake shows. */
    private static Simulation failed(Mistake mistake) throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            Simulation simulation = new Simulation(new Simulation.Setup(mistake, 4, true, seed));
            if (simulation.run().isPresent()) {
                return simulation;
            }
        }
        throw new AssertionError(mistake + " never shows");
    }
}
