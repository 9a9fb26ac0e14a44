package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Evidence that a node acknowledged an add whose CAS failed. For example, the CAS from 5 to 8 gets error 22, and the
 * add of 3 gets {@code add_ok}. A retry after that reply would look like the CAS of another add. So it counts only if
 * the node sends each CAS while an add with that delta is open, and its writes add less than it acknowledged.
 */
final class FailedCas {
    private FailedCas() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        if (read.hasFallen() || trace.store().amountAt(read.call().begin()) >= read.call().value() + read.minError()) {
            return Optional.empty(); // a lost add neither takes back what a read has seen, nor is it in the store
        }
        return Cause.first(read.adders(trace).stream().map(node -> examine(trace, node, read)));
    }

    private static Optional<Cause> examine(Trace trace, String node, WrongRead read) {
        long written = trace.store().addedBy(node);
        long acknowledged = trace.acknowledgedSum(node, Long.MAX_VALUE);
        if (written >= acknowledged || writesBetweenAdds(trace, node)) {
            return Optional.empty();
        }
        String finding = node + " acknowledged an add whose CAS did not succeed. Its writes add " + written
                + " in all, and it acknowledged " + acknowledged;
        return trace.addsAt(node).stream().filter(add -> add.end() <= read.call().begin())
                .filter(add -> isAcknowledgedInVain(trace, add) && !trace.hasTwin(add)).findFirst()
                .map(add -> cause(finding, add, attempts(trace, add).getLast(), read));
    }

    private static boolean writesBetweenAdds(Trace trace, String node) {
        Set<Packet> duringAdds = new HashSet<>();
        trace.addsAt(node).forEach(add -> duringAdds.addAll(attempts(trace, add)));
        return trace.sentBy(node).stream()
                .anyMatch(cas -> trace.store().attemptedGrowth(cas) > 0 && !duringAdds.contains(cas));
    }

    private static boolean isAcknowledgedInVain(Trace trace, ClientCall add) {
        List<Packet> attempts = add.isAcknowledged() && add.value() > 0 ? attempts(trace, add) : List.of();
        boolean areOver = attempts.stream().allMatch(cas -> cas.isLost() || !cas.replies().isEmpty());
        return !attempts.isEmpty() && areOver && trace.store().writesOf(attempts).isEmpty();
    }

    /** The CAS requests with the add's delta that its node sent before the reply. */
    private static List<Packet> attempts(Trace trace, ClientCall add) {
        return trace.sentDuring(add).stream().filter(cas -> trace.store().attemptedGrowth(cas) == add.value()).toList();
    }

    private static Cause cause(String finding, ClientCall add, Packet cas, WrongRead read) {
        List<Step> steps = new ArrayList<>(Steps.ofExchange(cas));
        steps.addAll(List.of(Steps.ofRequest(add), Steps.of(add.reply(), "no CAS has succeeded"), read.step()));
        return new Cause(CauseKind.FAILED_CAS, finding, steps,
                "Send add_ok only after cas_ok. If a CAS fails, read the key again and retry.");
    }
}
