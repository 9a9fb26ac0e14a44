package gcounter.bench.report;

import gcounter.bench.results.Regressions;
import gcounter.bench.results.Regressions.Change;
import gcounter.bench.stats.ForkValues;
import gcounter.bench.stats.Verdict;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.plot.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Presents the comparison of two runs, as text and as a page. Decided changes come first. Immutable. */
public record RegressionReport(Regressions regressions) {
    /** So many undecided rows are always printed, because a collapse may hide behind too few forks. */
    private static final int SUSPECTS = 3;
    private static final String METHOD = "The verdicts come from Welch's test on the logarithms of the forks, with "
            + "Holm's correction for the number of benchmarks. So an interval can miss 1, and still not decide. After "
            + "\"not slower\" and \"can't tell\", above 1 is faster.";

    /** @param all whether to list every benchmark */
    public String text(boolean all) {
        List<Change> undecided = regressions.changes(Verdict.UNDECIDED);
        List<Change> shown = Stream.of(changed(), all ? regressions.changes(Verdict.NOT_SLOWER) : List.<Change>of(),
                all ? undecided : undecided.stream().limit(SUSPECTS).toList()).flatMap(List::stream).toList();
        List<Block> blocks = new ArrayList<>();
        if (!shown.isEmpty()) {
            blocks.add(new Block.Table(table("benchmark", shown, Change::label)));
        }
        int hidden = undecided.size() - SUSPECTS;
        if (!all && hidden > 0) {
            blocks.add(new Block.Paragraph("Can't tell for " + hidden + " more; --all lists them."));
        }
        remarks(shown).forEach(remark -> blocks.add(new Block.Paragraph(remark)));
        blocks.add(new Block.Lead(tally()));
        return TextRenderer.render(blocks);
    }

    public Page page(Path old, Path now) {
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Lead(tally()));
        blocks.addAll(section(changed(), "Changed", false));
        blocks.addAll(section(regressions.changes(Verdict.NOT_SLOWER), "Not slower", !changed().isEmpty()));
        blocks.addAll(section(regressions.changes(Verdict.UNDECIDED), "Can't tell", true));
        blocks.add(new Block.Heading("How it was compared"));
        blocks.add(new Block.Paragraph("Old: " + old));
        blocks.add(new Block.Paragraph("New: " + now));
        blocks.add(new Block.Paragraph(METHOD));
        remarks(regressions.changes()).forEach(remark -> blocks.add(new Block.Paragraph(remark)));
        return HtmlRenderer.render("The new run against the old one", blocks);
    }

    private static List<Block> section(List<Change> changes, String title, boolean isFolded) {
        if (changes.isEmpty()) {
            return List.of();
        }
        DotPlot plot = DotPlot.ofRatios(title, Double.POSITIVE_INFINITY);
        Map<String, List<Change>> byBenchmark = new LinkedHashMap<>();
        for (Change change : changes) {
            plot.add(benchmark(change), label(change).row(params(change)));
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

    private static RatioLabel label(Change change) {
        return new RatioLabel(change.verdict(), change.gain());
    }

    private List<Change> changed() {
        return Stream.of(Verdict.SLOWER, Verdict.FASTER).map(regressions::changes).flatMap(List::stream).toList();
    }

    private static DataTable table(String heading, List<Change> changes, Function<Change, String> name) {
        return new DataTable(List.of(heading, "the new run is", "#old", "#new", "unit"), changes.stream()
                .map(change -> List.of(name.apply(change), label(change).cell(), change.before(), change.now(),
                        change.unit())).toList());
    }

    private List<String> remarks(List<Change> shown) {
        boolean isWide = shown.stream().anyMatch(change -> change.before().isWide() || change.now().isWide());
        return Stream.concat(Stream.ofNullable(isWide ? ForkValues.FOOTNOTE : null), regressions.remarks().stream())
                .toList();
    }

    private String tally() {
        if (!regressions.haveBenchmarksInCommon()) {
            return "The runs have no benchmark in common: can't tell.";
        }
        boolean needsForks = regressions.changes(Verdict.UNDECIDED).stream()
                .anyMatch(change -> change.gain().rounds() > 0);
        String advice = needsForks ? " To find out, measure both with more forks (-f)." : "";
        return count(Verdict.SLOWER) + " slower, " + count(Verdict.FASTER) + " faster, " + count(Verdict.NOT_SLOWER)
                + " not slower by more than " + Numbers.format(regressions.percent()) + " %, "
                + count(Verdict.UNDECIDED) + " can't tell." + advice;
    }

    private int count(Verdict verdict) {
        return regressions.changes(verdict).size();
    }
}
