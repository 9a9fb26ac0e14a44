package gcounter.maelstrom.report;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.plot.Page;
import gcounter.maelstrom.report.lamport.Excerpt;
import gcounter.maelstrom.report.lamport.SpaceTimeDiagram;
import gcounter.maelstrom.report.lamport.TimedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes the report's section on violations. Each failed check is a line that unfolds to its violations and the
 * operations around them. One thread.
 */
record ViolationSection(Page page, JsonNode results, List<TimedMessage> messages) {
    private static final double MICROS = 1e6;
    private static final int MOST_MESSAGES = 60;
    private static final int MOST_SHOWN = 12;
    private static final List<String> HEAD = List.of("", "#operation", "what", "#value", "client", "node",
            "#began (s)", "#ended (s)", "outcome");

    void write() {
        JsonNode workload = results.path("workload");
        JsonNode errors = workload.path("errors");
        List<Map.Entry<String, JsonNode>> broken = workload.properties().stream()
                .filter(check -> !check.getValue().path("violations").isEmpty()).toList();
        if (errors.isEmpty() && broken.isEmpty()) {
            return;
        }
        page.section("What is wrong");
        if (!errors.isEmpty()) {
            page.folded("Final reads that can't be a sum of the adds: " + figure(errors.size()),
                    () -> finalReads(workload, errors));
        }
        for (Map.Entry<String, JsonNode> check : broken) {
            JsonNode result = check.getValue();
            page.folded(check.getKey() + ": " + number(result, "violation-count") + ". "
                    + text(result.path("violations").path(0), "what"), () -> violations(result));
        }
    }

    private void finalReads(JsonNode workload, JsonNode errors) {
        page.paragraph("Acceptable: " + acceptable(workload, errors.path(0).path("value").asLong()) + ".");
        page.table(List.of("#operation", "node", "client", "#read"), errors.valueStream().limit(MOST_SHOWN)
                .map(read -> List.of(text(read, "operation"), text(read, "node"), text(read, "client"),
                        number(read, "value"))).toList());
        if (errors.size() > MOST_SHOWN) {
            page.paragraph("And " + figure(errors.size() - MOST_SHOWN) + " more.");
        }
    }

    /** The stored ranges that are nearest to a read. There may be millions of others. */
    private static String acceptable(JsonNode workload, long read) {
        JsonNode ranges = workload.path("acceptable");
        List<String> shown = ranges.valueStream().map(pair -> new Range(pair.path(0).asLong(), pair.path(1).asLong()))
                .sorted(Comparator.comparingLong(range -> range.distance(read)))
                .limit(MOST_SHOWN).sorted(Comparator.comparingLong(Range::low)).map(Range::text).toList();
        long all = workload.path("acceptable-count").asLong(ranges.size());
        return (shown.isEmpty() ? "nothing" : String.join(", ", shown))
                + (all > shown.size() ? ", and " + figure(all - shown.size()) + " more" : "");
    }

    /** An inclusive range of acceptable sums. */
    private record Range(long low, long high) {
        long distance(long value) {
            return Math.max(0, Math.max(low - value, value - high));
        }

        String text() {
            return low == high ? figure(low) : figure(low) + " to " + figure(high);
        }
    }

    /** Writes a table for each violation, and a diagram for the first. */
    private void violations(JsonNode result) {
        boolean drawn = false;
        for (JsonNode violation : result.path("violations")) {
            page.paragraph(text(violation, "what"));
            table(violation);
            if (!drawn && violation.has("operation")) {
                diagram(violation);
                drawn = true;
            }
        }
    }

    /** Lists the operations around a violation, and marks the two that contradict each other. */
    private void table(JsonNode violation) {
        List<List<String>> rows = new ArrayList<>();
        JsonNode against = violation.path("against");
        if (!against.isEmpty()) {
            rows.add(row(against, "contradicted"));
        }
        for (JsonNode operation : violation.path("around")) {
            if (!operation.path("operation").equals(against.path("operation"))) {
                rows.add(row(operation,
                        operation.path("operation").equals(violation.path("operation")) ? "this one" : ""));
            }
        }
        if (!rows.isEmpty()) {
            page.table(HEAD, rows);
        }
    }

    /** Draws the same messages as {@code lamport --operation}. */
    private void diagram(JsonNode violation) {
        long number = violation.path("operation").asLong();
        JsonNode operation = violation.path("around").valueStream()
                .filter(near -> near.path("operation").asLong() == number).findFirst().orElseThrow();
        Excerpt excerpt = Excerpt.ofOperation(messages, results, number, operation, MOST_MESSAGES);
        if (!excerpt.messages().isEmpty()) {
            page.figure(SpaceTimeDiagram.of(excerpt), "The messages of these operations, and all messages that their "
                    + "nodes exchanged with nodes and services meanwhile."
                    + (excerpt.left() == 0 ? "" : " It leaves out " + Text.count(excerpt.left(), "message") + "."));
        }
    }

    private static List<String> row(JsonNode operation, String mark) {
        return List.of(mark, text(operation, "operation"), text(operation, "f"), number(operation, "value"),
                text(operation, "client"), text(operation, "node"), seconds(operation, "invoked"),
                seconds(operation, "completed"), text(operation, "type"));
    }

    private static String text(JsonNode map, String key) {
        return map.path(key).asText();
    }

    private static String number(JsonNode map, String key) {
        return map.path(key).isNumber() ? figure(map.path(key).asLong()) : text(map, key);
    }

    private static String figure(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    private static String seconds(JsonNode map, String key) {
        return map.path(key).isNumber() ? String.format(Locale.ROOT, "%.6f", map.path(key).asLong() / MICROS) : "";
    }
}
