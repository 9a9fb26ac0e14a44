package gcounter.maelstrom.cause;

import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import java.util.List;
import java.util.Optional;

/**
 * Evidence that a read overtook the write of an add that was already acknowledged. It counts only if the read was no
 * higher than the store, and if the node's writes caught up afterwards, so that no add was lost.
 */
final class EarlyAck {
    private EarlyAck() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        boolean storeLacked = trace.store().amountAt(read.call().begin()) < read.call().value() + read.minError();
        if (read.hasFallen() || !storeLacked || !read.isWithin(trace.store())) {
            return Optional.empty();
        }
        return Cause.clearest(read.adders(trace).stream().map(node -> examine(trace, node, read)));
    }

    private static Optional<Cause> examine(Trace trace, String node, WrongRead read) {
        long begin = read.call().begin();
        long acknowledged = trace.acknowledgedSum(node, begin);
        StoreLog store = trace.store();
        long written = store.addedBy(node, begin);
        if (written >= acknowledged) {
            return Optional.empty();
        }
        List<StoreLog.Write> later = store.writes().stream()
                .filter(write -> write.node().equals(node) && write.growth() > 0 && write.answer().sent() > begin)
                .toList();
        boolean catchesUp = later.stream().map(write -> write.answer().sent())
                .anyMatch(time -> store.addedBy(node, time) >= trace.acknowledgedSum(node, time));
        if (!catchesUp) {
            return Optional.empty();
        }
        ClientCall add = Lists.reverse(trace.addsAt(node)).stream()
                .filter(each -> each.isAcknowledged() && each.value() > 0 && each.end() <= begin)
                .findFirst().orElseThrow();
        List<Step> steps = List.of(Steps.of(add.request(), "operation " + add.row()),
                Steps.of(add.reply(), "its adds come to " + acknowledged + ", its writes to " + written),
                Steps.of(read.call().request()), Steps.of(later.get(0), "its next write is applied"), read.step());
        String finding = node + " acknowledged an add before the store had it, and a read overtook the write";
        return Optional.of(new Cause(CauseKind.EARLY_ACK, finding, steps,
                "Send add_ok only after the store has confirmed the write."));
    }
}
