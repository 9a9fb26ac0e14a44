package gcounter.maelstrom.cause;

import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evidence that a node acknowledged an add whose CAS failed. A later write might have carried the delta, so it counts
 * only if all writes of the node add less than the node acknowledged.
 */
final class FailedCas {
    private FailedCas() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        if (read.hasFallen() || trace.store().amountAt(read.call().begin()) >= read.call().value() + read.minError()) {
            return Optional.empty(); // a lost add neither takes back what a read has seen, nor is it in the store
        }
        return Cause.first(read.adders(trace).stream()
                .filter(node -> trace.store().addedBy(node) < trace.acknowledgedSum(node, Long.MAX_VALUE))
                .flatMap(node -> trace.addsAt(node).stream())
                .filter(add -> add.isAcknowledged() && add.value() > 0 && add.end() <= read.call().begin())
                .map(add -> examine(trace, add, read)));
    }

    private static Optional<Cause> examine(Trace trace, ClientCall add, WrongRead read) {
        StoreLog store = trace.store();
        List<Packet> attempts = trace.sentDuring(add).stream()
                .filter(packet -> store.isAboutCounter(packet) && store.attemptedGrowth(packet) == add.value())
                .toList();
        Optional<Packet> failed = Lists.reverse(attempts).stream().filter(cas -> failedBy(cas, add.end())).findFirst();
        boolean isApplied = !store.writesOf(attempts).isEmpty();
        if (failed.isEmpty() || isApplied || trace.hasTwin(add) || isCarriedLater(trace, add)) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>(Steps.ofExchange(failed.get()));
        steps.add(Steps.ofRequest(add));
        steps.add(Steps.of(add.reply(), "no write has carried the delta"));
        steps.add(read.step());
        String finding = add.node() + " acknowledged an add whose CAS did not succeed. Its writes add "
                + store.addedBy(add.node()) + " in all, and it acknowledged "
                + trace.acknowledgedSum(add.node(), Long.MAX_VALUE);
        String advice = "Send add_ok only after cas_ok. If a CAS fails, read the key again and retry.";
        return Optional.of(new Cause(CauseKind.FAILED_CAS, finding, steps, advice));
    }

    /** The node may carry the delta while it serves a concurrent add. */
    private static boolean isCarriedLater(Trace trace, ClientCall add) {
        long end = trace.addsAt(add.node()).stream().filter(add::overlaps).mapToLong(ClientCall::end).max()
                .orElse(add.end());
        return trace.store().writes().stream()
                .filter(write -> write.growth() == add.value() && write.node().equals(add.node()))
                .anyMatch(write -> write.request().id() > add.request().id() && write.request().sent() <= end);
    }

    private static boolean failedBy(Packet cas, long time) {
        if (cas.replies().isEmpty()) {
            return !cas.isDelivered();
        }
        return cas.replies().stream().allMatch(reply -> reply.type().equals("error") && reply.sent() <= time);
    }
}
