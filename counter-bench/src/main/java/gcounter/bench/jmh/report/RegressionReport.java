package gcounter.bench.jmh.report;

import gcounter.bench.jmh.results.Change;
import gcounter.bench.jmh.results.Figure;
import gcounter.bench.jmh.results.Regressions;
import gcounter.bench.jmh.results.Verdicts;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.Page;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.report.Block;
import gcounter.lab.report.HtmlRenderer;
import gcounter.lab.report.MarkdownRenderer;
import gcounter.lab.report.TextRenderer;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Presents the comparison of two runs: as text, as a page, as Markdown and as JSON. Immutable. */
public final class RegressionReport {
    /** The names of the files that it writes. */
    public static final String PAGE = "comparison.html";
    public static final String MARKDOWN = "comparison.md";
    public static final String JSON = "comparison.json";

    private static final String TITLE = "The new run against the old one";
    /** So many undecided rows are always shown, because a collapse may hide behind too few forks. */
    private static final int SUSPECTS = 3;
    private static final String METHOD = "The verdicts come from Welch's test on the logarithms of the forks, with "
            + "Holm's correction for the number of benchmarks. So an interval can miss 1, and still not decide. After "
            + "\"not slower\" and \"can't tell\", above 1 is faster.";

    private final Regressions regressions;
    private final Verdicts verdicts;
    private final VerdictSummary summary;

    public RegressionReport(Regressions regressions) {
        this.regressions = regressions;
        this.verdicts = regressions.verdicts();
        this.summary = new VerdictSummary(verdicts);
    }

    /** @param all whether to list every benchmark */
    public String text(boolean all) {
        List<Change> shown = all ? verdicts.changes() : leading();
        List<Block> blocks = new ArrayList<>();
        if (!shown.isEmpty()) {
            blocks.add(new Block.Table(table(shown)));
        }
        int hidden = verdicts.counted(RatioVerdict.UNDECIDED).size() - SUSPECTS;
        if (!all && hidden > 0) {
            blocks.add(new Block.Paragraph("Can't tell for " + hidden + " more; --all lists them."));
        }
        blocks.addAll(remarks(shown));
        summary.uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        blocks.add(new Block.Lead(tally()));
        return TextRenderer.render(blocks);
    }

    /** Writes the page, the Markdown and the JSON. */
    public void write(Path old, Path now, Path directory) throws IOException {
        Files.createDirectories(directory);
        page(old, now).write(directory.resolve(PAGE));
        Files.writeString(directory.resolve(MARKDOWN), markdown());
        Files.writeString(directory.resolve(JSON), JsonRenderer.render(verdicts));
    }

