package gcounter.lab.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Multimaps;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Comparison.Flaw;
import gcounter.lab.comparison.Comparison.Side;
import gcounter.lab.comparison.Standard;
import gcounter.lab.comparison.TwoSides;
import gcounter.lab.measurement.Phase;
import gcounter.lab.report.SummaryRows.Row;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.RatioVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the rule on random results of many sizes and mixtures. A failure names its seed. */
class SummaryRowsTest {
    private static final int SEEDS = 200;
    private static final int[] SIZES = {0, 1, 5, 20, 21, 40, 150};
    /** The largest p that is significant. It is as strict as Holm's correction, so some clear losses stay open. */
    private static final double LEVEL = 0.001;
    private static final Standard GATE = new Standard(OptionalDouble.of(5), LEVEL);

    private static final Predicate<Row> LOSS = row -> row.comparison().shownVerdict().isLoss();
    private static final Predicate<Row> WIN = row -> row.comparison().shownVerdict().isWin();
    private static final Predicate<Row> OPEN = row -> row.comparison().shownVerdict() == RatioVerdict.UNDECIDED;
    private static final Predicate<Row> CLEAR_LOSS = row -> row.comparison().isClearLoss();
    private static final Predicate<Row> LARGE_PASS =
            row -> row.comparison().shownVerdict() == RatioVerdict.NOT_SLOWER && row.comparison().isLarge();
    private static final Comparator<Row> BY_SIZE = Comparator.comparingDouble(row -> row.comparison().size());

