package gcounter.maelstrom.run;

import gcounter.maelstrom.check.Validity;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.report.HistoryFile;
import gcounter.maelstrom.report.TestDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the summary that a test prints at its end: the verdict, the main figures, errors and files. It fits 25 lines
 * of 80 columns, except for long file names.
 */
final class Summary {
    /** Up to 80 columns, or a word that is longer. */
    private static final Pattern LINE = Pattern.compile("(\\S{80,}|.{1,80})(?: |$)", Pattern.DOTALL);
    private static final int LINES = 25;
    private static final int LABEL = 12;
    private static final int MOST_ERRORS = 3;
    private static final int LINES_OF_ERROR = 3;

    private final TestResults results;
    private final Map<String, Object> map;
    private final List<String> lines = new ArrayList<>();

    Summary(TestResults results, boolean report, TestDirectory store) {
        this.results = results;
        this.map = results.map();
        List<String> verdict = wrap(results.valid().verdict(results.reason()));
        // The launcher finds out whether stdout is a terminal.
        lines.addAll(Boolean.getBoolean("maelstrom.colour") ? coloured(verdict, results.valid()) : verdict);
        lines.add("");
        figures();
        errors();
        List<String> end = new ArrayList<>();
        violation(end);
        Path stored = store.directory().resolve("results.json");
        boolean isStored = Files.exists(stored);
        end.add(label("results") + (isStored ? stored : "not stored"));
        if (report && isStored) {
            end.add(label("report") + store.directory().resolve("report.html"));
        }
        if (Files.isDirectory(store.profiles())) {
            end.add(label("profiles") + store.profiles());
        }
        if (isStored && !Files.exists(store.history())) {
            end.add(label("history") + "not written: it would have more than " + HistoryFile.LONGEST + " lines");
        }
        List<String> remarks = results.remarks().stream().flatMap(remark -> wrap(remark).stream()).toList();
        lines.addAll(remarks.subList(0, Math.max(0, Math.min(remarks.size(), LINES - 1 - lines.size() - end.size()))));
        lines.addAll(end);
        if (results.valid() != Validity.UNKNOWN) {
            lines.add(results.valid().inMaelstrom());
        }
    }

    List<String> lines() {
        return lines;
    }

    private static List<String> coloured(List<String> verdict, Validity valid) {
        String greenRedOrYellow = switch (valid) {
            case VALID -> "32";
            case INVALID -> "31";
            case UNKNOWN -> "33";
        };
        return verdict.stream().map(line -> "\u001b[1;" + greenRedOrYellow + "m" + line + "\u001b[0m").toList();
    }

    private void figures() {
        Map<?, ?> stats = part(map, "stats");
        line("operations", figure(stats, "count") + ": " + figure(stats, "ok-count") + " ok, "
                + figure(stats, "fail-count") + " failed, " + figure(stats, "info-count") + " in doubt");
        Map<?, ?> rate = part(map, "rate");
        if (rate.containsKey("achieved")) {
            line("rate", figure(rate, "achieved") + "/s of " + figure(rate, "asked") + "/s asked for");
        }
        for (String operation : List.of("add", "read")) {
            Map<?, ?> latency = part(part(map, "latency"), operation);
            if (latency.get("count") instanceof Long count && count > 0) {
                line(operation + "s", Stream.of("p50", "p99", "p99.9", "max")
                        .map(name -> name + " " + figure(latency, name)).collect(Collectors.joining(", ")) + " ms");
            }
        }
        line("messages", figure(part(part(map, "net"), "servers"), "msgs-per-op")
                + " between servers for each operation");
        line("faults", faults());
        Map<?, ?> cpu = part(map, "node-cpu");
        if (cpu.get("us-per-op") != null) {
            line("node CPU", figure(cpu, "us-per-op") + " µs for each operation, " + figure(cpu, "seconds")
                    + " s from the nodes' start on");
        }
    }

    private void errors() {
        List<FrequentError> errors = results.errors();
        for (int i = 0; i < Math.min(MOST_ERRORS, errors.size()); i++) {
            List<String> wrapped = wrap(label(i == 0 ? "errors" : "") + errors.get(i).sentence());
            lines.addAll(wrapped.subList(0, Math.min(wrapped.size(), LINES_OF_ERROR)));
        }
    }

    private String faults() {
        Map<Object, Integer> counts = new LinkedHashMap<>();
        for (Object fault : (List<?>) map.get("faults")) {
            counts.merge(((Map<?, ?>) fault).get("fault"), 1, Integer::sum);
        }
        return counts.isEmpty() ? "none" : counts.entrySet().stream()
                .map(fault -> fault.getValue() + " " + fault.getKey()).collect(Collectors.joining(", "));
    }

    /** Adds the first violation, and the command that draws it. */
    private void violation(List<String> end) {
        for (Object finding : part(map, "workload").values()) {
            if (finding instanceof Map<?, ?> check && check.get("violations") instanceof List<?> violations
                    && !violations.isEmpty() && violations.get(0) instanceof Map<?, ?> first) {
                String what = String.valueOf(first.get("what"));
                if (!results.reason().contains(what)) {
                    List<String> sentence = wrap("First violation: " + what);
                    end.addAll(sentence.subList(0, Math.min(sentence.size(), LINES / 5)));
                }
                if (first.get("operation") instanceof Number operation) {
                    end.add(label("drawn by") + "maelstrom/maelstrom lamport store/latest --operation " + operation);
                }
                return;
            }
        }
    }

    private void line(String label, String text) {
        lines.add(label(label) + text);
    }

    private static String label(String label) {
        return label + " ".repeat(LABEL - label.length());
    }

    private static Map<?, ?> part(Map<?, ?> map, String name) {
        return map.get(name) instanceof Map<?, ?> part ? part : Map.of();
    }

    private static String figure(Map<?, ?> map, String name) {
        return map.get(name) instanceof Number number ? Numbers.format(number.doubleValue()) : "–";
    }

    /** Breaks lines between words. */
    private static List<String> wrap(String text) {
        return LINE.matcher(text).results().map(line -> line.group(1)).toList();
    }
}
