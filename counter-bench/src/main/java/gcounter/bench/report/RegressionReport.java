package gcounter.bench.report;

import gcounter.bench.report.Advantage.Kind;
import gcounter.bench.results.Regressions;
import gcounter.bench.results.Regressions.Change;
import gcounter.bench.stats.ForkValues;
import gcounter.maelstrom.plot.DataTable;
import gcounter.maelstrom.plot.DotPlot;
import gcounter.maelstrom.plot.Numbers;
import gcounter.maelstrom.plot.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Presents the comparison of two runs, as text and as a page. Decided changes come first. Immutable. */
public record RegressionReport(Regressions regressions) {
    /** So many undecided rows are always printed, because a collapse may hide behind too few forks. */
    private static final int SUSPECTS = 3;

    /** @param all whether to list every benchmark */
    public String text(boolean all) {
        List<Change> undecided = regressions.changes(Kind.UNDECIDED);
        List<Change> shown = Stream.of(changed(), all ? regressions.changes(Kind.NOT_SLOWER) : List.<Change>of(),
                all ? undecided : undecided.stream().limit(SUSPECTS).toList()).flatMap(List::stream).toList();
        List<String> lines = new ArrayList<>();
        if (!shown.isEmpty()) {
            lines.add(table(shown).text());
        }
        if (!all && undecided.size() > SUSPECTS) {
            lines.add("Can't tell for " + (undecided.size() - SUSPECTS) + " more; --all lists them.");
        }
        lines.addAll(remarks(shown));
        lines.add(tally());
        return String.join("\n", lines);
    }

    public Page page(Path old, Path now) {
        Page page = new Page("The new run against the old one").lead(tally());
        List<Change> notSlower = regressions.changes(Kind.NOT_SLOWER);
        List<Change> undecided = regressions.changes(Kind.UNDECIDED);
        add(page, changed(), "Changed", false);
        add(page, notSlower, "Not slower", !changed().isEmpty());
        add(page, undecided, "Can't tell", true);
        page.section("How it was compared").paragraph("Old: " + old).paragraph("New: " + now)
                .paragraph("The verdicts come from Welch's test on the logarithms of the forks, with Holm's correction "
                        + "for the number of benchmarks. So an interval can miss 1, and still not decide. After \"not "
                        + "slower\" and \"can't tell\", above 1 is faster.");
        remarks(regressions.changes()).forEach(page::paragraph);
        return page;
    }

    private static void add(Page page, List<Change> changes, String title, boolean isFolded) {
        if (changes.isEmpty()) {
            return;
        }
        DotPlot plot = DotPlot.ofRatios(title, Double.POSITIVE_INFINITY);
        for (Change change : changes) {
            String[] nameAndParams = change.key().split(" ", 2);
            plot.add(nameAndParams[0], change.advantage().row(nameAndParams.length > 1 ? nameAndParams[1] : "score"));
        }
        Runnable content = () -> page.drawing(plot, "Dots are ratios, lines are their 95 % confidence intervals.")
                .table(table(changes));
        if (isFolded) {
            page.folded(title + ": " + changes.size(), content);
        } else {
            content.run();
        }
    }

    private List<Change> changed() {
        return Stream.of(Kind.SLOWER, Kind.FASTER).map(regressions::changes).flatMap(List::stream).toList();
    }

    private static DataTable table(List<Change> changes) {
        return new DataTable(List.of("benchmark", "the new run is", "#old", "#new", "unit"), changes.stream()
                .map(change -> List.of(change.key(), change.advantage().cell(), change.before(), change.now(),
                        change.unit())).toList());
    }

    private List<String> remarks(List<Change> shown) {
        boolean isWide = shown.stream().anyMatch(change -> change.before().isWide() || change.now().isWide());
        return Stream.concat(Stream.ofNullable(isWide ? ForkValues.FOOTNOTE : null), regressions.remarks().stream())
                .toList();
    }

    private String tally() {
        if (regressions.changes().isEmpty()) {
            return "The runs have no benchmark in common: can't tell.";
        }
        return count(Kind.SLOWER) + " slower, " + count(Kind.FASTER) + " faster, " + count(Kind.NOT_SLOWER)
                + " not slower by more than " + Numbers.format(regressions.percent()) + " %, " + count(Kind.UNDECIDED)
                + " can't tell." + (regressions.isDecided() ? "" : " To find out, measure both with more forks (-f).");
    }

    private int count(Kind kind) {
        return regressions.changes(kind).size();
    }
}
