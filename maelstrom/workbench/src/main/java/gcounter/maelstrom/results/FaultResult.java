package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.fault.FaultKind;

/**
 * One fault of a test.
 *
 * @param fault  its name, as in {@code --nemesis}
 * @param begin  when it began, in seconds since the test began
 * @param end    when it was healed, in seconds since the test began; null if the test ended before that
 * @param target what it affected. The file has the keys of {@link Fault.Target} in place of this key
 */
public record FaultResult(FaultKind fault, double begin, Double end, @JsonUnwrapped Fault.Target target) {
    /** Whether it is a partition that cut no link, as at a single node. Stored tests have others too. */
    public boolean cutsNoLink() {
        return target.drops() != null && target.drops().isEmpty();
    }
}
