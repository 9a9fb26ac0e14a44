package gcounter.maelstrom.cause;

import com.google.common.collect.Iterables;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evidence that a node acknowledged adds whose CAS failed, and never retried them. It may retry after {@code add_ok},
 * and such a write looks like that of another add. So the sums have to prove it: if a node acknowledged 20, and the
 * adds whose CAS failed come to 3, its writes must add 17.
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
        List<ClientCall> failed = trace.addsAt(node).stream().filter(add -> isAcknowledgedInVain(trace, add)).toList();
        long failedSum = failed.stream().mapToLong(ClientCall::value).sum();
        long written = trace.store().addedBy(node);
        long acknowledged = trace.acknowledgedSum(node, Long.MAX_VALUE);
        long requested = trace.requestedSum(node, Long.MAX_VALUE); // the writes may include adds in doubt
        if (written >= acknowledged || written < acknowledged - failedSum || written > requested - failedSum) {
            return Optional.empty();
        }
        String finding = node + " acknowledged adds whose CAS did not succeed. They come to " + failedSum
                + ", which fits what its writes lack";
        return failed.stream().filter(add -> add.end() <= read.call().begin() && !trace.hasTwin(add)).findFirst()
                .map(add -> cause(finding, add, Iterables.getLast(attempts(trace, add)), read));
    }

    private static boolean isAcknowledgedInVain(Trace trace, ClientCall add) {
        List<Packet> attempts = add.isAcknowledged() && add.value() > 0 ? attempts(trace, add) : List.of();
        return !attempts.isEmpty() && trace.store().writesOf(attempts).isEmpty();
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
