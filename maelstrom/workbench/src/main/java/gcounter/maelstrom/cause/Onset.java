package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;

/**
 * The moment from which a node's reads stayed wrong until its final read: all below the acknowledged sum, or all above
 * the adds that were sent. Reads may lag, so no check rejects a low one. It needs no journal.
 */
final class Onset implements History.Visitor {
    /** When the last right read began. */
    long lastRight;
    ClientCall firstWrong;
    /** False if the reads have always lagged, so that an add may have got lost at any time. */
    boolean isTelling;

    private final Trace trace;
    private final WrongRead last;
    private long bound;

    private Onset(Trace trace, WrongRead last) {
        this.trace = trace;
        this.last = last;
        isTelling = !last.isLow();
    }

    /** Null if only the node's final reads are wrong. */
    static Onset of(Trace trace, WrongRead finalRead) {
        Onset onset = new Onset(trace, finalRead);
        trace.history().replay(onset);
        return onset.firstWrong != null && onset.firstWrong.operation() == Operation.READ ? onset : null;
    }

    String problem() {
        return last.isLow() ? "below the acknowledged sum" : "above the adds that were sent";
    }

    @Override
    public void begun(int row) {
        ClientCall call = trace.call(row);
        if (last.isLow()) {
            judge(call, call.value() >= bound);
        } else if (call.operation() == Operation.ADD && call.outcome() != Outcome.FAIL) {
            bound += call.value();
        }
    }

    @Override
    public void ended(int row) {
        ClientCall call = trace.call(row);
        if (!last.isLow()) {
            judge(call, call.value() <= bound);
        } else if (call.operation() == Operation.ADD && call.outcome() == Outcome.OK) {
            bound += call.value();
        }
    }

    private void judge(ClientCall call, boolean isRight) {
        if (call.operation() == Operation.ADD || call.outcome() != Outcome.OK || !call.node().equals(last.node())) {
            return;
        }
        if (isRight) {
            lastRight = call.begin();
            firstWrong = null;
            isTelling |= bound > 0;
        } else if (firstWrong == null) {
            firstWrong = call;
        }
    }
}
