package gcounter.bench.tool.report;

import gcounter.bench.tool.catalog.Baselines;
import gcounter.bench.tool.catalog.Question;
import gcounter.bench.tool.catalog.Topic;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.plot.Drawing;
import gcounter.lab.report.Block;
import gcounter.lab.report.FindingSummary;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.report.SummaryRows;
import gcounter.lab.report.SummaryRows.Row;
import gcounter.lab.report.TextRenderer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The start of a report with baselines: it draws the chosen ratios, topic by topic. Immutable. */
public final class Overview {
    /** The file name of the plot. */
    public static final String ID = "overview";
    public static final String TITLE = "How fast the counter is";

    /** A larger factor would squeeze the close comparisons together. */
    private static final double LIMIT = 6;

    private final Map<Topic, List<Row>> topics = new EnumMap<>(Topic.class);

    Overview(List<ChartData> charts) {
        for (ChartData chart : charts) {
            for (String caseName : chart.cases()) {
                chart.comparisons(caseName).forEach(comparison -> add(chart, caseName, comparison));
            }
        }
    }

    private void add(ChartData chart, String caseName, Comparison comparison) {
        Question question = chart.question();
        Baselines baselines = question.baselines();
        String baseline = comparison.reference().name();
        String name = chart.subject();
        String subject = name.equals(baselines.ours()) ? baselines.subject() + " (" + name + ")" : name;
        String heading = Baselines.heading(subject, label(baselines, baseline));
        Row row = new Row(chart.title(caseName), chart.label(comparison), heading, false);
        topics.computeIfAbsent(Topic.of(question, baseline), _ -> new ArrayList<>()).add(row);
    }

    /** Returns the label of a baseline. When our node runs with options, its name and the options are the label. */
    private static String label(Baselines baselines, String baseline) {
        return baseline.startsWith(baselines.ours() + " ") ? baseline : baselines.nameOf(baseline);
    }

    boolean isEmpty() {
        return topics.isEmpty();
    }

    /** Returns the rows of each topic. */
    List<List<Row>> parts() {
        return List.copyOf(topics.values());
    }

    private List<Row> rows() {
        return topics.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the overview for a terminal. A single topic needs no heading there. */
    List<Block> lines(SummaryRows chosen) {
        Glossary glossary = new Glossary();
        if (topics.size() <= 1) {
            List<Row> shown = chosen.shownOf(rows());
            return Stream.concat(glossary.define(text(shown)).stream(), lines(shown).stream()).toList();
        }
        List<Block> blocks = byTopic(chosen, glossary, Overview::lines);
        blocks.add(new Block.Paragraph("")); // ends the last topic
        return blocks;
    }

    private static List<Block> lines(List<Row> rows) {
        return rows.stream().<Block>map(row -> new Block.Paragraph(row.ratio().line(row.caseName()))).toList();
    }

    private static String text(List<Row> rows) {
        return TextRenderer.render(lines(rows));
    }

    /** Returns the overview for Markdown. */
    List<Block> tables(SummaryRows chosen) {
        return byTopic(chosen, new Glossary(), FindingSummary::table);
    }

    /** Returns the overview for a page and for its text. */
    List<Block> plots(SummaryRows chosen, Glossary glossary) {
        return byTopic(chosen, glossary, rows -> List.of(new Block.Plot(plot(rows), RatioLabel.CAPTION, lines(rows))));
    }

    private List<Block> byTopic(SummaryRows chosen, Glossary glossary, Function<List<Row>, List<Block>> form) {
        List<Block> blocks = new ArrayList<>();
        topics.forEach((topic, rows) -> {
            List<Row> shown = chosen.shownOf(rows);
            blocks.add(new Block.Heading(topic.heading()));
            glossary.define(topic.heading() + " " + text(shown)).ifPresent(blocks::add);
            if (topic != Topic.BOUNDS && rows.size() > 1) {
                String verdicts = RatioLabel.tally(rows.stream().map(Row::ratio));
                String selection = shown.size() < rows.size() ? " A selection follows." : "";
                blocks.add(new Block.Lead("Of " + rows.size() + " figures: " + verdicts + "." + selection));
            }
            blocks.addAll(form.apply(shown));
        });
        return blocks;
    }

    public static DotPlot emptyPlot() {
        return DotPlot.ofRatios(TITLE, LIMIT);
    }

    /** Returns one plot of all topics. */
    Drawing plot(SummaryRows chosen) {
        return plot(chosen.shownOf(rows()));
    }

    private static Drawing plot(List<Row> rows) {
        DotPlot plot = emptyPlot();
        rows.forEach(row -> plot.add(row.baseline(), row.ratio().row(row.caseName())));
        return plot;
    }

    /** Returns the files of an overview with their content, for wide and for narrow screens. */
    public static Map<Path, String> pictures(Drawing plot, Path directory, String id) {
        return Map.of(directory.resolve(id + ".svg"), plot.svg(Drawing.Screen.WIDE).text(),
                directory.resolve(id + "-narrow.svg"), plot.svg(Drawing.Screen.NARROW).text());
    }
}
