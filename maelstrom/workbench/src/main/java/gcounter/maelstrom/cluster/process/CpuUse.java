package gcounter.maelstrom.cluster.process;

import gcounter.lab.program.CpuQuota;
import java.util.List;

/**
 * The number of cores that the workbench, each node and all other programs kept busy during a test. Immutable.
 *
 * @param thread  the workbench's busiest thread
 * @param nodes   each node with its child processes; 0 for a node that was killed. Empty if the system does not report
 *                their CPU time, which is then a part of {@code others}
 * @param others  other programs; under a quota, only as far as they took cores that the test could have used
 * @param quota   the limit on workbench and nodes together, or null if they may use all cores
 * @param takenBy who used the processors most while the conductor stalled for lack of one; null if it never did
 */
public record CpuUse(double workbench, double thread, List<Double> nodes, double others, CpuQuota quota,
                     ProcessorUser takenBy) {
    /** Nothing was measured. */
    static final CpuUse UNKNOWN = new CpuUse(0, 0, List.of(), 0, null, null);
}
