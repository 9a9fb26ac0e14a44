package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs random schedules. The daemon's tests run the {@link Simulations} again, with adds that have keys. */
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 1, unit = TimeUnit.HOURS) // for long searches; on a fake clock, nothing waits
class SimulationTest {
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EXPIRING_KEYS")
    void countsAndReadsCorrectlyUnderEveryFault(Scenario scenario) throws IOException {
        Simulations.WITHOUT_KEYS.checkClusters(scenario);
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
        int count = Math.max(1, Simulations.SCHEDULES / PipedNode.RARITY);
        assertThat(PipedNode.firstViolation(Simulations.FIRST_SEED, count)).isNull();
    }

    @Test
    void overlappingProcessesNeitherLoseNorDoubleAnAdd() {
        Simulations.WITHOUT_KEYS.checkOverlaps();
    }
}
