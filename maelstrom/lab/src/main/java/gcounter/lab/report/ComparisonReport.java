package gcounter.lab.report;

import com.google.common.base.Ascii;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.OverallVerdict;
import gcounter.lab.comparison.Pair;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.stats.RatioVerdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The report on findings, as blocks for the renderers. It is the same for two runs, for the variants of one and for the
 * series of a sweep. Without a threshold, the answer is in its sentences. With one, it is in a table of what failed,
 * and in the count of the verdicts. Immutable.
 *
 * @param sentences    usually those of {@link Sentences}
 * @param explanations empty unless the variants were profiled
 */
public record ComparisonReport(Findings findings, List<String> sentences, List<Explanation> explanations) {
    /** More sentences would push the picture off the first screen, or the verdicts off a terminal. */
    private static final int MAX_LEADS = 2;
    /** With more sentences, the Markdown has only its table. */
    private static final int MAX_BRIEF_SENTENCES = 4;
    /** With more sentences, a page folds them. */
    private static final int MAX_OPEN_SENTENCES = 8;
    /** With more sections, a gate's page folds those in which nothing has changed. */
    private static final int MAX_OPEN_SECTIONS = 4;
    /** A page draws so many ratios. Each drawing is far larger than its rows in a table. */
    private static final int MAX_DRAWN = 100;
    /** A page draws so many sections, which is enough to compare two runs of {@code bench full}. */
    private static final int MAX_SECTIONS = 150;
    /** With more findings or scores, a page has one row for each, and no details. */
    public static final int MAX_DETAILED = 1000;

    private FindingSummary summary() {
        return new FindingSummary(findings);
    }

    private boolean hasThreshold() {
        return findings.gate().hasThreshold();
    }

    /** Returns whether a few sentences can lead. If a gate does not pass, only the finding that decided it leads. */
    private boolean areSentencesEnough(int most) {
        return sentences.size() <= most && (!hasThreshold() || findings.outcome() == OverallVerdict.NOT_SLOWER);
    }

    /**
     * Returns the text for a terminal. What decided the answer comes last, with its explanation.
     *
     * @param listsAll whether the table has every finding
     */
    public String terminal(boolean listsAll) {
        FindingSummary summary = summary();
        long stated = findings.all().stream().filter(Sentences::isStated).count();
        boolean isTallied = hasThreshold() || stated > FindingSummary.MAX_ROWS;
        List<Block> blocks = new ArrayList<>();
        if (listsAll) {
            blocks.addAll(summary.table(findings.failuresFirst()));
        } else if (isTallied) {
            blocks.addAll(summary.leadingTable());
        } else {
            blocks.addAll(summary.table(notImpliedBySentences(summary.notable())));
        }
        blocks.addAll(paragraphs(findings.remarks()));
        summary.uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        if (!isTallied || areSentencesEnough(MAX_LEADS)) {
            blocks.addAll(paragraphs(sentences));
        } else if (findings.outcome() != OverallVerdict.NOT_SLOWER) {
            summary.headline().map(Block.Lead::new).ifPresent(blocks::add);
        }
        blocks.addAll(reasons());
        if (isTallied) {
            blocks.add(new Block.Lead(summary.tally()));
        }
        return TextRenderer.render(blocks);
    }

    /** A figure with a sentence needs no row. Neither does one that counts and agrees with the decisive one. */
    private List<Finding> notImpliedBySentences(List<Finding> some) {
        Map<Pair, RatioVerdict> decisive = new HashMap<>();
        findings.only(Finding::isDecisive).all().forEach(one -> decisive.put(one.pair(), one.verdict()));
        Predicate<Finding> followsTheDecisive =
                one -> one.pair().counted().contains(one.figure()) && one.verdict() == decisive.get(one.pair());
        return some.stream().filter(followsTheDecisive.or(Sentences::isStated).negate()).toList();
    }

    /** Returns the remarks, the sentences and the explanations, for a terminal that has its own table. */
    public String answer() {
        return TextRenderer.render(Stream.of(paragraphs(findings.remarks()), paragraphs(sentences), reasons())
                .flatMap(List::stream).toList());
    }

    private List<Block> reasons() {
        return explanations.stream().<Block>map(Block.Reason::new).toList();
    }

