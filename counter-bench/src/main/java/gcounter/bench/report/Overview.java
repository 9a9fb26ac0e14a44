package gcounter.bench.report;

import gcounter.bench.catalog.Catalog;
import gcounter.bench.catalog.Question;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Drawing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The first screen of a report: the main ratios of a run, grouped by baseline. It shows every case against the closest
 * baseline. Against the others, it shows the key figures, and each loss to one that ours should beat.
 */
public final class Overview {
    /** The file name of the plot. */
    public static final String ID = "overview";
    public static final String TITLE = "How fast the counter is";
    public static final String CAPTION = Advantage.CAPTION + " Arrows are off scale.";

    /** A larger factor would squeeze the close comparisons together. */
    private static final double LIMIT = 6;
    private static final List<String> KEY_QUESTIONS = List.of("add-path", "node", "cold");
    private static final int SENTENCES = 2;

    private final Map<Heading, List<Line>> groups = new LinkedHashMap<>();

    private record Heading(String subject, String baseline) {
        @Override
        public String toString() {
            return subject.replaceFirst("^the ", "The ") + " against " + Catalog.describe(baseline);
        }
    }

    private record Line(String label, Advantage advantage, boolean isKey) {}

    public Overview(List<ChartData> charts) {
        for (ChartData chart : charts) {
            (chart.question().figures().size() > 1 ? List.of(chart.headline()) : chart.cases())
                    .forEach(caseName -> chart.pairs(caseName).forEach(pair -> add(chart, caseName, pair)));
        }
        List<Heading> closest = closest();
        groups.forEach((heading, lines) -> {
            if (!closest.contains(heading) && lines.stream().anyMatch(Line::isKey)) {
                lines.removeIf(line -> !line.isKey);
            }
        });
    }

    private void add(ChartData chart, String caseName, Pair pair) {
        Question question = chart.question();
        Question.Baselines baselines = question.baselines();
        boolean isUsual = baselines.names().contains(pair.baseline());
        boolean isMerged = isUsual && !baselines.best().isEmpty() && pair.variant().equals(baselines.ours())
                && chart.variants().containsAll(baselines.names());
        if (isMerged && !chart.againstBest(caseName).orElseThrow().equals(pair)) {
            return;
        }
        boolean isKey = (caseName.equals(chart.headline()) && KEY_QUESTIONS.contains(question.id()))
                || (isUsual && pair.advantage().kind().isLoss());
        Heading heading = new Heading(pair.variant().equals(baselines.ours()) ? baselines.subject() : pair.variant(),
                isMerged ? baselines.best() : Catalog.nameOf(baselines, pair.baseline()));
        groups.computeIfAbsent(heading, unseen -> new ArrayList<>())
                .add(new Line(question.label(caseName), pair.advantage(), isKey));
    }

    /** The first group of each subject. */
    private List<Heading> closest() {
        Map<String, Heading> first = new LinkedHashMap<>();
        groups.keySet().forEach(heading -> first.putIfAbsent(heading.subject, heading));
        return List.copyOf(first.values());
    }

    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Counts the wins and losses against the closest baselines, and gives their size. */
    public List<String> sentences() {
        return closest().stream().limit(SENTENCES).map(heading -> "Compared with " + heading.baseline + ", "
                + heading.subject + " is " + tally(groups.get(heading)).replace("can't tell", "undecided") + ".")
                .toList();
    }

    private static String tally(List<Line> lines) {
        if (lines.size() == 1) {
            return lines.get(0).advantage.toString();
        }
        Map<Advantage.Kind, List<Advantage>> kinds = lines.stream().map(Line::advantage)
                .sorted(Comparator.comparingDouble(Advantage::factor))
                .collect(Collectors.groupingBy(Advantage::kind, TreeMap::new, Collectors.toList()));
        List<String> parts = new ArrayList<>();
        for (List<Advantage> same : kinds.values()) {
            Advantage smallest = same.get(0);
            String largest = same.get(same.size() - 1).words();
            parts.add((smallest.words().equals(largest) ? "" : Advantage.number(smallest.factor()) + " to ") + largest
                    + " in " + same.size() + (parts.isEmpty() ? " of " + lines.size() + " cases" : ""));
        }
        return String.join(", ", parts).replaceFirst("(.*), ", "$1, and ");
    }

    public Drawing plot() {
        DotPlot plot = DotPlot.ofRatios(TITLE, LIMIT);
        groups.forEach((heading, lines) ->
                lines.forEach(line -> plot.add(heading.toString(), line.advantage.row(line.label))));
        return plot;
    }

    /** Writes the plot for wide and for narrow screens. */
    public void writePlots(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(ID + ".svg"), plot().svg(Drawing.Screen.WIDE).text());
        Files.writeString(directory.resolve(ID + "-narrow.svg"), plot().svg(Drawing.Screen.NARROW).text());
    }
}
