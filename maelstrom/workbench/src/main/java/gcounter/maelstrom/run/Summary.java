package gcounter.maelstrom.run;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.report.Figure;
import gcounter.maelstrom.report.HistoryFile;
import gcounter.maelstrom.report.StoredResults;
import gcounter.maelstrom.report.TestDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the summary that a test prints at its end: the verdict, its cause, the main figures, errors and files. Lines
 * have at most 80 columns, except for evidence, commands and long file names.
 */
final class Summary {
    private static final int WIDTH = 80;
    private static final int LABEL = 12;
    private static final int MOST_ERRORS = 3;
    private static final int LINES_OF_ERROR = 4;
    private static final int LINES_OF_VIOLATION = 5;

    private final TestResults results;
    private final StoredResults stored;
    private final List<String> lines = new ArrayList<>();

    Summary(TestResults results, boolean report, TestDirectory store) {
        this.results = results;
        this.stored = StoredResults.of(results.map());
        List<String> headline = Text.wrap(results.valid().sentence(results.reason()), WIDTH);
        // The launcher finds out whether stdout is a terminal.
        lines.addAll(Boolean.getBoolean("maelstrom.colour") ? coloured(headline, results.valid()) : headline);
        lines.add("");
        cause();
        figures();
        errors();
        results.remarks().forEach(remark -> lines.addAll(Text.wrap(remark, WIDTH)));
        violation();
        drawing();
        files(report, store);
        if (results.valid() != Verdict.UNKNOWN) {
            lines.add(results.valid().inMaelstrom());
        }
    }

    List<String> lines() {
        return lines;
    }

    private static List<String> coloured(List<String> headline, Verdict valid) {
        String greenRedOrYellow = switch (valid) {
            case VALID -> "32";
            case INVALID -> "31";
            case UNKNOWN -> "33";
        };
        return headline.stream().map(line -> "\u001b[1;" + greenRedOrYellow + "m" + line + "\u001b[0m").toList();
    }

    private void cause() {
        JsonNode cause = stored.json().path("cause");
        if (cause.isObject()) {
            cause.path("lines").forEach(line -> lines.add(line.asText()));
            lines.add("");
        }
    }

    private void figures() {
        line("operations", number("/stats/count") + ": " + number("/stats/ok-count") + " ok, "
                + number("/stats/fail-count") + " failed, " + number("/stats/info-count") + " in doubt");
        if (has(Figure.THROUGHPUT)) {
            line("rate", text(Figure.THROUGHPUT) + " of " + text(Figure.ASKED_RATE) + " asked for");
        }
        for (String operation : List.of("add", "read")) {
            if (stored.latency(operation, "count") > 0) {
                line(operation + "s", Stream.of("p50", "p99", "p99.9", "max")
                        .map(name -> name + " " + Numbers.format(stored.latency(operation, name)))
                        .collect(Collectors.joining(", ")) + " ms");
            }
        }
        line("messages", text(Figure.MESSAGES) + " between servers for each operation");
        line("faults", stored.faults().isEmpty() ? "none" : stored.faults());
        if (has(Figure.NODE_CPU)) {
            line("node CPU", text(Figure.NODE_CPU) + " for each operation, " + number("/node-cpu/seconds")
                    + " s in all, start included");
        }
    }

    private void errors() {
        List<FrequentError> errors = results.errors();
        for (int i = 0; i < Math.min(MOST_ERRORS, errors.size()); i++) {
            List<String> wrapped = Text.wrap(errors.get(i).sentence(), WIDTH - LABEL, LINES_OF_ERROR);
            for (int row = 0; row < wrapped.size(); row++) {
                line(i == 0 && row == 0 ? "errors" : "", wrapped.get(row));
            }
        }
    }

    /** Adds the first violation, unless the verdict has named it. */
    private void violation() {
        for (JsonNode check : stored.json().path("workload")) {
            JsonNode first = check.path("violations").path(0);
            if (first.isObject()) {
                String what = first.path("what").asText();
                if (!results.reason().contains(what)) {
                    lines.addAll(Text.wrap("First violation: " + what, WIDTH, LINES_OF_VIOLATION));
                }
                return;
            }
        }
    }

    /** Adds the command that draws the cause, or else the first violation. */
    private void drawing() {
        JsonNode cause = stored.json().path("cause");
        JsonNode operation = stored.json().path("workload").findPath("operation");
        if (cause.path("steps").findPath("message").isNumber()) {
            line("to draw it", "maelstrom/maelstrom lamport store/latest --cause");
        } else if (cause.isMissingNode() && operation.isNumber() && results.hasMessages()) {
            line("to draw it", "maelstrom/maelstrom lamport store/latest --operation " + operation);
        }
    }

    private void files(boolean report, TestDirectory store) {
        Path file = store.directory().resolve("results.json");
        boolean isStored = Files.exists(file);
        line("results", isStored ? file.toString() : "not stored");
        if (report && isStored) {
            line("report", store.directory().resolve("report.html").toString());
        }
        if (Files.isDirectory(store.profiles())) {
            line("profiles", store.profiles().toString());
        }
        if (isStored && !Files.exists(store.history())) {
            line("history", "not written: it would have more than " + HistoryFile.LONGEST + " lines");
        }
    }

    private void line(String label, String text) {
        lines.add(label + " ".repeat(LABEL - label.length()) + text);
    }

    private boolean has(Figure figure) {
        return !Double.isNaN(figure.of(stored));
    }

    private String text(Figure figure) {
        return figure.text(figure.of(stored));
    }

    private String number(String pointer) {
        return Numbers.format(stored.figure(pointer));
    }
}
