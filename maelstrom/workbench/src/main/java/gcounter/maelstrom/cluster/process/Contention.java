package gcounter.maelstrom.cluster.process;

import java.util.List;

/**
 * Who had to wait for a processor during a test, and who had the processors. A wait is the mean number of threads that
 * were waiting, so it compares with a number of cores. It is NaN if it is unknown. Immutable.
 *
 * @param workbench the wait of the workbench
 * @param nodes     the wait of each node, with its child processes
 * @param takenBy   who used the processors most while the conductor stalled for lack of one; null if it never did
 */
public record Contention(double workbench, List<Double> nodes, ProcessorUser takenBy) {
    /** Nothing was measured. */
    public static final Contention UNKNOWN = new Contention(Double.NaN, List.of(), null);

    /** The wait of one node. */
    public double ofNode(int node) {
        return node < nodes.size() ? nodes.get(node) : Double.NaN;
    }
}
