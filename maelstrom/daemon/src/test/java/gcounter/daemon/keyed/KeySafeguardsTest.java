package gcounter.daemon.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import gcounter.node.simulation.Scenario;
import gcounter.node.simulation.Simulations;
import gcounter.testkit.TestSize;
import gcounter.testkit.Thorough;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each {@link KeyMutation} fails a short, deterministic test, and breaks a promise in some random schedule. */
class KeySafeguardsTest {
    @TempDir
    private Path directory;

    @Thorough
    @ParameterizedTest
    @EnumSource
    void aDirectTestFailsWithout(KeyMutation safeguard) throws Exception {
        safeguard.in(directory).assertFails(directTest(safeguard));
    }

    private static String directTest(KeyMutation safeguard) {
        String keyed = "gcounter.daemon.keyed.KeyedAddsTest#";
        return switch (safeguard) {
            case SURVEY_SKIPS_ITS_KEYED_SLOT -> keyed + "includesItsOwnSlotInAFreshRead";
            case KEYS_ARE_NOT_COMPARED -> "gcounter.node.simulation.StaleStoreTest#countsAKeyOnceThatTwoNodesCommit";
            case KEYS_IN_A_SECOND_OPERATION, COMMITS_BESIDE_KEYS -> keyed + "commitsKeysBesideTheOtherAdds";
            case NO_FENCE, REPEATS_ACKNOWLEDGED_BEFORE_THE_FENCE, REPEATS_ACKNOWLEDGED_UNSEEN ->
                    keyed + "acknowledgesARepeatAfterTheFenceAndCommitsTheRest";
            case DOUBT_WITH_KEYS -> keyed + "repeatsAFailedCommitWithTheSameKeys";
            case VALUES_RECUR -> keyed + "neverReturnsToAValueThatARefusedCommitStartsFrom";
            case FENCED_PROCESS_CREATES_THE_KEYED_SLOT -> keyed + "writesNoLostSlotIfItHasBeenReplaced";
        };
    }

    private static List<KeyMutation> safeguards() {
        return TestSize.sample(1, List.of(KeyMutation.values()));
    }

    @ParameterizedTest
    @MethodSource("safeguards")
    void aScheduleFailsWithout(KeyMutation safeguard) throws Exception {
        Object found = safeguard.in(directory).call(KeySafeguardsTest.class, "firstViolation", safeguard.name());

        assertThat(found).as("a violation without the safeguard").isNotNull();
        System.out.println(safeguard + ": " + found);
    }

    /** Runs with the changed classes, in the scenario that needs the safeguard most often. */
    static Object firstViolation(String mutation) {
        Simulations simulations = new Simulations(KeyedAdds::new);
        return switch (KeyMutation.valueOf(mutation)) {
            case FENCED_PROCESS_CREATES_THE_KEYED_SLOT -> simulations.searchOverlaps();
            case SURVEY_SKIPS_ITS_KEYED_SLOT -> simulations.searchClusters(Scenario.FRESH);
            case NO_FENCE, REPEATS_ACKNOWLEDGED_BEFORE_THE_FENCE, VALUES_RECUR ->
                    simulations.searchClusters(Scenario.EXPIRING_KEYS);
            default -> simulations.searchClusters(Scenario.VIEW);
        };
    }
}