    /**
     * Returns the first screen of a page.
     *
     * @param pictures usually the {@link #ratios()}
     * @param variants a line for each variant that says what it is
     */
    public List<Block> opening(List<Block> pictures, List<String> variants) {
        List<Block> blocks = new ArrayList<>();
        boolean isBrief = areSentencesEnough(MAX_LEADS);
        if (hasThreshold()) {
            summary().headline().map(Block.Lead::new).ifPresent(blocks::add);
            blocks.add(new Block.Lead(summary().tally()));
            summary().uncountedLosses().map(Block.Paragraph::new).ifPresent(blocks::add);
        }
        if (isBrief) {
            blocks.addAll(leads());
        }
        blocks.addAll(pictures);
        if (!isBrief) {
            List<Block> lines = paragraphs(sentences);
            boolean folds = hasThreshold() || lines.size() > MAX_OPEN_SENTENCES;
            blocks.addAll(folds ? List.of(new Block.Folded("The main ratios, line by line", lines)) : lines);
        }
        blocks.addAll(paragraphs(variants));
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

    /** Returns the plot of the ratios: the leading ones if the gate has found any, and otherwise all. */
    public Optional<Block.Plot> ratios() {
        List<Finding> leading = hasThreshold() ? summary().leading() : List.of();
        List<Finding> shown = !leading.isEmpty() ? leading : findings.all().stream()
                .filter(finding -> finding.comparison().hasBothSides())
                .filter(finding -> finding.isLarge() || !finding.comparison().quantity().equals(Quantity.ALLOCATION))
                .toList();
        String caption = RatioLabel.CAPTION;
        if (shown.size() > MAX_DRAWN) {
            caption = "The largest " + MAX_DRAWN + " of " + shown.size() + " changes, slowdowns first. " + caption;
            shown = shown.stream().sorted(Finding.FAILURES_FIRST).limit(MAX_DRAWN).toList();
        }
        boolean hasOneFigureEach = shown.stream().map(Finding::pair).distinct().count() == shown.size();
        DotPlot plot = DotPlot.ofRatios("The variants against their references", Double.POSITIVE_INFINITY);
        for (Finding finding : shown) {
            RatioLabel ratio = new RatioLabel(finding.comparison());
            String caseName = findings.label(finding.pair());
            String sides = finding.comparison().sides();
            if (hasOneFigureEach) {
                plot.add(sides, ratio.row(caseName));
            } else {
                plot.add(caseName + ", " + sides, ratio.row(""));
            }
        }
        return shown.isEmpty() ? Optional.empty() : Optional.of(new Block.Plot(plot, caption));
    }

    /** Returns a heading, a plot and a table for each section, or one table if there are too many. */
    public List<Block> details() {
        List<Section> sections = Section.of(findings.all());
        if (sections.size() > MAX_SECTIONS || findings.all().size() > MAX_DETAILED) {
            List<Finding> all = findings.failuresFirst();
            return List.of(new Block.Folded("All " + all.size() + " comparisons", summary().table(all)));
        }
        boolean folds = hasThreshold() && sections.size() > MAX_OPEN_SECTIONS;
        Set<Finding> leading = Set.copyOf(summary().leading());
        List<Block> open = new ArrayList<>();
        List<Block> folded = new ArrayList<>();
        for (Section section : sections) {
            List<Block> blocks = folds && section.findings().stream().noneMatch(leading::contains) ? folded : open;
            SectionDetails details = new SectionDetails(section);
            blocks.add(new Block.Heading(section.label(findings.labels())));
            blocks.add(details.plot());
            blocks.addAll(ForkPlots.withFootnote(details.table()));
        }
        if (!folded.isEmpty()) {
            long count = folded.stream().filter(Block.Heading.class::isInstance).count();
            open.add(new Block.Folded("Not slower, or can't tell: " + count + " more", folded));
        }
        return open;
    }

    /** Returns the start of the text for a pull request. A gate's verdict leads its heading. */
    public List<Block> brief(String title) {
        List<Block> blocks = new ArrayList<>();
        String verdict = findings.outcome().words() + ": ";
        blocks.add(new Block.Heading(hasThreshold() ? verdict + Ascii.toLowerCase(title) : title));
        if (hasThreshold()) {
            blocks.add(new Block.Paragraph(summary().tally()));
        }
        summary().headline().map(Block.Lead::new).ifPresent(blocks::add);
        if (areSentencesEnough(MAX_BRIEF_SENTENCES)) {
            blocks.addAll(leads());
        }
        return blocks;
    }

    private static List<Block> paragraphs(List<String> texts) {
        return texts.stream().<Block>map(Block.Paragraph::new).toList();
    }
}
