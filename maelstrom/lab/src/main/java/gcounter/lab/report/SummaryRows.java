package gcounter.lab.report;

import com.google.common.collect.Multimaps;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.stats.Ratio;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the rows of a summary, for the terminal, the text, the Markdown and the page. Immutable.
 *
 * <p>The rows come in parts, the most important first. A part is shown whole if it fits behind the earlier ones.
 * Otherwise its losses, open results and wins take turns, the largest first, until such rows fill the room. Some rows
 * are {@linkplain #guaranteed guaranteed}, even without room.
 */
public final class SummaryRows {
    /** More rows would bury the rest of a pull request. */
    public static final int ROOM = 20;
    /** The room that {@code --all} gives. */
    public static final int UNLIMITED = Integer.MAX_VALUE;
    /** With more rows, the Markdown might not fit into a comment on a pull request. */
    static final int MAX_FAILURES = 100;

    /** The order of a table. Its first row is thus the one that decides a gate's status. */
    static final Comparator<Row> WORST_FIRST = Comparator.comparing(Row::kind)
            .thenComparing(row -> !row.isOpenClearLoss())
            .thenComparingDouble(row -> -row.weight());
    private static final Comparator<Row> ORDER_OF_TURNS = Comparator.comparing((Row row) -> !row.isOpenClearLoss())
            .thenComparingDouble(row -> -Math.max(row.size(), row.weight()));

    private final Set<Comparison> shown = new HashSet<>();
    private final List<Row> leftOut;
    private final int room;
    /** The losses, open results and wins among the shown rows. Only the constructor counts them. */
    private int changes;

    private enum Kind { LOSS, OPEN, WIN, SAME }

    /** Identifies the rows that share a turn. */
    private record Group(Kind kind, String baseline) {}

    /**
     * A comparison that a summary may show.
     *
     * @param baseline describes the baseline; empty for a variant and its reference
     * @param fails    whether it fails a gate
     */
    public record Row(String caseName, RatioLabel ratio, String baseline, boolean fails) {
        Comparison comparison() {
            return ratio.comparison();
        }

        private Kind kind() {
            return switch (comparison().shownVerdict()) {
                case WORSE, SLOWER -> Kind.LOSS;
                case UNDECIDED -> Kind.OPEN;
                case BETTER, FASTER -> Kind.WIN;
                case EQUAL, NOT_SLOWER -> Kind.SAME;
            };
        }

        private Group group() {
            return new Group(kind(), kind() == Kind.LOSS || kind() == Kind.WIN ? baseline : "");
        }

        private boolean isOpenClearLoss() {
            return kind() == Kind.OPEN && comparison().isClearLoss();
        }

        private double size() {
            return comparison().size();
        }

        /** An unclear result weighs as much as the worse end of its interval, because its ratio may hide a collapse. */
        double weight() {
            Ratio gain = comparison().gain();
            double worstGain = gain.hasInterval() ? gain.low() : gain.value();
            boolean isUnclear = kind() == Kind.OPEN && !isOpenClearLoss();
            return isUnclear && !Double.isNaN(worstGain) ? 1 / worstGain : size();
        }
    }

    /** @param room the number of rows for all parts together */
    public SummaryRows(List<List<Row>> parts, int room) {
        this.room = room;
        for (List<Row> part : parts) {
            if (part.size() <= room - shown.size()) {
                part.forEach(this::show);
            } else {
                share(part);
            }
        }
        leftOut = parts.stream().flatMap(List::stream).filter(row -> !shows(row.comparison())).toList();
    }

    private void share(List<Row> part) {
        List<Row> sorted = part.stream().sorted(ORDER_OF_TURNS).toList();
        Collection<List<Row>> groups = Multimaps.asMap(Multimaps.index(sorted, Row::group)).values();
        guaranteed(part, groups).forEach(this::show);
        for (int turn = 0; turn < room; turn++) {
            for (List<Row> group : groups) {
                if (changes < room && turn < group.size() && group.get(turn).kind() != Kind.SAME) {
                    show(group.get(turn));
                }
            }
        }
    }

    /** Returns a gate's failures, the extremes of each group, and a row for each other baseline. */
    private static List<Row> guaranteed(List<Row> part, Collection<List<Row>> groups) {
        List<Row> worstFirst = part.stream().sorted(WORST_FIRST).toList();
        List<Row> rows = new ArrayList<>(worstFirst.stream().filter(Row::fails).limit(MAX_FAILURES).toList());
        for (List<Row> group : groups) {
            rows.add(Collections.min(group, WORST_FIRST));
            rows.add(Collections.max(group, Comparator.comparingDouble(Row::size)));
            rows.add(Collections.max(group, Comparator.comparingDouble(Row::weight)));
        }
        for (Row row : worstFirst) {
            if (rows.stream().map(Row::baseline).noneMatch(row.baseline::equals)) {
                rows.add(row);
            }
        }
        return rows;
    }

    private void show(Row row) {
        if (shown.add(row.comparison()) && row.kind() != Kind.SAME) {
            changes++;
        }
    }

    boolean isUnlimited() {
        return room == UNLIMITED;
    }

    boolean shows(Comparison comparison) {
        return shown.contains(comparison);
    }

    /** Returns those of the rows that are shown, in their order. */
    public List<Row> shownOf(List<Row> rows) {
        return rows.stream().filter(row -> shows(row.comparison())).toList();
    }

    /** Returns the line that counts the other rows, if there are any. */
    public Optional<Block> leftOut() {
        String line = "Left out: " + RatioLabel.tally(leftOut.stream().map(Row::ratio)) + "; --all lists them.";
        return leftOut.isEmpty() ? Optional.empty() : Optional.of(new Block.Paragraph(line));
    }
}
