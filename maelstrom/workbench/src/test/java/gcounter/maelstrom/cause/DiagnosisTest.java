package gcounter.maelstrom.cause;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A node with one mistake gets its own cause, and never another one. */
@Execution(ExecutionMode.CONCURRENT)
class DiagnosisTest {
    private static final int FAILURES = Seeds.times(10);

    private static List<Mistake> mistakes() {
        return TestSize.sample(6, List.of(Mistake.values()));
    }

    /** Some mistakes show in only one test of ten. So it tries seeds until enough tests have failed. */
    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeGetsItsOwnCause(Mistake mistake) throws IOException {
        List<CauseResult> causes = new ArrayList<>();
        for (int seed = 0; causes.size() < FAILURES && seed < 30 * FAILURES; seed++) {
            Setup setup = Setup.of(seed, mistake);
            Simulation simulation = new Simulation(setup);
            if (simulation.run().valid() != Verdict.VALID) {
                CauseResult cause = simulation.diagnose().orElseThrow(() -> new AssertionError("no cause: " + setup));
                check(setup, mistake, cause);
                causes.add(cause);
            }
        }
        List<CauseResult> own = causes.stream().filter(cause -> is(cause, mistake.kind)).toList();
        int least = mistake.isOftenHidden() ? 1 : FAILURES * 9 / 10;
        assertThat(own).hasSizeGreaterThanOrEqualTo(least).anyMatch(cause -> !cause.ambiguous());
    }

    private static void check(Setup setup, Mistake mistake, CauseResult cause) {
        String text = String.join("\n", cause.lines());
        String description = setup + "\n" + text;
        if (is(cause, mistake.kind) || !(is(cause, CauseKind.UNKNOWN) || is(cause, CauseKind.AFTER_FAULT))) {
            assertThat(cause.kind()).as(description).isEqualTo(mistake.kind.toString());
            assertThat(text.replace('\n', ' ')).as(description).contains(mistake.evidence);
        }
        assertThat(text).as(description).doesNotContain("…");
        assertThat(cause.lines()).as(description).hasSizeLessThanOrEqualTo(12);
        if (cause.ambiguous() && !setup.largeDeltas() && !mistake.costsAvailability()) {
            assertThat(text).as(description).startsWith("A possible cause: ")
                    .endsWith("maelstrom test --seed " + setup.seed() + " --deltas large");
        }
    }

    private static boolean is(CauseResult cause, CauseKind kind) {
        return cause.kind().equals(kind.toString());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"SUM_WITHOUT_BARRIER", "STORES_BUT_NEVER_LOADS"})
    void aShortJournalGivesTheSameCauseOrTheCommandForALongerOne(Mistake mistake) throws IOException {
        Simulation simulation = failed(mistake, 3);
        for (int kept : new int[] {0, 1, 7, 50, 200, 600}) {
            CauseResult cause = simulation.diagnose(kept).orElseThrow();
            if (kept == 0 || !is(cause, mistake.kind)) {
                assertThat(cause.kind()).as("%s with %d messages", mistake, kept).isIn("unknown", "after-fault");
                assertThat(cause.next().command()).contains(" --keep-messages ");
            }
        }
    }

    @Test
    void aRaceGetsTheLastRightReadAndTheWrongOneEvenWithoutAJournal() throws IOException {
        List<Step> steps = failed(Mistake.RACE_BEFORE_THE_STORE, 3).diagnose(0).orElseThrow().steps();
        assertThat(steps.get(0).note()).endsWith("is the last right one");
        assertThat(Iterables.getLast(steps).note()).contains("is below");
    }

    @Test
    void readsThatLagDoNotShowWhenAnAddGotLost() throws IOException {
        List<Step> steps = failed(Mistake.RACE, 3).diagnose().orElseThrow().steps();

        assertThat(steps).hasSize(2);
        assertThat(steps.get(0).note()).endsWith("is the last before the final reads");
    }

    @ParameterizedTest
    @EnumSource(names = {"RACE", "RACE_BEFORE_THE_STORE"})
    void moreTimeIsNotSuggestedForAnAddThatIsLost(Mistake mistake) throws IOException {
        assertThat(failed(mistake, 1).diagnose().orElseThrow().next().command()).endsWith("--deltas large");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"node":"n1","total":0}    | early-ack
            {"node":"n0","total":0}    | unknown
            {"totals":{"n0":0,"n1":0}} | unknown
            {"totals":[0,0]}           | unknown
            {"sum-of-all":7}           | unknown
            """)
    void gossipThatMayOverwriteANodesOwnTotalRulesOutAnEarlyAck(String gossip, String kind) throws IOException {
        Simulation simulation = failed(Mistake.APPLIES_AFTER_ACKNOWLEDGING, 0);

        assertThat(simulation.diagnoseAfterGossip(gossip).orElseThrow().kind()).isEqualTo(kind);
    }

    @Test
    void aFailedInitNamesTheKillAndTheStoresError() throws IOException {
        Simulation simulation = failed(Mistake.INIT_PASSES_ON_ERROR, 0);
        assertThat(simulation.diagnose().orElseThrow().finding())
                .endsWith("failed after it was killed, and after seq-kv answered its request with error 22");
        assertThat(simulation.diagnose(0).orElseThrow().finding()).endsWith("failed after it was killed");
    }

    /** Nodes that keep their adds in memory and poll empty keys are wrong without any concurrency. */
    @Test
    void advisesOneClientForEachNodeOnlyIfThereWereMore() throws IOException {
        assertThat(failed(Mistake.RACE, 1).diagnose().orElseThrow().advice()).contains("--concurrency 1n");
        Simulation oneClientEach = new Simulation(new Setup(Design.POLLED_KEYS, Set.of(Mistake.RACE), Set.of(), 0));
        assertThat(oneClientEach.run().valid()).isEqualTo(Verdict.INVALID);
        assertThat(oneClientEach.diagnose().orElseThrow().advice()).contains("node-logs/").doesNotContain("1n");
    }

    @Test
    void theManualListsEachKindOfCause() throws IOException {
        String page = Files.readString(Path.of("../doc/verdicts.md"));
        String section = page.substring(page.indexOf("## The causes"), page.indexOf("## How sure"));
        Stream<String> listed = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|").matcher(section).results()
                .map(row -> row.group(1)).skip(1);
        assertThat(listed).containsExactlyElementsOf(Stream.of(CauseKind.values()).map(CauseKind::toString).toList());
    }

    /** The first test in which the mistake shows, among those with the clients and deltas of a seed. */
    private static Simulation failed(Mistake mistake, int firstSeed) throws IOException {
        for (int seed = firstSeed; seed < 400; seed += 4) {
            Simulation simulation = new Simulation(Setup.of(seed, mistake));
            if (simulation.run().valid() != Verdict.VALID) {
                return simulation;
            }
        }
        throw new AssertionError(mistake + " never shows");
    }
}
