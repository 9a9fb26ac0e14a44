package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.ClientCall;
import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.Optional;

/**
 * Finds the read from which on a node never again answered the sum of all acknowledged adds. Reads may lag, so no
 * check rejects it. But at a node that otherwise keeps up, it shows when an add got lost.
 */
final class LaggingReads implements History.Visitor {
    private final History history;
    private final int node;
    private long acknowledged;
    /** Beyond all rows if the node never kept up. */
    private int lastComplete = Integer.MAX_VALUE;

    private LaggingReads(History history, int node) {
        this.history = history;
        this.node = node;
    }

    /** Empty unless the operation is a successful final read, and its node fell behind before the final reads. */
    static Optional<ClientCall> firstBefore(Trace trace, ClientCall last) {
        if (last.operation() != Operation.FINAL_READ || last.outcome() != Outcome.OK) {
            return Optional.empty();
        }
        LaggingReads reads = new LaggingReads(trace.history(), trace.history().node(last.row()));
        trace.history().replay(reads);
        return trace.allCalls().skip(reads.lastComplete + 1L)
                .filter(call -> call.operation() == Operation.READ && reads.isAnsweredRead(call.row())).findFirst();
    }

    private boolean isAnsweredRead(int row) {
        return history.node(row) == node && history.operation(row) != Operation.ADD
                && history.outcome(row) == Outcome.OK;
    }

    @Override
    public void begun(int row) {
        if (isAnsweredRead(row) && acknowledged > 0 && history.value(row) >= acknowledged) {
            lastComplete = row;
        }
    }

    @Override
    public void ended(int row) {
        if (history.operation(row) == Operation.ADD && history.outcome(row) == Outcome.OK) {
            acknowledged += history.value(row);
        }
    }
}
