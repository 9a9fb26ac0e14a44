package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;

/**
 * The CPU time of all nodes, from the start of their processes to just after the final reads.
 *
 * @param usPerOp     microseconds per operation; null if there were no operations
 * @param nodes       the same for each node, by name
 * @param coldUsPerOp microseconds per operation while the nodes were new; null if the test ended before that was over
 * @param warmUsPerOp microseconds per operation once their code was compiled; null if they never got that far
 */
public record CpuResult(double seconds, @JsonInclude(JsonInclude.Include.ALWAYS) Double usPerOp,
                        Map<String, Node> nodes, Double coldUsPerOp, Double warmUsPerOp) {

    /** The CPU time of one node. */
    public record Node(double seconds, @JsonInclude(JsonInclude.Include.ALWAYS) Double usPerOp) {
    }
}
