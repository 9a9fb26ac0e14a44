package gcounter.daemon.store;

import gcounter.testkit.TestSize;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Two nodes on a fake clock, against a model of etcd with leases and lost calls. Runs
 * {@code -Detcd.schedules} random schedules of each simulation, from {@code -Detcd.seed} on.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS) // for long searches; on a fake clock, nothing waits
class EtcdSimulationTest {
    private static final long FIRST_SEED = Long.getLong("etcd.seed", 1);

    @Test
    void countsEachKeyOnceAndRecoversFromEveryFault() throws IOException {
        for (long seed = FIRST_SEED; seed < end(TestSize.of(15, 200)); seed++) {
            try {
                new EtcdSimulation(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw failure(seed, e.getMessage(), e);
            }
        }
    }

    @Test
    void recoversWhileItsClientsGoOn() throws IOException {
        for (long seed = FIRST_SEED; seed < end(TestSize.of(2, 25)); seed++) {
            RecoverySimulation simulation = new RecoverySimulation(seed);
            try {
                simulation.run();
            } catch (AssertionError | RuntimeException e) {
                throw failure(seed, simulation + ": " + e.getMessage(), e);
            }
        }
    }

    private static long end(int schedulesInABuild) {
        return FIRST_SEED + Integer.getInteger("etcd.schedules", schedulesInABuild);
    }

    private static AssertionError failure(long seed, String what, Throwable cause) {
        return new AssertionError("-Detcd.seed=" + seed + " -Detcd.schedules=1: " + what, cause);
    }
}
