package gcounter.lab.report;

import static gcounter.lab.report.ReportParts.ifAtMost;
import static gcounter.lab.report.ReportParts.join;
import static gcounter.lab.report.ReportParts.paragraphs;

import gcounter.lab.comparison.Findings;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.report.SummaryRows.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A {@link ComparisonReport} on a page. The answer and the plot share the first screen. Immutable. */
record PageOutput(Layout layout, ReportParts parts) {
    /** More sentences would push the plot off the first screen. */
    private static final int MAX_SENTENCES_ABOVE_PLOT = 2;
    /** With more sentences, a page folds them. */
    private static final int MAX_OPEN_SENTENCES = 8;
    /** A page draws so many sections, which is enough to compare two runs of {@code bench full}. */
    private static final int MAX_SECTIONS = 150;

    List<Block> opening(List<Block> pictures, List<String> variants, List<Block> baselines) {
        List<List<Block>> answer = switch (layout) {
            case SENTENCES -> sentencesAnd(pictures);
            case TALLY -> List.of(parts.tally(), parts.uncountedLosses(), pictures);
            case PASSED -> List.of(parts.headline(), parts.tally(), parts.uncountedLosses(),
                    ifAtMost(MAX_SENTENCES_ABOVE_PLOT, parts.plainSentences()), pictures);
            case NOT_PASSED -> List.of(parts.headline(), parts.tally(), parts.uncountedLosses(), pictures);
        };
        return join(List.of(join(answer), paragraphs(variants), baselines, parts.leftOut(), parts.remarks(), why()));
    }

    private List<List<Block>> sentencesAnd(List<Block> pictures) {
        if (parts.sentences().size() <= MAX_SENTENCES_ABOVE_PLOT) {
            return List.of(parts.leadingSentences(), pictures);
        }
        return List.of(pictures, openOrFoldedSentences());
    }

    private List<Block> openOrFoldedSentences() {
        List<Block> lines = parts.plainSentences();
        boolean folds = lines.size() > MAX_OPEN_SENTENCES;
        return folds ? List.of(new Block.Folded("The main ratios, line by line", lines)) : lines;
    }

    private List<Block> why() {
        List<Block> reasons = parts.reasons();
        return reasons.isEmpty() ? List.of() : join(List.of(List.of(new Block.Heading("Why")), reasons));
    }

    /** A gate's plot has the worst row first. */
    Optional<Block.Plot> ratios() {
        Findings findings = parts.findings();
        FindingSummary summary = parts.summary();
        List<Row> all =
                layout.isGate() ? summary.worstFirst(findings) : findings.all().stream().map(summary::row).toList();
        List<Row> shown = parts.rows().shownOf(all);
        if (shown.isEmpty()) {
            return Optional.empty();
        }
        boolean hasOneFigureEach = shown.stream().map(PageOutput::pairName).distinct().count() == shown.size();
        DotPlot plot = DotPlot.ofRatios("The variants against their references", Double.POSITIVE_INFINITY);
        for (Row row : shown) {
            if (hasOneFigureEach) {
                plot.add(row.comparison().sides(), row.ratio().row(row.caseName()));
            } else {
                plot.add(pairName(row), row.ratio().row(""));
            }
        }
        return Optional.of(new Block.Plot(plot, RatioLabel.CAPTION, plotAsText()));
    }

    /** Returns the table that takes the place of the plot in a text file. */
    private List<Block> plotAsText() {
        return layout == Layout.SENTENCES ? parts.otherFigures() : parts.table();
    }

    private static String pairName(Row row) {
        return row.caseName() + ", " + row.comparison().sides();
    }

    /** A gate folds the sections that have no chosen row. */
    List<Block> details() {
        Findings findings = parts.findings();
        FindingSummary summary = parts.summary();
        List<Section> sections = Section.of(findings.all());
        if (sections.size() > MAX_SECTIONS || findings.all().size() > ComparisonReport.MAX_DETAILED) {
            List<Row> all = summary.worstFirst(findings);
            return List.of(new Block.Folded("All " + all.size() + " comparisons", FindingSummary.table(all)));
        }
        List<Block> open = new ArrayList<>();
        List<Block> folded = new ArrayList<>();
        for (Section section : sections) {
            List<Row> shown = parts.rows().shownOf(section.findings().stream().map(summary::row).toList());
            List<Block> blocks = layout.isGate() && shown.isEmpty() ? folded : open;
            SectionDetails details = new SectionDetails(section);
            blocks.add(new Block.Heading(section.label(findings.labels())));
            blocks.add(details.plot());
            blocks.addAll(ForkPlots.withFootnote(details.table()));
        }
        if (!folded.isEmpty()) {
            long count = folded.stream().filter(Block.Heading.class::isInstance).count();
            open.add(new Block.Folded("Other benchmarks: " + count, folded));
        }
        return open;
    }
}
