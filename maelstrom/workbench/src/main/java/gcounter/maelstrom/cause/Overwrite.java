package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.Call;
import gcounter.maelstrom.cause.trace.Delivery;
import gcounter.maelstrom.cause.trace.Packet;
import gcounter.maelstrom.cause.trace.StoreLog;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.workload.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Evidence that a write destroyed a part of the counter in the store. */
final class Overwrite {
    private Overwrite() {
    }

    static Optional<Cause> find(Trace trace, WrongRead read) {
        StoreLog store = trace.store();
        long stored = 0;
        StoreLog.Write firstLowering = null;
        for (StoreLog.Write write : store.writes()) {
            if (write.answer().sent() <= read.call().end()) {
                stored += write.growth();
                if (write.growth() < 0 && firstLowering == null) {
                    firstLowering = write;
                }
            }
        }
        if (stored >= read.call().value() + read.minError()) {
            return Optional.empty(); // the store had all that the read lacks
        }
        if (firstLowering == null) {
            return lostUpdate(trace, read);
        }
        return Optional.of(lowered(trace, firstLowering, read));
    }

    private static Cause lowered(Trace trace, StoreLog.Write write, WrongRead read) {
        List<Step> steps = steps(trace, write, read);
        return Restart.ofWrite(trace, write, steps).orElseGet(() -> cause(write, steps));
    }

    /** Finds a write that adds a delta to a value that the key no longer had. */
    private static Optional<Cause> lostUpdate(Trace trace, WrongRead read) {
        StoreLog store = trace.store();
        for (Call add : trace.calls()) {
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
                    steps.add(Step.of(add.request()));
                    steps.add(Step.of(basis.get()));
                    return Optional.of(cause(write, steps));
                }
            }
        }
        return Optional.empty();
    }

    private static List<Step> steps(Trace trace, StoreLog.Write write, WrongRead read) {
        List<Step> steps = new ArrayList<>(List.of(applied(write, "replaces " + write.before()), read.step()));
        trace.store().lastWriteBefore(write.answer()).ifPresent(last -> steps.add(applied(last, "")));
        return steps;
    }

    private static Step applied(StoreLog.Write write, String note) {
        return Step.of(new Delivery(write.answer().sent(), write.request()), note);
    }

    private static Cause cause(StoreLog.Write write, List<Step> steps) {
        return new Cause("overwrite", write.node() + " overwrote a newer value in " + write.key().store(), steps,
                "Change a key only with a CAS from the value that the new one is based on. Reads may be stale, and "
                + "writes may overtake each other.");
    }
}
