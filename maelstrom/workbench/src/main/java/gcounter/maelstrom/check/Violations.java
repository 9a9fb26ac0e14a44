package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts the violations of one check, and describes the first few. As in {@code history.jsonl}, operations are numbered
 * from 0 and times are in microseconds.
 */
final class Violations {
    /** Stands for a missing operation. */
    static final int NO_ROW = -1;

    private static final int MOST_SHOWN = 5;
    private static final int NANOS_PER_MICRO = 1000;
    private static final int AROUND = 3;
    private static final int FARTHEST = 10_000;

    private final History history;
    private final List<String> nodes;
    private final List<Violation> shown = new ArrayList<>();
    private long count;

    Violations(History history, List<String> nodes) {
        this.history = history;
        this.nodes = nodes;
    }

    /** Counts violations without describing them. */
    void addUndescribed(long more) {
        count += more;
    }

    /**
     * Counts a violation.
     *
     * @param sentence describes it; called only for the first few
     * @param node     the node that replied
     * @param client   the receiver of that reply
     * @param time     when it happened, in nanoseconds since the test began
     * @param row      the operation that broke the rule, or {@link #NO_ROW}
     * @param against  the operation that it contradicts, or {@link #NO_ROW}
     * @param bound    the bound that a read broke, or null
     */
    void add(Supplier<String> sentence, String node, String client, long time, int row, int against, Long bound) {
        count++;
        if (shown.size() == MOST_SHOWN) {
            return;
        }
        Violation.Row contradicted = against == NO_ROW ? null : operation(against);
        long micros = time / NANOS_PER_MICRO;
        Integer operation = row == NO_ROW ? null : row;
        List<Violation.Row> around = row == NO_ROW ? null : around(row);
        shown.add(new Violation(sentence.get(), micros, bound, contradicted, operation, around, node, client));
    }

    private Violation.Row operation(int row) {
        Outcome outcome = history.outcome(row);
        Long completed = outcome == Outcome.OPEN ? null : history.completed(row) / NANOS_PER_MICRO;
        String type = (outcome == Outcome.OPEN ? Outcome.INFO : outcome).label();
        boolean hasValue = history.operation(row) == Operation.ADD || outcome == Outcome.OK;
        return new Violation.Row(row, history.operation(row).label(), "c" + history.client(row),
                nodes.get(history.node(row)), history.invoked(row) / NANOS_PER_MICRO, completed, type,
                hasValue ? history.value(row) : null);
    }

    /** This operation and its nearest neighbours at the same node. */
    private List<Violation.Row> around(int row) {
        return Stream.of(near(row, -1), IntStream.of(row), near(row, 1)).flatMapToInt(rows -> rows).sorted()
                .mapToObj(this::operation).toList();
    }

    /** @param step 1 for those that began afterwards, -1 for those before */
    private IntStream near(int row, int step) {
        return IntStream.iterate(row + step, i -> i >= 0 && i < history.size() && Math.abs(i - row) <= FARTHEST,
                i -> i + step).filter(i -> history.node(i) == history.node(row)).limit(AROUND);
    }

    /** Takes the figures that only some checks have: see {@link ViolationsResult}. */
    ViolationsResult result(Long reads, Long excusedCount) {
        String more = count > 1 ? " (And " + (count - 1) + " more of this kind.)" : "";
        String reason = count == 0 ? null : shown.getFirst().what() + more;
        return new ViolationsResult(Verdict.of(count == 0), reason, reads, excusedCount, count, List.copyOf(shown));
    }
}
