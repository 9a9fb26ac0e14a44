package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Downtime;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.services.message.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evidence that a node lost its state in a kill: the last value before it, and the first write or read after it.
 *
 * <p>A restart is blamed only for a loss that was not there before the kill. Some nodes miss their own acknowledged
 * adds in their reads even if nobody kills them, so a low read after a restart proves nothing. Such a node has to read
 * less after the kill than before it, or to lower the stored value.
 */
final class Restart {
    private static final String STORE_AND_LOAD = "A kill erases the memory. Each add has to be stored before add_ok, "
            + "and a restarted node has to recover the adds of all nodes.";
    private static final String LOAD = "A kill erases the memory. A restarted node gets init again, and has to "
            + "recover the counter's value before it answers a read.";

    private Restart() {
    }

    /**
     * Explains a write that lowered the counter, if it is the first change that a restarted process made.
     *
     * @param shown the write, the one before it, and the wrong read
     */
    static Optional<Cause> ofWrite(Trace trace, StoreLog.Write write, List<Step> shown) {
        String node = write.node();
        long sent = write.request().sent();
        Downtime kill = trace.lastKill(node, sent).orElse(null);
        if (kill == null || hasRaisedBetween(trace, kill, write)) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>(shown);
        steps.add(Steps.of(kill, ""));
        Optional<Packet> loaded = trace.receivedBy(node, sent).reversed().stream().map(Delivery::packet)
                .filter(answer -> answer.sent() > kill.time() && trace.store().revealsAmount(answer))
                .filter(answer -> answer.id() < write.request().id())
                .filter(answer -> StoreLog.Key.of(answer.request()).equals(write.key())).findFirst();
        if (loaded.isPresent() && write.after() > 0 && trace.store().writersOf(write.key()).size() > 1) {
            return Optional.empty(); // it did load the value, and a shared key is overwritten without a kill too
        }
        loaded.ifPresent(answer -> steps.add(Steps.of(answer)));
        if (loaded.isPresent() && loaded.get().isStale()) {
            String finding = node + " got a stale answer after its restart, and then lowered the stored value";
            return Optional.of(new Cause(CauseKind.STALE_ANSWER, finding, steps, StaleAnswer.ADVICE));
        }
        return Optional.of(new Cause(CauseKind.RESTART, node + " lowered the stored value after its restart", steps,
                "A restarted node gets init again. Continue from the stored value, and create the key only if it is "
                + "missing: cas with create_if_not_exists."));
    }

    private static boolean hasRaisedBetween(Trace trace, Downtime kill, StoreLog.Write write) {
        return trace.store().writes().stream().takeWhile(earlier -> !earlier.equals(write))
                .filter(earlier -> earlier.node().equals(kill.node()))
                .anyMatch(earlier -> earlier.request().sent() > kill.time() && earlier.growth() > 0);
    }

    /** The kill of another node than the reader explains only adds that no node has in the end. */
    static Optional<Cause> find(Trace trace, WrongRead read) {
        WorkloadResult workload = trace.workload();
        boolean isLostEverywhere = read.isFinal() && workload.errors().size() == workload.finalReads().size();
        Stream<String> others = isLostEverywhere ? trace.nodes().stream() : Stream.empty();
        return Cause.first(Stream.concat(Stream.of(read.node()), others).distinct()
                .flatMap(node -> trace.downtimes(node, read.call().begin()).reversed().stream())
                .filter(Downtime::isKill).map(kill -> examine(trace, kill, read)));
    }

    private static Optional<Cause> examine(Trace trace, Downtime kill, WrongRead read) {
        String node = kill.node();
        Optional<ClientCall> firstRead = trace.readsAt(node).stream()
                .filter(call -> call.isAcknowledged() && call.begin() > kill.time())
                .min(Comparator.comparingLong(ClientCall::end));
        Optional<ClientCall> lastRead = lastBefore(trace.readsAt(node), kill);
        long acknowledged = trace.acknowledgedSum(node, kill.time());
        long known = Math.max(acknowledged, lastRead.map(ClientCall::value).orElse(0L));
        boolean fell = firstRead.isPresent() && firstRead.get().value() < known
                && (lastRead.isEmpty() || isNewLoss(trace, kill, lastRead.get(), firstRead.get()));
        boolean isFirstRead = firstRead.equals(Optional.of(read.call()));
        boolean unstored = isUnstored(trace, kill, acknowledged);
        boolean spansKill = read.contradicted() == null || read.contradicted().end() <= kill.time();
        if (!fell || !(isFirstRead || unstored && spansKill)) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>(List.of(Steps.of(kill, ""), read.step()));
        lastRead.ifPresent(call -> steps.add(Steps.ofRead(call, "the last read before the kill")));
        lastBefore(trace.addsAt(node), kill)
                .ifPresent(add -> steps.add(Steps.of(add.reply(), "its adds come to " + acknowledged)));
        if (!isFirstRead) {
            firstRead.ifPresent(call -> steps.add(Steps.ofRead(call, "the first read after the kill")));
        }
        String finding = node + " had a lower value after its restart than before";
        String advice = unstored && read.isFinal() ? STORE_AND_LOAD : LOAD;
        return Optional.of(new Cause(CauseKind.RESTART, finding, steps, advice));
    }

