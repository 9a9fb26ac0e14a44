package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import gcounter.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs random schedules. A failure names its seed. "Changing the node" in {@code maelstrom/doc/contributing.md} says
 * how to repeat it.
 */
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 1, unit = TimeUnit.HOURS) // for long searches; on a fake clock, nothing waits
class SimulationTest {
    static final long FIRST_SEED = Long.getLong("simulation.seed", 1);
    static final int SCHEDULES = Integer.getInteger("simulation.count", TestSize.of(20, 500));
    private static final int OVERLAPS = Integer.getInteger("simulation.count", TestSize.of(300, 5_000));

    @ParameterizedTest
    @EnumSource
    void countsAndReadsCorrectlyUnderEveryFault(Scenario scenario) throws IOException {
        SimulatedCluster.Violation violation =
                SimulatedCluster.firstViolation(FIRST_SEED, Math.max(1, SCHEDULES / scenario.rarity), scenario);
        if (violation != null) {
            fail(violation.getMessage() + "; all events are in " + trace(violation.seed, scenario));
        } else if (SCHEDULES == 1) {
            trace(FIRST_SEED, scenario);
        }
    }

    /** With this seed, a node is not yet settled ten seconds after the faults. That is so in one of thousands. */
    @Test
    void settlesAfterAPauseWithManyCallsInFlight() {
        assertThat(SimulatedCluster.firstViolation(3419, 1, Scenario.FEW_CLIENTS)).isNull();
    }

    /** With only the main slot, most adds would wait for two round trips, and time out. */
    @Test
    void keepsItsExtraSlotsBetweenBurstsWhenARoundTripTakesSeconds() {
        LoneNode lone = new LoneNode(1, Scenario.FEW_CLIENTS.settings, 1 << 20);
        lone.latency = LoneNode.constant(1_250);
        lone.start();
        for (int burst = 0; burst < 10; burst++) {
            lone.errors.clear();
            lone.latencies.clear();
            lone.add(1_000, 50);
            lone.pass(9_000);
        }

        assertThat(lone.errors).as("the errors of the last burst").isEmpty();
        assertThat(lone.latencies).isNotEmpty();
    }

    @Test
    void accountsForEveryRequestHoweverStdoutIsReadAndTheNodeEnds() {
        assertThat(PipedNode.firstViolation(FIRST_SEED, Math.max(1, SCHEDULES / PipedNode.RARITY))).isNull();
    }

    @Test
    void overlappingProcessesNeitherLoseNorDoubleAnAdd() {
        assertThat(OverlappingProcesses.firstViolation(FIRST_SEED, OVERLAPS)).isNull();
    }

    private static Path trace(long seed, Scenario scenario) throws IOException {
        String name = scenario.name().toLowerCase(Locale.ROOT).replace('_', '-');
        Path file = Path.of("target", "simulation-" + seed + '-' + name + ".log").toAbsolutePath();
        return Files.write(file, SimulatedCluster.trace(seed, scenario));
    }
}
