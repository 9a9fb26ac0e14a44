package gcounter.bench.jmh.report;

import com.google.common.collect.Multimaps;
import gcounter.bench.jmh.catalog.Baselines;
import gcounter.bench.jmh.catalog.Question;
import gcounter.bench.jmh.catalog.Questions;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.report.FindingSummary;
import gcounter.lab.report.RatioLabel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The first screen of a report: the main ratios of a run, grouped by baseline. It shows every case against the closest
 * baseline. Against the others, it shows the headlines of {@link Questions#KEY}, and each loss.
 */
public final class Overview {
    /** The file name of the plot. */
    public static final String ID = "overview";
    public static final String TITLE = "How fast the counter is";

    /** A larger factor would squeeze the close comparisons together. */
    private static final double LIMIT = 6;

    private final Map<Heading, List<Line>> groups = new LinkedHashMap<>();
    /** Includes the lines that the plot leaves out. */
    private final List<Line> all = new ArrayList<>();

    private record Heading(String subject, String baseline) {
        @Override
        public String toString() {
            return Baselines.heading(subject, baseline);
        }
    }

    private record Line(String label, RatioLabel ratio, boolean isHeadline) {
        boolean isLoss() {
            return ratio.comparison().verdict().isLoss();
        }

        String sides() {
            return ratio.comparison().sides();
        }

        double gain() {
            return ratio.comparison().gain().value();
        }
    }

    public Overview(List<ChartData> charts) {
        for (ChartData chart : charts) {
            for (String caseName : chart.cases()) {
                boolean isTail = chart.question().figures().size() > 1 && !caseName.equals(chart.headline());
                chart.comparisons(caseName).stream().filter(pair -> !isTail || pair.verdict().isLoss())
                        .forEach(pair -> add(chart, caseName, pair));
            }
        }
        List<Heading> closest = closest();
        groups.forEach((heading, lines) -> {
            if (!closest.contains(heading) && lines.stream().anyMatch(Line::isHeadline)) {
                lines.removeIf(line -> !line.isHeadline && !line.isLoss());
            }
        });
    }

    private void add(ChartData chart, String caseName, Comparison pair) {
        Question question = chart.question();
        boolean isHeadline = caseName.equals(chart.headline()) && Questions.KEY.contains(question);
        Line line = new Line(question.label(caseName), new RatioLabel(pair), isHeadline);
        all.add(line);

        Baselines baselines = question.baselines();
        String baseline = pair.reference().name();
        boolean isOurs = pair.variant().name().equals(baselines.ours());
        boolean isUsual = baselines.names().contains(baseline);
        boolean isMerged = isUsual && isOurs && !baselines.best().isEmpty()
                && chart.variants().containsAll(baselines.names());
        if (isMerged && !chart.againstBest(caseName).orElseThrow().reference().name().equals(baseline)) {
            return;
        }
        String subject = isOurs ? baselines.subject() : pair.variant().name();
        Heading heading = new Heading(subject, isMerged ? baselines.best() : label(baselines, baseline));
        groups.computeIfAbsent(heading, unseen -> new ArrayList<>()).add(line);
    }

    /** Returns the label of a baseline. When our node runs with options, its name and the options are the label. */
    private static String label(Baselines baselines, String baseline) {
        return baseline.startsWith(baselines.ours() + " ") ? baseline : baselines.nameOf(baseline);
    }

    /** Returns the first heading of each subject, which is that of its closest baseline. */
    private List<Heading> closest() {
        Map<String, Heading> first = new LinkedHashMap<>();
        groups.keySet().forEach(heading -> first.putIfAbsent(heading.subject, heading));
        return List.copyOf(first.values());
    }

    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /** Returns a line for each comparison, or a selection if there are many. Each baseline that ran has a line. */
    public List<String> sentences() {
        List<Line> shown = all.size() <= FindingSummary.MAX_ROWS ? all : selection();
        return shown.stream().map(line -> line.ratio.line(line.label)).toList();
    }

    /** Selects each case against the closest baselines, each loss, and the worst ratio against each baseline. */
    private List<Line> selection() {
        Set<Line> selected = new HashSet<>();
        closest().forEach(heading -> selected.addAll(groups.get(heading)));
        all.stream().filter(Line::isLoss).forEach(selected::add);
        for (Collection<Line> ofBaseline : Multimaps.index(all, Line::sides).asMap().values()) {
            selected.add(Collections.min(ofBaseline, Comparator.comparingDouble(Line::gain)));
        }
        return all.stream().filter(selected::contains).toList();
    }

    public static DotPlot emptyPlot() {
        return DotPlot.ofRatios(TITLE, LIMIT);
    }

    public Drawing plot() {
        DotPlot plot = emptyPlot();
        groups.forEach((heading, lines) ->
                lines.forEach(line -> plot.add(heading.toString(), line.ratio.row(line.label))));
        return plot;
    }

    /** Writes an overview for wide and for narrow screens. */
    public static void write(Drawing plot, Path directory, String id) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve(id + ".svg"), plot.svg(Drawing.Screen.WIDE).text());
        Files.writeString(directory.resolve(id + "-narrow.svg"), plot.svg(Drawing.Screen.NARROW).text());
    }
}