    private static void forEachSeed(Consumer<SplittableRandom> property) {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                property.accept(new SplittableRandom(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static List<Row> variants(SplittableRandom random) {
        return rows(random, List.of(""));
    }

    private static List<Row> baselines(SplittableRandom random) {
        return rows(random, IntStream.rangeClosed(0, random.nextInt(15)).mapToObj(i -> "baseline " + i).toList());
    }

    private static List<Row> rows(SplittableRandom random, List<String> baselines) {
        int size = SIZES[random.nextInt(SIZES.length)];
        double bias = random.nextDouble(-1, 1);
        double changedShare = random.nextDouble(1.2);
        double noisyShare = random.nextDouble(-0.2, 1);
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            double ratio = random.nextDouble() < changedShare ? Math.exp(bias + random.nextDouble(-1, 1)) : 1;
            double noise = random.nextDouble() < noisyShare ? random.nextDouble(0.03, 0.3) : 0.001;
            Side variant = new Side("new", new ForkValues(ratio / (1 + noise), ratio, ratio * (1 + noise)), Flaw.NONE);
            Side reference = new Side("old", new ForkValues(1, 1, 1), Flaw.NONE);
            Comparison comparison = new Comparison(TwoSides.CPU, "us", Phase.UNNAMED, variant, reference);
            String baseline = baselines.get(random.nextInt(baselines.size()));
            rows.add(new Row("case " + i, new RatioLabel(comparison.atLevel(LEVEL)), baseline, true));
        }
        return rows;
    }

    /** Lets a random share of the figures count for a gate. */
    private static List<Row> underAGate(List<Row> rows, SplittableRandom random) {
        double countedShare = random.nextDouble(1.5);
        List<Row> gated = new ArrayList<>();
        for (Row row : rows) {
            RatioLabel ratio = new RatioLabel(row.comparison().judgedBy(GATE));
            gated.add(new Row(row.caseName(), ratio, "", random.nextDouble() < countedShare));
        }
        return gated;
    }

    private static List<Row> shown(List<Row> rows) {
        return new SummaryRows(List.of(rows), SummaryRows.ROOM).shownOf(rows);
    }

    private static List<Row> only(List<Row> rows, Predicate<Row> isWanted) {
        return rows.stream().filter(isWanted).toList();
    }

    @Test
    void eachPartThatFitsIsShownWhole() {
        forEachSeed(random -> {
            List<List<Row>> parts = List.of(variants(random), baselines(random));
            int size = parts.stream().mapToInt(List::size).max().orElseThrow();
            SummaryRows chosen = new SummaryRows(parts, random.nextBoolean() ? size : SummaryRows.UNLIMITED);

            parts.forEach(part -> assertThat(chosen.shownOf(part)).isEqualTo(part));
            assertThat(chosen.leftOut()).isEmpty();
        });
    }

    @Test
    void theCountOfSeveralTopicsSaysThatItCoversThemAll() {
        Side side = new Side("same", new ForkValues(0.999, 1, 1.001), Flaw.NONE);
        RatioLabel equal = new RatioLabel(new Comparison(TwoSides.CPU, "us", Phase.UNNAMED, side, side).atLevel(LEVEL));
        List<Row> first = List.of(new Row("a", equal, "lock", false), new Row("b", equal, "lock", false));
        List<Row> second = List.of(new Row("c", equal, "queue", false));

        assertThat(new SummaryRows(List.of(first), 1).leftOut())
                .contains(new Block.Paragraph("Left out: 1 equal; --all lists them."));
        assertThat(new SummaryRows(List.of(first, second), 1).leftOut())
                .contains(new Block.Paragraph("Left out of all sections above: 1 equal; --all lists them."));
    }

    @Test
    void aLaterPartTakesNoRowFromAnEarlierOne() {
        forEachSeed(random -> {
            List<Row> first = variants(random);
            SummaryRows chosen = new SummaryRows(List.of(first, baselines(random)), SummaryRows.ROOM);

            assertThat(chosen.shownOf(first)).isEqualTo(shown(first));
        });
    }

    @Test
    void aLongPartAfterAFullOneShowsOnlyItsExtremesAndEachBaseline() {
        forEachSeed(random -> {
            List<Row> first = variants(random);
            List<Row> later = baselines(random);
            List<Row> shown = new SummaryRows(List.of(first, later), SummaryRows.ROOM).shownOf(later);

            if (shown(first).size() >= SummaryRows.ROOM && later.size() > SummaryRows.ROOM) {
                Collection<Collection<Row>> byBaseline = Multimaps.index(shown, Row::baseline).asMap().values();
                List<Row> besideOthers =
                        byBaseline.stream().filter(rows -> rows.size() > 1).flatMap(Collection::stream).toList();
                assertThat(only(shown, LOSS)).map(Row::baseline).doesNotHaveDuplicates();
                assertThat(only(shown, WIN)).map(Row::baseline).doesNotHaveDuplicates();
                assertThat(only(besideOthers, OPEN)).hasSizeLessThanOrEqualTo(2);
            }
        });
    }

    @Test
    void withoutAGateATableHasTheLossesThenTheOpenResultsThenTheWins() {
        forEachSeed(random -> {
            List<Row> table = variants(random).stream()
                    .map(row -> new Row(row.caseName(), row.ratio(), "", random.nextBoolean()))
                    .sorted(SummaryRows.WORST_FIRST).toList();

            List<Row> changes = Stream.of(LOSS, OPEN, WIN).flatMap(kind -> table.stream().filter(kind)).toList();
            assertThat(table.subList(0, changes.size())).isEqualTo(changes);
        });
    }

    @Test
    void theRowsThatDecideAGateComeFirst() {
        forEachSeed(random -> {
            List<Row> rows = underAGate(variants(random), random);
            Stream<Row> failures = only(rows, LOSS.and(Row::counts)).stream().sorted(BY_SIZE.reversed());
            Stream<Row> clear = only(rows, OPEN.and(CLEAR_LOSS).and(Row::counts)).stream().sorted(BY_SIZE.reversed());
            List<Row> losses = Stream.concat(failures, clear).limit(SummaryRows.MAX_LOSSES).toList();
            List<Row> open = only(rows, OPEN.and(Row::counts));
            Predicate<Row> decides = LOSS.or(OPEN).and(Row::counts);

            List<Row> table = shown(rows).stream().sorted(SummaryRows.WORST_FIRST).toList();

            assertThat(table.subList(0, losses.size())).isEqualTo(losses);
            assertThat(table).isSortedAccordingTo(Comparator.comparing(decides.negate()::test));
            open.stream().min(SummaryRows.WORST_FIRST).ifPresent(worst -> assertThat(table).contains(worst));
        });
    }

    @Test
    void underAGateEachVerdictHasAShareAmongFiguresThatCountAndAmongOthers() {
        forEachSeed(random -> {
            List<Row> rows = underAGate(variants(random), random);
            List<List<Row>> groups = Stream.of(LOSS, OPEN, WIN, LARGE_PASS)
                    .flatMap(kind -> Stream.of(kind.and(Row::counts), kind.and(Predicate.not(Row::counts))))
                    .map(isInGroup -> only(rows, isInGroup)).filter(group -> !group.isEmpty()).toList();
            int extremesOutOfTurn = 4; // the largest and the riskiest of both groups of open results
            List<Row> shown = shown(rows);

            for (List<Row> group : groups) {
                int share = (SummaryRows.ROOM - extremesOutOfTurn) / groups.size();
                Row largest = Collections.max(group, BY_SIZE);
                assertThat(only(shown, group::contains)).hasSizeGreaterThanOrEqualTo(Math.min(group.size(), share))
                        .anyMatch(row -> BY_SIZE.compare(row, largest) == 0);
            }
        });
    }

    @Test
    void lossesWinsAndOpenResultsShareTheRoomEvenly() {
        forEachSeed(random -> {
            List<Row> rows = variants(random);
            List<Row> shown = shown(rows);
            int changes = only(rows, LOSS.or(WIN).or(OPEN)).size();

            assertThat(only(shown, LOSS.or(WIN).or(OPEN))).hasSize(Math.min(changes, SummaryRows.ROOM));
            for (Predicate<Row> kind : List.of(LOSS, WIN, OPEN)) {
                int share = Math.min(only(rows, kind).size(), SummaryRows.ROOM / 3);
                assertThat(only(shown, kind)).hasSizeGreaterThanOrEqualTo(share);
            }
        });
    }

    @Test
    void theLargestWinAndLossAgainstEachBaselineAreShownEvenWithoutRoom() {
        forEachSeed(random -> {
            List<Row> rows = baselines(random);
            List<Row> shown = new SummaryRows(List.of(rows), 0).shownOf(rows);

            for (Collection<Row> ofBaseline : Multimaps.index(rows, Row::baseline).asMap().values()) {
                assertThat(shown).containsAnyElementsOf(ofBaseline);
                ofBaseline.stream().filter(WIN).max(BY_SIZE).ifPresent(row -> assertThat(shown).contains(row));
                ofBaseline.stream().filter(LOSS).max(BY_SIZE).ifPresent(row -> assertThat(shown).contains(row));
            }
        });
    }

    @Test
    void onlyTheLargestAndTheRiskiestOpenResultDisplaceAClearLoss() {
        forEachSeed(random -> {
            List<Row> rows = variants(random);
            List<Row> open = only(rows, OPEN);
            List<Row> shown = shown(rows).stream().filter(OPEN).sorted(SummaryRows.WORST_FIRST).toList();
            double largest = open.stream().mapToDouble(row -> row.comparison().size()).max().orElse(0);
            Predicate<Row> isLargest = row -> row.comparison().size() == largest;

            assertThat(shown).isSortedAccordingTo(Comparator.comparing(CLEAR_LOSS.negate()::test));
            assertThat(only(shown, isLargest).isEmpty()).isEqualTo(open.isEmpty());
            if (!shown.containsAll(only(open, CLEAR_LOSS))) {
                Row riskiest = Collections.max(open, Comparator.comparingDouble(Row::weight));
                assertThat(shown).contains(riskiest).allMatch(CLEAR_LOSS.or(isLargest).or(riskiest::equals));
            }
        });
    }

    @Test
    void oneLineCountsTheOtherRowsByVerdict() {
        Map<String, Predicate<Row>> verdicts =
                Map.of("worse", LOSS, "better", WIN, "can't tell", OPEN, "equal", LOSS.or(WIN).or(OPEN).negate());
        forEachSeed(random -> {
            List<Row> rows = baselines(random);
            SummaryRows chosen = new SummaryRows(List.of(rows), SummaryRows.ROOM);
            List<Row> others = only(rows, Predicate.not(chosen.shownOf(rows)::contains));
            String line = TextRenderer.render(chosen.leftOut().stream().toList());

            assertThat(line.contains("--all")).isEqualTo(!others.isEmpty());
            verdicts.forEach((word, kind) -> {
                int count = only(others, kind).size();
                assertThat(line.contains(" " + count + " " + word)).as("%s in %s", word, line).isEqualTo(count > 0);
            });
        });
    }
}
