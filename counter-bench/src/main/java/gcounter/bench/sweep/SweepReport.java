package gcounter.bench.sweep;

import com.fasterxml.jackson.core.type.TypeReference;
import gcounter.bench.experiment.StoppingRule;
import gcounter.maelstrom.check.Validity;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.plot.TextTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What a sweep has found, for people and programs. Main thread. */
public final class SweepReport {
    static final List<String> HEAD = List.of("series", "#asked/s", "#achieved/s", "#p50 ms", "#p99 ms",
            "#p99 range", "#node CPU µs/op", "#messages/op", "limit", "verdict", "");

    private final Grid grid;
    private final Map<Point, Outcome> outcomes;
    private final List<Curve> curves;
    private final List<Difference> differences;
    private final StoppingRule rule;
    private final int repetitions;

    /** @param rule by which the rounds ended; null when their number was given */
    SweepReport(Grid grid, Map<Point, Outcome> outcomes, StoppingRule rule) {
        this.grid = grid;
        this.outcomes = outcomes;
        this.curves = Curve.of(grid, outcomes);
        this.differences = Difference.of(grid, outcomes);
        this.rule = rule == null ? StoppingRule.within(Duration.ZERO) : rule;
        this.repetitions = outcomes.keySet().stream().mapToInt(Point::repetition).max().orElse(1);
    }

    /** The worst verdict of a test. */
    public Validity valid() {
        return outcomes.values().stream().map(Outcome::valid).reduce(Validity.VALID, Validity::and);
    }

    /**
     * Writes everything: {@code table.txt}, {@code sweep.csv}, {@code sweep.json}, the picture, {@code report.html}.
     *
     * @param command what was typed to get it
     */
    public void write(Path directory, String command) throws IOException {
        Files.writeString(directory.resolve("table.txt"), table() + answer());
        Files.writeString(directory.resolve("sweep.csv"), csv());
        Map<String, Object> results = new LinkedHashMap<>();
        results.put("command", command);
        results.put("cores", Runtime.getRuntime().availableProcessors());
        results.put("grid", grid.results());
        results.put("curves", curves);
        if (!differences.isEmpty()) {
            results.put("differences", differences);
            results.put("answers", sentences());
        }
        Files.writeString(directory.resolve("sweep.json"),
                Json.MAPPER.valueToTree(results).toPrettyString() + "\n");
        new SweepPage(this, grid, curves, new TestLinks(directory, outcomes.keySet())).write(command);
    }

    /** How often each rate was tried, or those next to a knee. */
    int repetitions() {
        return repetitions;
    }

    /** A row for each step, curve by curve, with the columns of {@link #HEAD}. */
    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        for (Curve curve : curves) {
            for (int i = 0; i < curve.steps().size(); i++) {
                Step step = curve.steps().get(i);
                rows.add(List.of(curve.label(), Numbers.format(step.rate()), Numbers.format(step.achieved()),
                        Numbers.format(step.p50()), Numbers.format(step.p99()), range(step),
                        Numbers.format(step.nodeCpu()), Numbers.format(step.messages()), step.limit(),
                        step.verdict(), i != curve.knee() || grid.hasOneRate() ? ""
                                : i == curve.steps().size() - 1 ? "knee or more" : "knee"));
            }
        }
        return rows;
    }

    /** How far the repetitions lie apart. */
    private String range(Step step) {
        return repetitions == 1 || !step.hasLatencies() ? ""
                : Numbers.format(step.p99Least()) + " – " + Numbers.format(step.p99Most());
    }

    /** For people, to be printed in columns, and below it what a search has found. */
    public String table() {
        return TextTable.of(HEAD, rows()) + curves.stream().filter(curve -> curve.says() != null)
                .map(curve -> "\n" + curve.label() + " " + curve.says() + ".").collect(Collectors.joining());
    }

    /** How the setups differ from the first one: ratios, and a sentence for each; empty where there is just one. */
    public String answer() {
        return differences.isEmpty() ? "" : "\n" + TextTable.of(differenceHead(), differenceRows()) + "\n"
                + String.join("\n", sentences()) + "\n";
    }

    List<Difference> differences() {
        return differences;
    }

    List<String> differenceHead() {
        return Difference.head(grid.setups().get(0).label(grid.setups()));
    }

    List<List<String>> differenceRows() {
        return differences.stream().map(Difference::row).toList();
    }

    List<String> sentences() {
        return differences.stream().map(one -> (grid.rates().size() == 1 ? "" : "At " + Numbers.format(one.rate())
                + "/s: ") + one.sentence(rule)).toList();
    }

    /** A line for each test, as the tests ran. */
    String csv() {
        List<Map<String, Object>> rows = new ArrayList<>();
        outcomes.forEach((point, outcome) -> {
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("series", point.label());
            row.putAll(columns(point.setup()));
            row.put("repetition", point.repetition());
            row.put("asked", Point.figure(point.rate()));
            row.putAll(columns(outcome));
            rows.add(row);
        });
        // A setup has a column for what only another one changes.
        Set<String> head = new LinkedHashSet<>();
        rows.forEach(row -> head.addAll(row.keySet()));
        return String.join(",", head) + "\n" + rows.stream().map(row -> head.stream().map(row::get)
                .map(SweepReport::quoted).collect(Collectors.joining(",")) + "\n").collect(Collectors.joining());
    }

    private static Map<String, Object> columns(Object value) {
        return Json.MAPPER.convertValue(value, new TypeReference<Map<String, Object>>() { });
    }

    private static String quoted(Object value) {
        String text = value == null ? "" : value instanceof List<?> words ? words.stream().map(String::valueOf)
                .collect(Collectors.joining(" ")) : value.toString();
        return text.matches("[^\",\n]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
