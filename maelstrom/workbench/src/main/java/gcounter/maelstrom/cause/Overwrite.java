package gcounter.maelstrom.cause;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Evidence that a write destroyed a part of the counter in the store.
 *
 * <p>In the examples, a key holds 5, and two nodes read it. Then n0 adds 3 and writes 8, while n1 adds 1 and writes 6.
 * The key should end at 9. There are three kinds of evidence:
 *
 * <ul>
 * <li>A write undid what a read had seen. The key goes 5, 8, 6, and a node answers a read with 8 and a later one with
 *     6. The evidence is the write of 6.
 * <li>A write lowered a key. The key goes 5, 8, 6, and a final read returns 6. The evidence is the write of 6
 *     again, although no read saw the 8.
 * <li>An update was lost, although no write lowered the key. The key goes 5, 6, 8, and a final read returns 8. The
 *     evidence is the write of 8: it is the 5 that n0 read plus n0's delta, but it raised the key by only 2.
 * </ul>
 *
 * <p>A read that is lower than an earlier one at its node needs the first kind. For other low reads, the second kind is
 * tried before the third. If the overwrites provably lost less than the read lacks, the cause says so.
 */
final class Overwrite {
    private Overwrite() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        List<StoreLog.Write> writes = trace.store().writes().stream()
                .takeWhile(write -> write.answer().sent() <= read.call().end()).toList();
        if (trace.store().amountAt(read.call().end()) >= read.call().value() + read.minError()) {
            return Optional.empty(); // the store had all that the read lacks
        }
        if (read.hasFallen()) {
            return undoingWrite(trace.store(), writes, read).flatMap(write -> explainLowering(trace, write, read));
        }
        return lastingLowering(writes)
                .flatMap(write -> explainLowering(trace, write, read))
                .or(() -> lostUpdate(trace, read))
                .map(cause -> cause.kind() == CauseKind.OVERWRITE ? withItsShare(cause, trace, writes, read) : cause);
    }

    /** If the node has another mistake too, shows its largest add, in which a wrong amount is easiest to see. */
    private static Cause withItsShare(Cause cause, Trace trace, List<StoreLog.Write> writes, WrongRead read) {
        List<ClientCall> adds = trace.calls().stream()
                .filter(call -> call.operation() == Operation.ADD && call.request() != null).toList();
        long overwritten = mostOverwritten(trace, adds, writes);
        if (overwritten >= read.minError()) {
            return cause;
        }
        List<Step> steps = new ArrayList<>(cause.steps());
        adds.stream().max(Comparator.comparingLong(ClientCall::value)).ifPresent(add -> {
            steps.add(Steps.of(add.request(), "the largest add"));
            trace.store().writesOf(trace.sentDuring(add)).stream().findFirst()
                    .ifPresent(write -> steps.add(Steps.of(write, "replaces " + write.before())));
        });
        return new Cause(cause.kind(), cause.finding(), steps, "Overwrites lost at most " + overwritten + " of the "
                + read.minError() + " that the read lacks, so there is another mistake too. " + cause.advice());
    }

    /**
     * Returns an upper bound on what writes destroyed. A write destroys what its key has gained since the value that it
     * is based on, and restores what the key has lost. That value is at least the lowest that its node saw during the
     * add, or 0 if it saw none.
     */
    private static long mostOverwritten(Trace trace, List<ClientCall> adds, List<StoreLog.Write> writes) {
        StoreLog store = trace.store();
        Map<StoreLog.Write, Long> bases = new HashMap<>();
        for (ClientCall add : adds) {
            List<Packet> sent = trace.sentDuring(add);
            for (StoreLog.Write write : store.writesOf(sent)) {
                long lowest = seenBefore(write, sent, store).mapToLong(store::amountIn).min().orElse(0);
                bases.merge(write, lowest, Math::min);
            }
        }
        return Math.max(0, writes.stream().mapToLong(write -> write.before() - bases.getOrDefault(write, 0L)).sum());
    }

    /** Returns the answers to these requests that revealed an amount before a write was sent. */
    private static Stream<Packet> seenBefore(StoreLog.Write write, List<Packet> requests, StoreLog store) {
        return requests.stream().flatMap(request -> request.replies().stream())
                .filter(answer -> answer.id() < write.request().id() && store.revealsAmount(answer));
    }

    /** The last write that lowered a key while the store held at least the value that the earlier read returned. */
    private static Optional<StoreLog.Write> undoingWrite(StoreLog store, List<StoreLog.Write> writes, WrongRead read) {
        long seen = read.contradicted().value();
        return writes.reversed().stream()
                .filter(write -> write.growth() < 0)
                .filter(write -> store.amountAt(write.answer().sent() - 1) >= seen)
                .findFirst();
    }

    /**
     * The first write that lowered a key and was not late. If there is none, the first late one that was not repaired.
     *
     * <p>A write is late if a newer write of the same node overtook it. For example, n0 sends 6 and then 8, and the
     * store applies 8 and then 6. If n0 writes 9 next, it repairs the key, and the write of 6 is not evidence.
     */
    private static Optional<StoreLog.Write> lastingLowering(List<StoreLog.Write> writes) {
        Map<StoreLog.Key, StoreLog.Write> newest = new HashMap<>(); // each key's last write that was not late
        Map<StoreLog.Key, StoreLog.Write> unrepaired = new LinkedHashMap<>(); // a late lowering after that one
        for (StoreLog.Write write : writes) {
            StoreLog.Write previous = newest.getOrDefault(write.key(), write);
            boolean isLate = previous.node().equals(write.node()) && previous.request().id() > write.request().id();
            if (!isLate) {
                if (write.growth() < 0) {
                    return Optional.of(write);
                }
                newest.put(write.key(), write);
                unrepaired.remove(write.key());
            } else if (write.growth() < 0) {
                unrepaired.putIfAbsent(write.key(), write);
            }
        }
        return unrepaired.values().stream().findFirst();
    }

    /** Blames a restart if that explains the write, or else an overwrite. Empty if the write may be an overflow. */
    private static Optional<Cause> explainLowering(Trace trace, StoreLog.Write write, WrongRead read) {
        List<Step> steps = steps(trace, write, MissingNode.getInstance(), read);
        return Restart.ofWrite(trace, write, steps)
                .or(() -> isNoOverflow(trace, write) ? Optional.of(cause(write, steps)) : Optional.empty());
    }

    /**
     * Whether an overflow can be ruled out as the reason why a write lowered its key.
     *
     * <p>A node that counts in 32 bits lowers a key even with a correct CAS: 2,000,000,000 plus 500,000,000 wraps to
     * -1,794,967,296. It has overwritten nothing, so the advice to use a CAS would be wrong. Each of these facts rules
     * that out:
     *
     * <ul>
     * <li>The old value needs more than 32 bits, as 5,000,000,000 does. Such a node could not have stored it.
     * <li>The key returns to an earlier value, as in 5, 8, 5.
     * <li>The new value is an earlier one plus a delta of the writer, as in 5, 8, 6 with a delta of 1.
     * </ul>
     *
     * <p>The last two are what a node writes after a stale read. A wrapped sum would match them only by chance.
     */
    private static boolean isNoOverflow(Trace trace, StoreLog.Write write) {
        if (write.before() >= 1L << Integer.SIZE) {
            return true;
        }
        Set<Long> earlierValues = trace.store().writes().stream()
                .takeWhile(other -> !other.equals(write))
                .filter(other -> other.key().equals(write.key()))
                .map(StoreLog.Write::before)
                .collect(toSet());
        if (earlierValues.contains(write.after())) {
            return true;
        }
        return trace.addsAt(write.node()).stream().anyMatch(add -> earlierValues.contains(write.after() - add.value()));
    }

    /** Finds a plain write, not a CAS, that adds a delta to a value that the key no longer had. */
    private static Optional<Cause> lostUpdate(Trace trace, WrongRead read) {
        StoreLog store = trace.store();
        if (store.writes().stream().noneMatch(write -> write.request().type().equals("write"))) {
            return Optional.empty();
        }
        for (ClientCall add : trace.calls()) {
            if (add.operation() != Operation.ADD || add.end() > read.call().end()) {
                continue;
            }
            List<Packet> sent = trace.sentDuring(add);
            List<StoreLog.Write> writes = store.writesOf(sent);
            if (writes.stream().anyMatch(write -> write.growth() >= add.value())) {
                continue; // the key grew by the whole delta
            }
            for (StoreLog.Write write : writes) {
                Optional<Packet> basis = seenBefore(write, sent, store)
                        .filter(answer -> store.amountIn(answer) + add.value() == write.after()).findFirst();
                if (basis.isPresent() && write.request().type().equals("write")) {
                    List<Step> steps = steps(trace, write, basis.get().field("value"), read);
                    steps.add(Steps.of(add.request()));
                    steps.add(Steps.ofBasis(basis.get(), write));
                    return Optional.of(cause(write, steps));
                }
            }
        }
        return Optional.empty();
    }

    /** @param basis the value that the writer had read, or a missing one. Two equal writes differ only from that */
    private static List<Step> steps(Trace trace, StoreLog.Write write, JsonNode basis, WrongRead read) {
        Optional<StoreLog.Write> replaced = trace.store().lastWriteBefore(write.answer());
        Optional<JsonNode> otherValue = replaced.map(StoreLog.Write::value).filter(not(write.value()::equals));
        Step replacing = Steps.of(write, otherValue.orElse(basis), "replaces " + write.before());
        List<Step> steps = new ArrayList<>(List.of(replacing, read.step()));
        replaced.ifPresent(last -> steps.add(Steps.of(last, otherValue.isPresent() ? write.value() : basis, "")));
        return steps;
    }

    private static Cause cause(StoreLog.Write write, List<Step> steps) {
        String finding = write.node() + " overwrote a newer value in " + write.key().store();
        return new Cause(CauseKind.OVERWRITE, finding, steps,
                "Change a key only with a CAS from the value that the new one is based on. Reads may be stale, and "
                + "writes may overtake each other.");
    }
}
