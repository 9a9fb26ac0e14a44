package gcounter.lab.report;

import gcounter.lab.comparison.Findings;
import gcounter.lab.experiment.Explanation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The parts from which the outputs of a {@link ComparisonReport} choose. No part depends on the {@link Layout}. A part
 * with nothing to say is an empty list. Immutable.
 */
record ReportParts(Findings findings, SummaryRows rows, List<String> sentences, List<Explanation> explanations) {
    private static final String NOISE = "Unless the verdict is better or worse, the differences below may be noise.";

    FindingSummary summary() {
        return new FindingSummary(findings);
    }

    /** Returns the table of the chosen rows, with the worst first. */
    List<Block> table() {
        return tableOf(findings);
    }

    /** Returns the table without the figures that have a sentence. With {@code --all}, it keeps them. */
    List<Block> otherFigures() {
        return rows.isUnlimited() ? table() : tableOf(findings.only(finding -> !FindingSummary.isAnswer(finding)));
    }

    private List<Block> tableOf(Findings some) {
        return FindingSummary.table(rows.shownOf(summary().worstFirst(some)));
    }

    List<Block> plainSentences() {
        return paragraphs(sentences);
    }

    /** Returns the sentences as blocks that stand out. */
    List<Block> leadingSentences() {
        return sentences.stream().<Block>map(Block.Lead::new).toList();
    }

    /** Names the finding that decides a gate's status, or the largest change if the gate passes. */
    List<Block> headline() {
        return summary().headline().<Block>map(Block.Lead::new).stream().toList();
    }

    /** Counts the verdicts: "1 worse, 2 better, 0 equal, 0 can't tell." */
    List<Block> tally() {
        return List.of(new Block.Lead(summary().tally()));
    }

    /** Names the figures that got worse, but count only with {@code --fail-on}. */
    List<Block> uncountedLosses() {
        return paragraphs(summary().uncountedLosses().stream().toList());
    }

    /** Counts the rows that are left out. If there are no sentences either, it adds the {@link Tendency}. */
    List<Block> leftOut() {
        List<Block> blocks = new ArrayList<>();
        rows.leftOut().ifPresent(blocks::add);
        if (!blocks.isEmpty() && sentences.isEmpty()) {
            Tendency.of(findings).map(Block.Paragraph::new).ifPresent(blocks::add);
        }
        return blocks;
    }

    List<Block> remarks() {
        return join(List.of(paragraphs(findings.remarks()), heldBackGains()));
    }

    /** The only remark that depends on which rows are shown. */
    List<Block> heldBackGains() {
        return paragraphs(summary().heldBackGains(rows).stream().toList());
    }

    /** Returns the functions that explain the differences, if the variants were profiled. */
    List<Block> reasons() {
        if (explanations.isEmpty()) {
            return List.of();
        }
        Stream<Block> tables = explanations.stream().map(Block.Reason::new);
        return Stream.concat(Stream.of(new Block.Paragraph(NOISE)), tables).toList();
    }

    static List<Block> paragraphs(List<String> texts) {
        return texts.stream().<Block>map(Block.Paragraph::new).toList();
    }

    /** Returns all blocks, or none if they exceed the limit. */
    static List<Block> ifAtMost(int limit, List<Block> blocks) {
        return blocks.size() <= limit ? blocks : List.of();
    }

    static List<Block> join(List<List<Block>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }
}
