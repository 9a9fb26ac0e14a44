package gcounter.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import gcounter.node.flusher.Extension;
import gcounter.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * The random schedules of clusters and of overlapping processes. A failure names its seed. "Changing the node" in
 * {@code maelstrom/doc/contributing.md} says how to repeat it.
 *
 * @param extension makes that of each process. Unless it is {@link Extension#NONE}, most schedules have adds with keys
 */
public record Simulations(Supplier<Extension> extension) {
    static final Simulations WITHOUT_KEYS = new Simulations(() -> Extension.NONE);
    static final long FIRST_SEED = Long.getLong("simulation.seed", 1);
    static final int SCHEDULES = Integer.getInteger("simulation.count", TestSize.of(20, 500));
    /** The search without a safeguard ends at the first violation. The rarest takes a few hundred schedules. */
    static final int MOST_SCHEDULES = 5_000;
    private static final int OVERLAPS = Integer.getInteger("simulation.count", TestSize.of(300, 5_000));

    static boolean takesKeys(Supplier<Extension> extension) {
        return !extension.get().equals(Extension.NONE);
    }

    public void checkClusters(Scenario scenario) throws IOException {
        int count = Math.max(1, SCHEDULES / scenario.rarity);
        SimulatedCluster.Violation violation = SimulatedCluster.firstViolation(FIRST_SEED, count, scenario, extension);
        if (violation != null) {
            fail(violation.getMessage() + "; all events are in " + trace(violation.seed, scenario));
        } else if (SCHEDULES == 1) {
            trace(FIRST_SEED, scenario);
        }
    }

    public void checkCluster(long seed, Scenario scenario) {
        assertThat(SimulatedCluster.firstViolation(seed, 1, scenario, extension)).isNull();
    }

    public void checkOverlaps() {
        assertThat(OverlappingProcesses.firstViolation(FIRST_SEED, OVERLAPS, extension)).isNull();
    }

    /** Returns the first violation of a node that lacks a safeguard, or null. */
    public AssertionError searchClusters(Scenario scenario) {
        return SimulatedCluster.firstViolation(FIRST_SEED, MOST_SCHEDULES, scenario, extension);
    }

    /** Does the same for safeguards that are needed only if a process goes on after its successor has started. */
    public AssertionError searchOverlaps() {
        return OverlappingProcesses.firstViolation(FIRST_SEED, MOST_SCHEDULES, extension);
    }

    private Path trace(long seed, Scenario scenario) throws IOException {
        String name = scenario.name().toLowerCase(Locale.ROOT).replace('_', '-');
        Path file = Path.of("target", "simulation-" + seed + '-' + name + ".log").toAbsolutePath();
        return Files.write(file, SimulatedCluster.trace(seed, scenario, extension));
    }
}
