package gcounter.maelstrom.workload;

import java.util.ArrayList;
import java.util.List;

/**
 * The record of all operations, one row each, in the order of their invocation. It also keeps the order in which they
 * ended. The columns are primitive arrays, about 60 bytes for an operation, and grow in chunks without copying.
 * Conductor's thread while the test runs, then any one thread.
 */
public final class History {
    /** The code of an operation that ended without an error reply. */
    public static final int NO_CODE = Integer.MIN_VALUE;
    /** The code of an operation that timed out. */
    public static final int TIMED_OUT = NO_CODE + 1;
    /** The code of an operation whose reply was malformed. */
    public static final int MALFORMED = NO_CODE + 2;
    /** The code of an operation that was given up because its node was killed. */
    public static final int KILLED = NO_CODE + 3;

    /** The lowest code of a reply, so that a node's codes can't collide with the constants above. */
    private static final int LEAST_CODE = NO_CODE + 4;
    private static final int BITS = 14;
    private static final int ROWS = 1 << BITS;
    private static final Operation[] OPERATIONS = Operation.values();
    private static final Outcome[] OUTCOMES = Outcome.values();

    private final List<Chunk> chunks = new ArrayList<>();
    private final int[] outcomes = new int[OUTCOMES.length];
    private int size;
    private int ended;
    private long acknowledged;

    /**
     * Records the invocation of an operation.
     *
     * @param intended when it should have begun, in nanoseconds since the test's start
     * @param invoked  when it began
     * @param delta    the delta of an add
     * @return the operation's row
     */
    public int begin(Operation operation, int client, int node, long intended, long invoked, long delta) {
        int row = size++;
        if ((row & ROWS - 1) == 0) {
            chunks.add(new Chunk());
        }
        Chunk chunk = chunk(row);
        int i = row & ROWS - 1;
        chunk.operation[i] = (byte) operation.ordinal();
        chunk.client[i] = client;
        chunk.node[i] = node;
        chunk.intended[i] = intended;
        chunk.invoked[i] = invoked;
        chunk.value[i] = delta;
        return row;
    }

    /** Records that an operation is retried at this node. */
    public void repeat(int row, int node) {
        chunk(row).node[row & ROWS - 1] = node;
    }

    /** Records a successful read. */
    public void complete(int row, long time, long value) {
        chunk(row).value[row & ROWS - 1] = value;
        complete(row, time, Outcome.OK, NO_CODE);
    }

    /** Clamps a reply's error code to the range that the history can store. */
    public static int replyCode(long code) {
        return Math.clamp(code, LEAST_CODE, Integer.MAX_VALUE);
    }

    /** The name of a stored code. */
    public static String errorName(int code) {
        return switch (code) {
            case TIMED_OUT -> "timeout";
            case MALFORMED -> "malformed";
            case KILLED -> "killed";
            default -> ErrorCodes.name(code);
        };
    }

    /**
     * Records the end of an operation, and leaves its value unchanged.
     *
     * @param code a {@link #replyCode}, or one of this class's constants
     */
    public void complete(int row, long time, Outcome outcome, int code) {
        Chunk chunk = chunk(row);
        int i = row & ROWS - 1;
        chunk.completed[i] = time;
        chunk.outcome[i] = (byte) outcome.ordinal();
        outcomes[outcome.ordinal()]++;
        acknowledged += outcome == Outcome.OK && operation(row) == Operation.ADD ? chunk.value[i] : 0;
        chunk.code[i] = code;
        Chunk ends = chunk(ended);
        ends.end[ended & ROWS - 1] = row;
        ends.begunBefore[ended & ROWS - 1] = size;
        ended++;
    }

    /** Visits all invocations and completions in the order in which they were recorded. */
    public void replay(Visitor visitor) {
        int begun = 0;
        for (int i = 0; i <= ended; i++) {
            int before = i == ended ? size : chunk(i).begunBefore[i & ROWS - 1];
            for (; begun < before; begun++) {
                visitor.begun(begun);
            }
            if (i < ended) {
                visitor.ended(endedIn(i));
            }
        }
    }

    /** Receives the events of a {@link #replay}. */
    public interface Visitor {
        /** Called when an operation is sent. */
        void begun(int row);

        /** Called when an operation is answered or given up. Not called for operations that stayed open. */
        void ended(int row);
    }

    /** The number of operations that ended with this outcome. */
    public int count(Outcome outcome) {
        return outcomes[outcome.ordinal()];
    }

    /** The sum of all acknowledged adds. */
    public long acknowledged() {
        return acknowledged;
    }

    /** How many operations have ended. */
    public int ended() {
        return ended;
    }

    /** The row of the n-th operation to end. */
    public int endedIn(int place) {
        return chunk(place).end[place & ROWS - 1];
    }

    public int size() {
        return size;
    }

    public Operation operation(int row) {
        return OPERATIONS[chunk(row).operation[row & ROWS - 1]];
    }

    public Outcome outcome(int row) {
        return OUTCOMES[chunk(row).outcome[row & ROWS - 1]];
    }

    public int client(int row) {
        return chunk(row).client[row & ROWS - 1];
    }

    public int node(int row) {
        return chunk(row).node[row & ROWS - 1];
    }

    public long intended(int row) {
        return chunk(row).intended[row & ROWS - 1];
    }

    public long invoked(int row) {
        return chunk(row).invoked[row & ROWS - 1];
    }

    public long completed(int row) {
        return chunk(row).completed[row & ROWS - 1];
    }

    /** The delta of an add, or the value of a successful read. */
    public long value(int row) {
        return chunk(row).value[row & ROWS - 1];
    }

    /** The error code of the reply, or one of this class's constants. */
    public int code(int row) {
        return chunk(row).code[row & ROWS - 1];
    }

    private Chunk chunk(int row) {
        return chunks.get(row >>> BITS);
    }

    private static final class Chunk {
        private final byte[] operation = new byte[ROWS];
        private final byte[] outcome = new byte[ROWS];
        private final int[] client = new int[ROWS];
        private final int[] node = new int[ROWS];
        private final int[] code = new int[ROWS];
        /** The rows in the order in which they ended, and how many rows had begun by then. */
        private final int[] end = new int[ROWS];
        private final int[] begunBefore = new int[ROWS];
        private final long[] intended = new long[ROWS];
        private final long[] invoked = new long[ROWS];
        private final long[] completed = new long[ROWS];
        private final long[] value = new long[ROWS];
    }
}