    /** Whether the first read after a kill shows a loss that the last read before it did not. */
    private static boolean isNewLoss(Trace trace, Downtime kill, ClientCall before, ClientCall after) {
        if (after.value() < before.value()) {
            return true;
        }
        return shortfall(trace, after) > shortfall(trace, before) && !losesWithoutKill(trace, kill);
    }

    /** By how much a read is below the adds that its node had acknowledged. */
    private static long shortfall(Trace trace, ClientCall read) {
        return trace.acknowledgedSum(read.node(), read.begin()) - read.value();
    }

    /** Whether the last read before this kill, or before an earlier one, lacked more than kills could have erased. */
    private static boolean losesWithoutKill(Trace trace, Downtime kill) {
        String node = kill.node();
        return trace.downtimes(node, kill.time()).stream().filter(Downtime::isKill)
                .flatMap(each -> lastBefore(trace.readsAt(node), each).stream())
                .anyMatch(read -> shortfall(trace, read) > erasableBefore(trace, read));
    }

    /** The sum of the adds that earlier processes of a read's node had acknowledged. */
    private static long erasableBefore(Trace trace, ClientCall read) {
        Optional<Downtime> kill = trace.lastKill(read.node(), read.begin());
        return kill.map(last -> trace.acknowledgedSum(read.node(), last.time())).orElse(0L);
    }

    /**
     * Whether the node had written less than it acknowledged, and nothing since its last add. False if it may keep its
     * adds elsewhere.
     */
    private static boolean isUnstored(Trace trace, Downtime kill, long acknowledged) {
        List<Packet> requests = trace.sentBy(kill.node()).stream()
                .filter(packet -> packet.sent() <= kill.time() && Names.isService(packet.dest())).toList();
        if (!isUnderstood(trace.store(), requests) || forwardsAdds(trace, kill.node())) {
            return false;
        }
        List<StoreLog.Write> writes = trace.store().writesOf(requests);
        long lastAdd = lastBefore(trace.addsAt(kill.node()), kill).map(add -> add.request().id()).orElse(0L);
        boolean wroteSince = requests.stream().filter(request -> request.id() > lastAdd)
                .flatMap(request -> request.replies().stream())
                .anyMatch(answer -> trace.store().revealsAmount(answer) && !answer.request().type().equals("read"));
        return !wroteSince && writes.stream().mapToLong(write -> Math.max(0, write.growth())).sum() < acknowledged;
    }

    /** Whether the store's log knows the key of a node's changes, or of its reads if it has made no change. */
    private static boolean isUnderstood(StoreLog store, List<Packet> requests) {
        List<Packet> changes = requests.stream().filter(Restart::isChange).toList();
        List<Packet> decisive = changes.isEmpty() ? requests : changes;
        return decisive.isEmpty() || decisive.stream().anyMatch(store::isAboutCounter);
    }

    /** Whether the node lets a peer store its adds: it passes most of them on, and only peers change a service. */
    private static boolean forwardsAdds(Trace trace, String node) {
        Set<String> writers = trace.packets().stream().filter(Restart::isChange).map(Packet::src)
                .collect(Collectors.toSet());
        if (writers.isEmpty() || writers.contains(node)) {
            return false;
        }
        List<ClientCall> adds = trace.addsAt(node).stream().filter(ClientCall::isAcknowledged).toList();
        long passedOn = adds.stream().filter(add -> trace.sentDuring(add).stream().anyMatch(Packet::isBetweenNodes))
                .count();
        return 2 * passedOn > adds.size();
    }

    private static boolean isChange(Packet request) {
        return Names.isService(request.dest()) && !request.type().equals("read");
    }

    private static Optional<ClientCall> lastBefore(List<ClientCall> calls, Downtime kill) {
        return calls.stream().filter(call -> call.isAcknowledged() && call.end() <= kill.time())
                .max(Comparator.comparingLong(ClientCall::end));
    }
}
