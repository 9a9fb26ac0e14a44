package gcounter.lab.report;

import gcounter.lab.comparison.Findings;
import gcounter.lab.experiment.Explanation;
import java.util.List;
import java.util.Optional;

/**
 * The report on findings, as blocks for the renderers. It is the same for two runs, for the variants of one and for the
 * series of a sweep. Immutable.
 *
 * <p>The constructor chooses a {@code Layout}. Then {@code TerminalOutput}, {@code PageOutput} and
 * {@code MarkdownOutput} arrange the {@code ReportParts} for it.
 */
public final class ComparisonReport {
    /** With more findings or scores, a page has one row for each, and no details. */
    public static final int MAX_DETAILED = 1000;

    private final ReportParts parts;
    private final TerminalOutput terminal;
    private final PageOutput page;
    private final MarkdownOutput markdown;

    /**
     * Creates a report with the caller's own sentences.
     *
     * @param sentences    empty if they would be too many, so that a table has the answer
     * @param explanations empty unless the variants were profiled
     */
    public ComparisonReport(Findings findings, SummaryRows rows, List<String> sentences,
            List<Explanation> explanations) {
        Layout layout = Layout.of(findings, sentences);
        parts = new ReportParts(findings, rows, sentences, explanations);
        terminal = new TerminalOutput(layout, parts);
        page = new PageOutput(layout, parts);
        markdown = new MarkdownOutput(layout, parts);
    }

    /**
     * Returns the report on the chosen rows. Each answer gets a sentence, if there are at most
     * {@value SummaryRows#ROOM}.
     */
    public static ComparisonReport of(Findings findings, SummaryRows rows, List<Explanation> explanations) {
        boolean fit = findings.only(FindingSummary::isAnswer).all().size() <= SummaryRows.ROOM;
        List<String> sentences = fit ? new FindingSummary(findings).sentences(FindingSummary::isAnswer) : List.of();
        return new ComparisonReport(findings, rows, sentences, explanations);
    }

    public Findings findings() {
        return parts.findings();
    }

    public List<String> sentences() {
        return parts.sentences();
    }

    public List<Explanation> explanations() {
        return parts.explanations();
    }

    /**
     * Returns the text for a terminal. What decided the answer comes last, with its explanation.
     *
     * @param baselines the chosen rows that are not about variants
     */
    public String terminal(List<Block> baselines) {
        return terminal.text(baselines);
    }

    /** Returns the remarks, the sentences and the explanations, for a terminal that has its own table. */
    public String answer() {
        return terminal.withoutTable();
    }

    /**
     * Returns the first screen of a page.
     *
     * @param pictures usually the {@link #ratios()}
     * @param variants a line for each variant that says what it is
     * @param baselines the chosen rows that are not about variants
     */
    public List<Block> opening(List<Block> pictures, List<String> variants, List<Block> baselines) {
        return page.opening(pictures, variants, baselines);
    }

    /** Returns the plot of the chosen rows, if there are any. */
    public Optional<Block.Plot> ratios() {
        return page.ratios();
    }

    /** Returns a heading, a plot and a table for each section, or one table if there are too many. */
    public List<Block> details() {
        return page.details();
    }

    /**
     * Returns the start of the text for a pull request. A gate's verdict leads its heading.
     *
     * @param baselines the chosen rows that are not about variants
     */
    public List<Block> brief(String title, List<Block> baselines) {
        return markdown.blocks(title, baselines);
    }
}
