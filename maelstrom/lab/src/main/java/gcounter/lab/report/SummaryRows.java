package gcounter.lab.report;

import com.google.common.collect.Multimaps;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.stats.Ratio;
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
 * <p>The rows come in parts, which may overlap. A short part is shown whole. In a longer one, losses, open results and
 * wins take turns, until they fill the room that the earlier parts have left. Even without room, the extremes of each
 * kind have a row, and so has each failure of a gate and each baseline.
 */
public final class SummaryRows {
    /** More rows would bury the rest of a pull request. */
    public static final int ROOM = 20;
    /** The room that {@code --all} gives. */
    public static final int UNLIMITED = Integer.MAX_VALUE;
    /** With more rows, the Markdown might not fit into a comment on a pull request. */
    static final int MAX_FAILURES = 100;

    private static final Comparator<Row> BY_PRIORITY = Comparator.comparing((Row row) -> !row.decides())
            .thenComparing(Row::kind)
            .thenComparing(row -> !row.isOpenClearLoss());
    /** The order of a table. Its first row is thus the one that decides a gate's status. */
    static final Comparator<Row> WORST_FIRST = BY_PRIORITY.thenComparingDouble(row -> -row.weight());
    /** Unlike in a table, an open gain is as important as an open loss of its size. */
    private static final Comparator<Row> ORDER_OF_TURNS =
            BY_PRIORITY.thenComparingDouble(row -> -Math.max(row.size(), row.weight()));

    private final Set<Comparison> shown = new HashSet<>();
    private final List<List<Row>> parts;
    private final int room;

    private enum Kind { LOSS, OPEN, WIN, SAME }

    /** Whether a row keeps a gate from passing, counts for the overall verdict without doing so, or only informs. */
    public enum Role { DECIDES, COUNTS, INFORMS }

    /** Identifies the rows that share a turn. Roles have their own, so that no allocation pushes out a time. */
    private record Group(Kind kind, Role role, String baseline) {}

    /**
     * A comparison that a summary may show.
     *
     * @param baseline describes the baseline; empty for a variant and its reference
     */
    public record Row(String caseName, RatioLabel ratio, String baseline, Role role) {
        Comparison comparison() {
            return ratio.comparison();
        }

        /** A large change that only passes a gate is open, because it may be a win. */
        private Kind kind() {
            return switch (comparison().shownVerdict()) {
                case WORSE, SLOWER -> Kind.LOSS;
                case UNDECIDED -> Kind.OPEN;
                case BETTER, FASTER -> Kind.WIN;
                case EQUAL, NOT_SLOWER -> comparison().isLarge() ? Kind.OPEN : Kind.SAME;
            };
        }

        private Group group() {
            return new Group(kind(), role, kind() == Kind.OPEN ? "" : baseline);
        }

        boolean decides() {
            return role == Role.DECIDES;
        }

        private boolean fails() {
            return decides() && kind() == Kind.LOSS;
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

    /** @param room the most rows of a short part */
    public SummaryRows(List<List<Row>> parts, int room) {
        this.parts = parts;
        this.room = room;
        for (List<Row> part : parts) {
            Collection<Row> rows = part.size() <= room ? part : select(part, room - shown.size());
            rows.forEach(row -> shown.add(row.comparison()));
        }
    }

    private static Set<Row> select(List<Row> part, int room) {
        Set<Row> rows = share(part, room);
        List<Row> worstFirst = part.stream().sorted(WORST_FIRST).toList();
        worstFirst.stream().filter(Row::fails).limit(MAX_FAILURES).forEach(rows::add);
        for (Row row : worstFirst) {
            if (!row.baseline.isEmpty() && rows.stream().map(Row::baseline).noneMatch(row.baseline::equals)) {
                rows.add(row);
            }
        }
        return rows;
    }

    private static Set<Row> share(List<Row> part, int room) {
        List<Row> changes = part.stream().filter(row -> row.kind() != Kind.SAME).sorted(ORDER_OF_TURNS).toList();
        Collection<List<Row>> groups = Multimaps.asMap(Multimaps.index(changes, Row::group)).values();
        Set<Row> rows = new HashSet<>();
        for (List<Row> group : groups) {
            rows.add(Collections.min(group, WORST_FIRST));
            rows.add(Collections.max(group, Comparator.comparingDouble(Row::size)));
            rows.add(Collections.max(group, Comparator.comparingDouble(Row::weight)));
        }
        for (int turn = 0; turn < room; turn++) {
            for (List<Row> group : groups) {
                if (rows.size() < room && turn < group.size()) {
                    rows.add(group.get(turn));
                }
            }
        }
        return rows;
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
        List<Row> leftOut = parts.stream().flatMap(List::stream).distinct().filter(row -> !shows(row.comparison()))
                .toList();
        String line = "Left out: " + RatioLabel.tally(leftOut.stream().map(Row::ratio)) + "; --all lists them.";
        return leftOut.isEmpty() ? Optional.empty() : Optional.of(new Block.Paragraph(line));
    }
}
