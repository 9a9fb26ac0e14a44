package gcounter.maelstrom.report;

import gcounter.lab.document.Page;
import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.check.ViolationsResult;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.report.lamport.Excerpt;
import gcounter.maelstrom.report.lamport.SpaceTimeDiagram;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.TimedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Writes the report's section on violations. Each failed check is a line that unfolds to its violations and the
 * operations around them. One thread.
 */
record ViolationSection(Page page, TestResults results, List<TimedMessage> messages) {
    private static final int MOST_MESSAGES = 60;
    private static final int MOST_SHOWN = 12;
    private static final List<String> HEAD = List.of("", "#operation", "what", "#value", "client", "node",
            "#began (s)", "#ended (s)", "outcome");

    void write() {
        WorkloadResult workload = results.workload();
        if (workload.errors().isEmpty() && workload.violations().findAny().isEmpty()) {
            return;
        }
        page.section("What is wrong");
        if (!workload.errors().isEmpty()) {
            page.folded("Final reads that can't be a sum of the adds: " + Text.figure(workload.errors().size()),
                    () -> finalReads(workload));
        }
        workload.checks().forEach((name, check) -> {
            if (!check.violations().isEmpty()) {
                String first = check.violations().getFirst().what();
                page.folded(name + ": " + Text.figure(check.violationCount()) + ". " + first,
                        () -> violations(check));
            }
        });
    }

    private void finalReads(WorkloadResult workload) {
        List<WorkloadResult.WrongFinalRead> errors = workload.errors();
        page.paragraph("Acceptable: " + acceptable(workload, errors.getFirst().value()) + ".");
        page.table(List.of("#operation", "node", "client", "#read"), errors.stream().limit(MOST_SHOWN)
                .map(read -> List.of(Integer.toString(read.operation()), read.node(), read.client(),
                        Text.figure(read.value()))).toList());
        if (errors.size() > MOST_SHOWN) {
            page.paragraph("And " + Text.figure(errors.size() - MOST_SHOWN) + " more.");
        }
    }

    /** The stored ranges that are nearest to a read. There may be millions of others. */
    private static String acceptable(WorkloadResult workload, long read) {
        List<String> shown = workload.acceptable().stream()
                .sorted(Comparator.comparingLong(sums -> distance(sums, read))).limit(MOST_SHOWN)
                .sorted(Comparator.comparingLong(WorkloadResult.Sums::low)).map(ViolationSection::text).toList();
        long all = workload.acceptableCount();
        return (shown.isEmpty() ? "nothing" : String.join(", ", shown))
                + (all > shown.size() ? ", and " + Text.figure(all - shown.size()) + " more" : "");
    }

    private static long distance(WorkloadResult.Sums sums, long value) {
        return Math.max(0, Math.max(sums.low() - value, value - sums.high()));
    }

    private static String text(WorkloadResult.Sums sums) {
        return Text.figure(sums.low()) + (sums.low() == sums.high() ? "" : " to " + Text.figure(sums.high()));
    }

    /** Writes a table for each violation, and a diagram for the first. */
    private void violations(ViolationsResult check) {
        boolean drawn = false;
        for (Violation violation : check.violations()) {
            page.paragraph(violation.what());
            if (violation.operation() != null) {
                table(violation);
                if (!drawn) {
                    diagram(violation);
                    drawn = true;
                }
            }
        }
    }

    /** Lists the operations around a violation, and marks the two that contradict each other. */
    private void table(Violation violation) {
        List<List<String>> rows = new ArrayList<>();
        if (violation.against() != null) {
            rows.add(row(violation.against(), "contradicted"));
        }
        for (Violation.Row near : violation.around()) {
            if (!near.equals(violation.against())) {
                rows.add(row(near, violation.isAbout(near.operation()) ? "this one" : ""));
            }
        }
        page.table(HEAD, rows);
    }

    /** Draws the same messages as {@code lamport --operation}. */
    private void diagram(Violation violation) {
        Violation.Row operation = violation.around().stream().filter(near -> violation.isAbout(near.operation()))
                .findFirst().orElseThrow();
        Excerpt excerpt = Excerpt.ofOperation(messages, results, operation.operation(), operation, MOST_MESSAGES);
        if (!excerpt.messages().isEmpty()) {
            page.figure(SpaceTimeDiagram.of(excerpt), "The messages of these operations, and all messages that their "
                    + "nodes exchanged with nodes and services meanwhile."
                    + (excerpt.left() == 0 ? "" : " It leaves out " + Text.count(excerpt.left(), "message") + "."));
        }
    }

    private static List<String> row(Violation.Row row, String mark) {
        String value = row.value() == null ? "" : Text.figure(row.value());
        String completed = row.completed() == null ? "" : Excerpt.seconds(row.completed());
        return List.of(mark, Integer.toString(row.operation()), row.f(), value, row.client(), row.node(),
                Excerpt.seconds(row.invoked()), completed, row.type());
    }
}
