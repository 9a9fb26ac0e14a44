package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;

/**
 * The CPU time of all nodes and their child processes, from their start to just after the final reads.
 *
 * @param seconds      the sum over all nodes
 * @param usPerOp      microseconds per operation; null if there were no operations
 * @param nodes        the same for each node, by name
 * @param coldUsPerOp  microseconds per operation, for the start and the first 10,000 operations per node; null if the
 *                     test had fewer, or if a node was killed before that
 * @param warmUsPerOp  microseconds per operation after 2,000,000 operations per node, without the compiler's threads;
 *                     null if the test was too short, or if a node was killed before the phase ended
 * @param coresPerNode the cores that a node kept busy on average, from the end of the warm-up to the time limit; null
 *                     if a node was killed, or if the test ended during its warm-up
 */
public record CpuResult(double seconds, @JsonInclude(JsonInclude.Include.ALWAYS) Double usPerOp,
                        Map<String, Node> nodes, Double coldUsPerOp, Double warmUsPerOp, Double coresPerNode) {

    /** The CPU time of one node: in seconds, and in microseconds for each of its own operations. */
    public record Node(double seconds, @JsonInclude(JsonInclude.Include.ALWAYS) Double usPerOp) {
    }
}
