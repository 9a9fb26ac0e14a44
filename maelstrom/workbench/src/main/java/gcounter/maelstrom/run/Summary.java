package gcounter.maelstrom.run;

import gcounter.lab.document.text.Numbers;
import gcounter.lab.program.CpuClock;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.Violation;
import gcounter.maelstrom.console.Text;
import gcounter.maelstrom.report.ResultFigure;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.ErrorCount;
import gcounter.maelstrom.results.LatencyResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.HistoryFile;
import gcounter.maelstrom.store.TestDirectory;
import gcounter.services.shell.Launcher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
    private final Evaluation evaluation;
    private final List<String> lines = new ArrayList<>();

    Summary(Evaluation evaluation, TestResults results, boolean report, TestDirectory store) {
        this.results = results;
        this.evaluation = evaluation;
        List<String> headline = Text.wrap(results.valid().sentence(evaluation.reason()), WIDTH);
        // The launcher finds out whether stdout is a terminal.
        paragraph(Boolean.getBoolean("maelstrom.colour") ? coloured(headline, results.valid()) : headline);
        evaluation.beyondMaelstrom().ifPresent(text -> paragraph(Text.wrap(text, WIDTH)));
        cause();
        figures();
        errors();
        evaluation.remarks().forEach(remark -> lines.addAll(Text.wrap(remark, WIDTH)));
        excusedReads();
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
        if (results.cause() != null) {
            paragraph(results.cause().lines());
        }
    }

    private void paragraph(List<String> text) {
        lines.addAll(text);
        lines.add("");
    }

    private void figures() {
        StatsResult stats = results.stats();
        line("operations", Numbers.format(stats.count()) + ": " + Numbers.format(stats.okCount()) + " ok, "
                + Numbers.format(stats.failCount()) + " failed, " + Numbers.format(stats.infoCount()) + " in doubt");
        if (has(ResultFigure.THROUGHPUT)) {
            line("rate", text(ResultFigure.THROUGHPUT) + " of " + text(ResultFigure.ASKED_RATE) + " asked for");
        }
        latency("adds", results.latency().add());
        latency("reads", results.latency().read());
        line("messages", text(ResultFigure.MESSAGES) + " between servers for each operation");
        line("faults", results.faults().isEmpty() ? "none" : results.faultCounts());
        if (has(ResultFigure.NODE_CPU)) {
            line("node CPU", text(ResultFigure.NODE_CPU) + " for each operation, "
                    + Numbers.format(results.nodeCpu().seconds()) + " s in all, start included");
        } else if (!CpuClock.readsOtherProcesses()) {
            line("node CPU", "not measured on this system");
        }
    }

    private void latency(String label, LatencyResult.Percentiles latency) {
        if (latency.count() > 0) {
            line(label, "p50 " + Numbers.format(latency.p50()) + ", p99 " + Numbers.format(latency.p99()) + ", p99.9 "
                    + Numbers.format(latency.p999()) + ", max " + Numbers.format(latency.max()) + " ms");
        }
    }

    private void errors() {
        List<ErrorCount> errors = evaluation.errors();
        for (int i = 0; i < Math.min(MOST_ERRORS, errors.size()); i++) {
            List<String> wrapped = Text.wrap(FrequentErrors.sentence(errors.get(i)), WIDTH - LABEL, LINES_OF_ERROR);
            for (int row = 0; row < wrapped.size(); row++) {
                line(i == 0 && row == 0 ? "errors" : "", wrapped.get(row));
            }
        }
        if (errors.size() > MOST_ERRORS) {
            line("", FrequentErrors.others(errors.subList(MOST_ERRORS, errors.size())));
        }
    }

    private void excusedReads() {
        long excused = results.workload().excusedReads();
        if (excused > 0) {
            lines.addAll(Text.wrap("Excused: " + Text.count(excused, "low read") + ", because seq-kv gave the node an "
                    + "older value than before. That is a quirk of Maelstrom's seq-kv for a node that is more than "
                    + "32 states behind. Sequential consistency forbids it, and Maelstrom does not check these reads.",
                    WIDTH));
        }
    }

    /** Adds the first violation, unless the verdict has named it. */
    private void violation() {
        results.workload().firstViolation().map(Violation::what)
                .filter(what -> !evaluation.reason().contains(what))
                .ifPresent(what -> lines.addAll(Text.wrap("First violation: " + what, WIDTH, LINES_OF_VIOLATION)));
    }

    /** Adds the command that draws the cause, or else the facts. */
    private void drawing() {
        CauseResult cause = results.cause();
        if (cause != null && cause.hasMessages()) {
            line("to draw it", Launcher.WORKBENCH.command("lamport", "store/latest", "--cause"));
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

    private boolean has(ResultFigure figure) {
        return !Double.isNaN(figure.of(results));
    }

    private String text(ResultFigure figure) {
        return figure.text(figure.of(results));
    }
}
