package gcounter.daemon.keyed;

import gcounter.node.simulation.Scenario;
import gcounter.node.simulation.Simulations;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the node's {@link Simulations} with adds that have keys. */
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 1, unit = TimeUnit.HOURS) // for long searches; on a fake clock, nothing waits
class KeyedSimulationTest {
    private final Simulations simulations = new Simulations(KeyedAdds::new);

    @ParameterizedTest
    @EnumSource
    void countsAndReadsCorrectlyUnderEveryFault(Scenario scenario) throws IOException {
        simulations.checkClusters(scenario);
    }

    /** With this seed, a node is not yet settled ten seconds after the faults. That is so in one of thousands. */
    @Test
    void settlesAfterAPauseWithManyCallsInFlight() {
        simulations.checkCluster(3419, Scenario.FEW_CLIENTS);
    }

    @Test
    void overlappingProcessesNeitherLoseNorDoubleAnAdd() {
        simulations.checkOverlaps();
    }
}
