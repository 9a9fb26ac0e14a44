package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.fault.FaultKind;

/**
 * One fault of a test.
 *
 * @param begin when it began, in seconds since the test began
 * @param end   when it was healed; null if the test ended before that
 */
public record FaultResult(FaultKind fault, double begin, Double end, @JsonUnwrapped Fault.Target target) {
}
