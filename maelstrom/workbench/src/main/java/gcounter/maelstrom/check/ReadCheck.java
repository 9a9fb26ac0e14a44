package gcounter.maelstrom.check;

import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Checks each read against a bound that other operations raise. It replays the history, and needs memory only for each
 * client.
 */
final class ReadCheck implements History.Visitor {
    /** The bounds of a read. Each has the clause that explains a violation. */
    enum Rule {
        /** At least the highest read that its node answered before it began. */
        MONOTONIC("a read there had answered %2$d before it began."),
        /** At least the sum that its node acknowledged before it began. */
        OWN_ADDS("%1$s had acknowledged a sum of %2$d before it began."),
        /** At most the sum of the adds that began before it ended, except those that definitely failed. */
        ALL_ASKED("the adds sent until then come to only %2$d%3$s."),
        /** At least the sum that all nodes acknowledged before it began. */
        ALL_ADDS("a sum of %2$d had been acknowledged before it began.");

        private final String why;

        Rule(String why) {
            this.why = why;
        }
    }

    private final Rule rule;
    private final History history;
    private final List<String> nodes;
    private final RewindExcuse excuse;
    private final Violations violations;
    /** The current bound at each node, and the operation that raised it last. */
    private final long[] bound;
    private final int[] raisedBy;
    /** The same for each client, at the start of its read. */
    private long[] boundThen = new long[64];
    private int[] raisedByThen = new int[64];
    private long checked;
    private long excused;
    private int failedAdds;

    ReadCheck(Rule rule, History history, List<String> nodes, RewindExcuse excuse) {
        this.rule = rule;
        this.history = history;
        this.nodes = nodes;
        this.excuse = excuse;
        violations = new Violations(history, nodes);
        bound = new long[nodes.size()];
        raisedBy = new int[nodes.size()];
        Arrays.fill(raisedBy, Violations.NO_ROW);
    }

    ViolationsResult check() {
        history.replay(this);
        return violations.result(checked, rule == Rule.ALL_ASKED ? null : excused);
    }

    /** The index of the bound that applies to an operation. */
    private int place(int row) {
        return rule == Rule.ALL_ADDS || rule == Rule.ALL_ASKED ? 0 : history.node(row);
    }

    @Override
    public void begun(int row) {
        int client = history.client(row);
        if (history.operation(row) != Operation.ADD) {
            if (client >= boundThen.length) {
                boundThen = Arrays.copyOf(boundThen, client * 2);
                raisedByThen = Arrays.copyOf(raisedByThen, client * 2);
            }
            boundThen[client] = bound[place(row)];
            raisedByThen[client] = raisedBy[place(row)];
        } else if (history.outcome(row) == Outcome.FAIL) {
            failedAdds++;
        } else if (rule == Rule.ALL_ASKED) {
            raise(row, bound[0] + history.value(row));
        }
    }

    @Override
    public void ended(int row) {
        if (history.outcome(row) != Outcome.OK) {
            return;
        }
        if (history.operation(row) != Operation.ADD) {
            checked++;
            answered(row, history.client(row), history.value(row));
        } else if (rule == Rule.OWN_ADDS || rule == Rule.ALL_ADDS) {
            raise(row, bound[place(row)] + history.value(row));
        }
    }

    private void answered(int row, int client, long value) {
        if (rule == Rule.ALL_ASKED && value > bound[0]) {
            violation(row, bound[0], raisedBy[0]);
        } else if (rule != Rule.ALL_ASKED && value < boundThen[client]) {
            tooLow(row, boundThen[client], raisedByThen[client]);
        }
        if (rule == Rule.MONOTONIC && value > bound[place(row)]) {
            raise(row, value);
        }
    }

    private void tooLow(int row, long broken, int against) {
        String node = nodes.get(history.node(row));
        long value = history.value(row);
        if (value >= 0 && excuse.covers(node, history.invoked(against), history.completed(row), broken - value)) {
            excused++;
        } else {
            violation(row, broken, against);
        }
    }

    private void raise(int row, long to) {
        bound[place(row)] = to;
        raisedBy[place(row)] = row;
    }

    private void violation(int row, long broken, int against) {
        String node = nodes.get(history.node(row));
        String why = history.value(row) < 0 ? "a counter that only grows is never below 0."
                : String.format(Locale.ROOT, rule.why, node, broken, WrongSums.without(failedAdds));
        violations.add(() -> "Read " + row + " at " + node + " answered " + history.value(row) + ", though " + why,
                node, "c" + history.client(row), history.completed(row), row, against, broken);
    }
}
