package gcounter.lab.report;

import com.google.common.base.Ascii;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.report.SummaryRows.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The report on findings, as blocks for the renderers. It is the same for two runs, for the variants of one and for the
 * series of a sweep. Without a threshold, the answer is in its sentences. With one, it is in a table,
 * and in the count of the verdicts. Immutable.
 *
 * @param sentences    empty if they would be too many, so that a table has the answer
 * @param explanations empty unless the variants were profiled
 */
public record ComparisonReport(Findings findings, SummaryRows rows, List<String> sentences,
        List<Explanation> explanations) {
    /** More sentences would push the picture off the first screen, or the verdicts off a terminal. */
    private static final int MAX_LEADS = 2;
    /** With more sentences, the Markdown has only its table. */
    private static final int MAX_BRIEF_SENTENCES = 4;
    /** With more sentences, a page folds them. */
    private static final int MAX_OPEN_SENTENCES = 8;
    /** A page draws so many sections, which is enough to compare two runs of {@code bench full}. */
    private static final int MAX_SECTIONS = 150;
    /** With more findings or scores, a page has one row for each, and no details. */
    public static final int MAX_DETAILED = 1000;

    private static final String NOISE = "Unless the verdict is better or worse, the differences below may be noise.";

    /** Returns the report on the chosen rows. If the answers are few, each gets a sentence. */
    public static ComparisonReport of(Findings findings, SummaryRows rows, List<Explanation> explanations) {
        boolean fit = findings.only(FindingSummary::isAnswer).all().size() <= SummaryRows.ROOM;
        List<String> sentences = fit ? new FindingSummary(findings).sentences(FindingSummary::isAnswer) : List.of();
        return new ComparisonReport(findings, rows, sentences, explanations);
    }

    private FindingSummary summary() {
        return new FindingSummary(findings);
    }

    private boolean hasThreshold() {
        return findings.gate().hasThreshold();
    }

    /** Returns whether the count of the verdicts is the answer. */
    private boolean isTallied() {
        return hasThreshold() || (sentences.isEmpty() && !findings.all().isEmpty());
    }

    /** Returns whether a few sentences can lead. If a gate does not pass, only the finding that decided it leads. */
    private boolean areSentencesEnough(int most) {
        return sentences.size() <= most && (!hasThreshold() || findings.outcome() == OverallVerdict.NOT_SLOWER);
    }

    /**
     * Returns the text for a terminal. What decided the answer comes last, with its explanation.
     *
     * @param baselines the chosen rows that are not about variants
     */
    public String terminal(List<Block> baselines) {
        FindingSummary summary = summary();
        List<Block> blocks = new ArrayList<>(tableBesideSentences());
        blocks.addAll(baselines);
        blocks.addAll(leftOut());
        blocks.addAll(paragraphs(findings.remarks()));
        summary.uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        if (!isTallied() || areSentencesEnough(MAX_LEADS)) {
            blocks.addAll(paragraphs(sentences));
        } else if (findings.outcome() != OverallVerdict.NOT_SLOWER) {
            summary.headline().map(Block.Lead::new).ifPresent(blocks::add);
        }
        blocks.addAll(reasons());
        if (isTallied()) {
            blocks.add(new Block.Lead(summary.tally()));
        }
        return TextRenderer.render(blocks);
    }

    /** A figure with a sentence needs no row, except in a gate's table, and with {@code --all}. */
    private List<Block> tableBesideSentences() {
        boolean hasEachRow = isTallied() || rows.isUnlimited();
        return table(findings.only(finding -> hasEachRow || !FindingSummary.isAnswer(finding)));
    }

    private List<Block> table(Findings some) {
        return FindingSummary.table(rows.shownOf(summary().worstFirst(some)));
    }

    /** Counts the rows that are left out. Few scores are all shown, but many need a line on which way they lean. */
    private List<Block> leftOut() {
        List<Block> blocks = new ArrayList<>();
        rows.leftOut().ifPresent(blocks::add);
        boolean hasManyAnswers = sentences.isEmpty();
        if (!blocks.isEmpty() && hasManyAnswers) {
            Tendency.of(findings).map(Block.Paragraph::new).ifPresent(blocks::add);
        }
        return blocks;
    }

    /** Returns the remarks, the sentences and the explanations, for a terminal that has its own table. */
    public String answer() {
        return TextRenderer.render(Stream.of(paragraphs(findings.remarks()), paragraphs(sentences), reasons())
                .flatMap(List::stream).toList());
    }

    private List<Block> reasons() {
        if (explanations.isEmpty()) {
            return List.of();
        }
        Stream<Block> tables = explanations.stream().map(Block.Reason::new);
        return Stream.concat(Stream.of(new Block.Paragraph(NOISE)), tables).toList();
    }

    /**
     * Returns the first screen of a page.
     *
     * @param pictures usually the {@link #ratios()}
     * @param variants a line for each variant that says what it is
     * @param baselines the chosen rows that are not about variants
     */
    public List<Block> opening(List<Block> pictures, List<String> variants, List<Block> baselines) {
        List<Block> blocks = new ArrayList<>();
        boolean isBrief = areSentencesEnough(MAX_LEADS);
        if (isTallied()) {
            summary().headline().map(Block.Lead::new).ifPresent(blocks::add);
            blocks.add(new Block.Lead(summary().tally()));
            summary().uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        }
        if (isBrief) {
            blocks.addAll(leads());
        }
        blocks.addAll(pictures);
        if (!isBrief && !hasThreshold()) {
            List<Block> lines = paragraphs(sentences);
            boolean folds = lines.size() > MAX_OPEN_SENTENCES;
            blocks.addAll(folds ? List.of(new Block.Folded("The main ratios, line by line", lines)) : lines);
        }
        blocks.addAll(paragraphs(variants));
        blocks.addAll(baselines);
        blocks.addAll(leftOut());
        blocks.addAll(paragraphs(findings.remarks()));
        if (!explanations.isEmpty()) {
            blocks.add(new Block.Heading("Why"));
            blocks.addAll(reasons());
        }
        return blocks;
    }

    /** With a threshold, the sentences follow the verdict, and don't stand out. */
    private List<Block> leads() {
        return hasThreshold() ? paragraphs(sentences) : sentences.stream().<Block>map(Block.Lead::new).toList();
    }

    /** Returns the plot of the chosen rows. A gate's has the worst first. */
    public Optional<Block.Plot> ratios() {
        List<Row> all =
                hasThreshold() ? summary().worstFirst(findings) : findings.all().stream().map(summary()::row).toList();
        List<Row> shown = rows.shownOf(all);
        if (shown.isEmpty()) {
            return Optional.empty();
        }
        boolean hasOneFigureEach = shown.stream().map(ComparisonReport::pairName).distinct().count() == shown.size();
        DotPlot plot = DotPlot.ofRatios("The variants against their references", Double.POSITIVE_INFINITY);
        for (Row row : shown) {
            if (hasOneFigureEach) {
                plot.add(row.comparison().sides(), row.ratio().row(row.caseName()));
            } else {
                plot.add(pairName(row), row.ratio().row(""));
            }
        }
        return Optional.of(new Block.Plot(plot, RatioLabel.CAPTION, tableBesideSentences()));
    }

    private static String pairName(Row row) {
        return row.caseName() + ", " + row.comparison().sides();
    }

    /** Returns a heading, a plot and a table for each section, or one table if there are too many. */
    public List<Block> details() {
        List<Section> sections = Section.of(findings.all());
        if (sections.size() > MAX_SECTIONS || findings.all().size() > MAX_DETAILED) {
            List<Row> all = summary().worstFirst(findings);
            return List.of(new Block.Folded("All " + all.size() + " comparisons", FindingSummary.table(all)));
        }
        List<Block> open = new ArrayList<>();
        List<Block> folded = new ArrayList<>();
        for (Section section : sections) {
            List<Row> shown = rows.shownOf(section.findings().stream().map(summary()::row).toList());
            List<Block> blocks = hasThreshold() && shown.isEmpty() ? folded : open;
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

    /**
     * Returns the start of the text for a pull request. A gate's verdict leads its heading.
     *
     * @param baselines the chosen rows that are not about variants
     */
    public List<Block> brief(String title, List<Block> baselines) {
        List<Block> blocks = new ArrayList<>();
        String verdict = findings.outcome().words() + ": ";
        blocks.add(new Block.Heading(hasThreshold() ? verdict + Ascii.toLowerCase(title) : title));
        if (isTallied()) {
            blocks.add(new Block.Paragraph(summary().tally()));
        }
        summary().headline().map(Block.Lead::new).ifPresent(blocks::add);
        if (areSentencesEnough(MAX_BRIEF_SENTENCES)) {
            blocks.addAll(leads());
        }
        blocks.addAll(table(findings));
        blocks.addAll(baselines);
        blocks.addAll(leftOut());
        summary().uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        return blocks;
    }

    private static List<Block> paragraphs(List<String> texts) {
        return texts.stream().<Block>map(Block.Paragraph::new).toList();
    }
}
