package gcounter.maelstrom.etcd;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Runs {@code -Detcd.schedules} random schedules, from {@code -Detcd.seed} on. */
class EtcdSimulationTest {
    private static final long FIRST_SEED = Long.getLong("etcd.seed", 1);
    private static final int SCHEDULES = Integer.getInteger("etcd.schedules", 200);

    @Test
    void countsEachKeyOnceAndRecoversFromEveryFault() throws IOException {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SCHEDULES; seed++) {
            try {
                new EtcdSimulation(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Detcd.seed=" + seed + " -Detcd.schedules=1: " + e.getMessage(), e);
            }
        }
    }
}
