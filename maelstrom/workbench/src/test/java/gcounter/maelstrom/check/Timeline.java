package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;

/** Builds histories for checks: beginnings and ends, a millisecond apart, of operations that may overlap. */
final class Timeline {
    private static final long MILLI = 1_000_000;

    final History history = new History();
    private long time;

    int add(int client, int node, long delta) {
        return begin(Operation.ADD, client, node, delta);
    }

    int read(int client, int node) {
        return begin(Operation.READ, client, node, 0);
    }

    private int begin(Operation operation, int client, int node, long delta) {
        time += MILLI;
        return history.begin(operation, client, node, time, time, delta);
    }

    /** An add is acknowledged. */
    Timeline ok(int row) {
        return end(row, Outcome.OK);
    }

    /** A read answers. */
    Timeline ok(int row, long value) {
        time += MILLI;
        history.complete(row, time, value);
        return this;
    }

    Timeline end(int row, Outcome outcome) {
        time += MILLI;
        history.complete(row, time, outcome, outcome == Outcome.OK ? History.NO_CODE : 11);
        return this;
    }

    /** An add from its beginning to its acknowledgement. */
    Timeline added(int node, long delta) {
        return ok(add(100 + node, node, delta));
    }

    /** A read from its beginning to its answer. */
    Timeline answered(int node, long value) {
        return ok(read(100 + node, node), value);
    }

    /** An add of client 1 at the first node, which ends before anything else begins. */
    Timeline add(long delta, Outcome outcome) {
        return whole(begin(Operation.ADD, 1, 0, delta), outcome, delta);
    }

    Timeline read(Outcome outcome) {
        return whole(begin(Operation.READ, 1, 0, 0), outcome, 0);
    }

    Timeline finalRead(long value) {
        return whole(begin(Operation.FINAL_READ, 1, 0, 0), Outcome.OK, value);
    }

    Timeline finalRead(Outcome outcome) {
        return whole(begin(Operation.FINAL_READ, 1, 0, 0), outcome, 0);
    }

    private Timeline whole(int row, Outcome outcome, long value) {
        return switch (outcome) {
            case OK -> ok(row, value);
            case OPEN -> this;
            default -> end(row, outcome);
        };
    }
}