    private String markdown() {
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Heading(summary.headline() + ": the new run against the old one"));
        blocks.add(new Block.Paragraph(tally()));
        blocks.addAll(summary.briefTable(RegressionReport::table));
        String footnote = isWide(verdicts.changes()) ? ForkValues.FOOTNOTE + " " : "";
        String remarks = verdicts.remarks().stream().limit(VerdictSummary.MAX_ROWS).collect(Collectors.joining(" "));
        blocks.add(new Block.Footnote(footnote + "In parentheses is the 95 % confidence interval. " + remarks));
        return MarkdownRenderer.render(blocks);
    }

    Page page(Path old, Path now) {
        List<Change> leading = leading();
        List<Block> blocks = new ArrayList<>();
        verdicts.changes().stream().filter(change -> change.size() > 1).findFirst().ifPresent(largest -> blocks.add(
                new Block.Lead("The largest change is in " + largest.label() + ": " + new ChangeLabel(largest) + ".")));
        blocks.add(new Block.Paragraph(tally()));
        summary.uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        blocks.addAll(section(leading, "The largest changes", false));
        blocks.addAll(section(verdicts.counted(RatioVerdict.NOT_SLOWER), "Not slower", !leading.isEmpty()));
        List<Change> undecided = verdicts.counted(RatioVerdict.UNDECIDED);
        if (undecided.size() > SUSPECTS) {
            blocks.addAll(section(undecided, "Can't tell", true));
        }
        blocks.add(new Block.Heading("How it was compared"));
        blocks.add(new Block.Paragraph("Old: " + old));
        blocks.add(new Block.Paragraph("New: " + now));
        blocks.add(new Block.Paragraph(METHOD));
        blocks.addAll(remarks(verdicts.changes()));
        return HtmlRenderer.render(TITLE, blocks);
    }

    /** Returns the decided changes, the largest undecided ones, and the large ones that don't count, by their size. */
    private List<Change> leading() {
        List<Change> leading = new ArrayList<>(verdicts.counted(RatioVerdict.SLOWER));
        leading.addAll(verdicts.counted(RatioVerdict.FASTER));
        verdicts.counted(RatioVerdict.UNDECIDED).stream().limit(SUSPECTS).forEach(leading::add);
        leading.addAll(verdicts.notable());
        leading.sort(Change.LARGEST_FIRST);
        return leading;
    }

    private static List<Block> section(List<Change> changes, String title, boolean isFolded) {
        if (changes.isEmpty()) {
            return List.of();
        }
        DotPlot plot = DotPlot.ofRatios(title, Double.POSITIVE_INFINITY);
        Map<String, List<Change>> byBenchmark = new LinkedHashMap<>();
        for (Change change : changes) {
            plot.add(benchmark(change), new ChangeLabel(change).row(params(change)));
            byBenchmark.computeIfAbsent(benchmark(change), unseen -> new ArrayList<>()).add(change);
        }
        List<Block> content = new ArrayList<>();
        content.add(new Block.Plot(plot, "Dots are ratios, lines are their 95 % confidence intervals."));
        // A row that had both the name and the parameters would be wider than the page.
        byBenchmark.forEach((name, rows) -> content.add(new Block.Table(table(name, rows, RegressionReport::params))));
        return isFolded ? List.of(new Block.Folded(title + ": " + changes.size(), content)) : content;
    }

    private static String benchmark(Change change) {
        return change.label().split(" ", 2)[0];
    }

    private static String params(Change change) {
        String[] nameAndParams = change.label().split(" ", 2);
        return nameAndParams.length > 1 ? nameAndParams[1] : "score";
    }

    private static DataTable table(List<Change> changes) {
        return table("benchmark", changes, Change::label);
    }

    private static DataTable table(String heading, List<Change> changes, Function<Change, String> name) {
        List<List<?>> rows = new ArrayList<>();
        for (Change change : changes) {
            Samples samples = change.comparison().samples();
            rows.add(List.of(name.apply(change), new ChangeLabel(change).cell(), samples.reference(), samples.variant(),
                    Figure.unitText(change.unit())));
        }
        return new DataTable(List.of(heading, "the new run is", "#old", "#new", "unit"), rows);
    }

    private List<Block> remarks(List<Change> shown) {
        List<Block> remarks = new ArrayList<>();
        if (isWide(shown)) {
            remarks.add(new Block.Paragraph(ForkValues.FOOTNOTE));
        }
        verdicts.remarks().forEach(remark -> remarks.add(new Block.Paragraph(remark)));
        return remarks;
    }

    private static boolean isWide(List<Change> changes) {
        return changes.stream().map(change -> change.comparison().samples())
                .anyMatch(samples -> samples.reference().isWide() || samples.variant().isWide());
    }

    private String tally() {
        if (!regressions.haveBenchmarksInCommon()) {
            return "The runs have no benchmark in common: can't tell.";
        }
        boolean needsForks = verdicts.counted(RatioVerdict.UNDECIDED).stream().map(Change::comparison)
                .anyMatch(comparison -> comparison.isMeasured() && !comparison.samples().isOneTickApart());
        return summary.tally() + (needsForks ? " To find out, measure both with more forks (-f)." : "");
    }
}
