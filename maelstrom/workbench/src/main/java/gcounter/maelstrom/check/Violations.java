package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    private final List<Map<String, Object>> shown = new ArrayList<>();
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
     * @param row      the operation that broke the rule, or {@link #NO_ROW}
     * @param against  the operation that it contradicts, or {@link #NO_ROW}
     */
    void add(Supplier<String> sentence, int row, int against) {
        add(sentence, row, against, Map.of());
    }

    /** @param details more entries for the violation in the results */
    void add(Supplier<String> sentence, int row, int against, Map<String, Object> details) {
        count++;
        if (shown.size() == MOST_SHOWN) {
            return;
        }
        Map<String, Object> violation = new LinkedHashMap<>();
        violation.put("what", sentence.get());
        violation.putAll(details);
        if (against != NO_ROW) {
            violation.put("against", operation(against));
        }
        if (row != NO_ROW) {
            violation.put("operation", row);
            violation.put("around", around(row));
        }
        shown.add(violation);
    }

    private Map<String, Object> operation(int row) {
        Map<String, Object> operation = new LinkedHashMap<>();
        Outcome outcome = history.outcome(row);
        operation.put("operation", row);
        operation.put("f", history.operation(row).label());
        operation.put("client", "c" + history.client(row));
        operation.put("node", nodes.get(history.node(row)));
        operation.put("invoked", history.invoked(row) / NANOS_PER_MICRO);
        if (outcome != Outcome.OPEN) {
            operation.put("completed", history.completed(row) / NANOS_PER_MICRO);
        }
        operation.put("type", (outcome == Outcome.OPEN ? Outcome.INFO : outcome).label());
        if (history.operation(row) == Operation.ADD || outcome == Outcome.OK) {
            operation.put("value", history.value(row));
        }
        return operation;
    }

    /** This operation and its nearest neighbours at the same node. */
    private List<Map<String, Object>> around(int row) {
        return Stream.of(near(row, -1), IntStream.of(row), near(row, 1)).flatMapToInt(rows -> rows).sorted()
                .mapToObj(this::operation).toList();
    }

    /** @param step 1 for those that began afterwards, -1 for those before */
    private IntStream near(int row, int step) {
        return IntStream.iterate(row + step, i -> i >= 0 && i < history.size() && Math.abs(i - row) <= FARTHEST,
                i -> i + step).filter(i -> history.node(i) == history.node(row)).limit(AROUND);
    }

    /** @param details more entries for the results */
    CheckResult result(Map<String, Object> details) {
        Map<String, Object> all = new LinkedHashMap<>(details);
        all.put("violation-count", count);
        all.put("violations", shown);
        String more = count > 1 ? " (And " + (count - 1) + " more of this kind.)" : "";
        return new CheckResult(Verdict.of(count == 0), count == 0 ? null : shown.get(0).get("what") + more, all);
    }
}
