package gcounter.maelstrom.cause;

import static java.util.stream.Collectors.toSet;

import com.google.common.collect.Lists;
import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.results.CauseResult.Step;
import gcounter.maelstrom.workload.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Evidence that a write destroyed a part of the counter in the store. */
final class Overwrite {
    private Overwrite() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        List<StoreLog.Write> writes = trace.store().writes().stream()
                .takeWhile(write -> write.answer().sent() <= read.call().end()).toList();
        if (trace.store().amountAt(read.call().end()) >= read.call().value() + read.minError()) {
            return Optional.empty(); // the store had all that the read lacks
        }
        if (read.hasFallen()) { // only a write that undid what the earlier read saw makes a read fall
            long seen = read.contradicted().value();
            return Lists.reverse(writes).stream().filter(write -> write.growth() < 0)
                    .filter(write -> trace.store().amountAt(write.answer().sent() - 1) >= seen)
                    .findFirst().flatMap(write -> lowered(trace, write, read));
        }
        return lastingLowering(writes).flatMap(write -> lowered(trace, write, read)).or(() -> lostUpdate(trace, read));
    }

    /** The first write that lowered a key. A node's late write does not count if the node's next one repairs it. */
    private static Optional<StoreLog.Write> lastingLowering(List<StoreLog.Write> writes) {
        Map<StoreLog.Key, StoreLog.Write> newest = new HashMap<>();
        Map<StoreLog.Key, StoreLog.Write> unrepaired = new LinkedHashMap<>();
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

    private static Optional<Cause> lowered(Trace trace, StoreLog.Write write, WrongRead read) {
        List<Step> steps = steps(trace, write, read);
        return Restart.ofWrite(trace, write, steps)
                .or(() -> isNoOverflow(trace, write) ? Optional.of(cause(write, steps)) : Optional.empty());
    }

    /** Whether the key had more than 32 bits, or the new value is an earlier one plus at most one delta. */
    private static boolean isNoOverflow(Trace trace, StoreLog.Write write) {
        Set<Long> earlier = trace.store().writes().stream().takeWhile(other -> !other.equals(write))
                .filter(other -> other.key().equals(write.key())).map(StoreLog.Write::before).collect(toSet());
        return write.before() >= 1L << Integer.SIZE || earlier.contains(write.after())
                || trace.addsAt(write.node()).stream().anyMatch(add -> earlier.contains(write.after() - add.value()));
    }

    /** Finds a write that adds a delta to a value that the key no longer had. */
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
                continue;
            }
            for (StoreLog.Write write : writes) {
                Optional<Packet> basis = sent.stream().flatMap(request -> request.replies().stream())
                        .filter(answer -> answer.id() < write.request().id() && store.revealsAmount(answer))
                        .filter(answer -> store.amountIn(answer) + add.value() == write.after()).findFirst();
                if (basis.isPresent() && write.request().type().equals("write")) {
                    List<Step> steps = steps(trace, write, read);
                    steps.add(Steps.of(add.request()));
                    steps.add(Steps.of(basis.get()));
                    return Optional.of(cause(write, steps));
                }
            }
        }
        return Optional.empty();
    }

    private static List<Step> steps(Trace trace, StoreLog.Write write, WrongRead read) {
        List<Step> steps = new ArrayList<>(List.of(Steps.of(write, "replaces " + write.before()), read.step()));
        trace.store().lastWriteBefore(write.answer()).ifPresent(last -> steps.add(Steps.of(last, "")));
        return steps;
    }

    private static Cause cause(StoreLog.Write write, List<Step> steps) {
        String finding = write.node() + " overwrote a newer value in " + write.key().store();
        return new Cause(CauseKind.OVERWRITE, finding, steps,
                "Change a key only with a CAS from the value that the new one is based on. Reads may be stale, and "
                + "writes may overtake each other.");
    }
}
