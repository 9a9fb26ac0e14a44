package gcounter.maelstrom.sweep;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import gcounter.lab.comparison.Answer;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Phase;
import gcounter.lab.comparison.Sentence;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Ratio;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares a series with its reference at one rate, round by round. Immutable.
 *
 * @param context   the words before each sentence; names the rate if the sweep has several
 * @param first     the reference's label
 * @param step      the tests of the series, in the rounds that both sides ran
 * @param reference the tests of the reference, in the same rounds
 */
@JsonIncludeProperties({"series", "first", "rate", "ratios", "kept-up"})
record SeriesComparison(String context, @JsonProperty("series") String label, String first, RateStep step,
        RateStep reference) {
    private static final double TEN = 10;

    /** Returns all comparisons of a sweep that have at least one round. */
    static List<SeriesComparison> all(Grid grid, Map<Point, TestFigures> tests) {
        return !grid.compares() ? List.of() : grid.rates().stream()
                .flatMap(rate -> grid.series().stream().skip(1).map(series -> of(grid, tests, series, rate)))
                .filter(comparison -> !comparison.step.tests().isEmpty()).toList();
    }

    static SeriesComparison of(Grid grid, Map<Point, TestFigures> tests, Series series, double rate) {
        Series reference = series.reference(grid.series());
        List<TestFigures> own = grid.rounds(series, rate, tests);
        List<TestFigures> theirs = grid.rounds(reference, rate, tests);
        int rounds = Math.min(own.size(), theirs.size());
        return new SeriesComparison(grid.hasOneRate() ? "" : "At " + Numbers.format(rate) + "/s: ",
                series.label(grid.series()), reference.label(grid.series()), new RateStep(rate, own.subList(0, rounds)),
                new RateStep(rate, theirs.subList(0, rounds)));
    }

    @JsonProperty
    double rate() {
        return step.rate();
    }

    @JsonProperty("kept-up")
    boolean keptUp() {
        return step.keptUp() && reference.keptUp();
    }

    @JsonProperty
    Map<SweepFigure, Ratio> ratios() {
        Map<SweepFigure, Ratio> ratios = new EnumMap<>(SweepFigure.class);
        Stream.of(SweepFigure.values()).forEach(figure -> ratios.put(figure, in(figure, Phase.UNNAMED).ratio()));
        return ratios;
    }

    Comparison in(SweepFigure figure, Phase phase) {
        return new Comparison(figure.quantity(), phase, side(label, step, figure), side(first, reference, figure));
    }

    private static Comparison.Side side(String name, RateStep step, SweepFigure figure) {
        double[] values = step.tests().stream().mapToDouble(test -> test.get(figure)).toArray();
        return new Comparison.Side(name, new ForkValues(values));
    }

    /** At a rate that both sides carry, they differ in its cost. Beyond that, they differ in how much they carry. */
    Answer answer() {
        Comparison cold = in(SweepFigure.COLD_CPU, Phase.COLD);
        Comparison warm = in(SweepFigure.WARM_CPU, Phase.WARM);
        Phase whole = cold.isMeasured() ? Phase.WHOLE : Phase.UNNAMED;
        Comparison cpu = warm.isMeasured() ? warm : in(SweepFigure.CPU, whole);
        Comparison cost = cpu.isMeasured() ? cpu : in(SweepFigure.P50, whole);
        return new Answer(context, keptUp() ? cost : in(SweepFigure.THROUGHPUT, whole), cold, cpu);
    }

    /** Returns its row in the table of ratios. */
    List<String> row(List<SweepFigure> columns) {
        return Stream.concat(Stream.of(label, Numbers.format(rate()), Integer.toString(step.tests().size())),
                columns.stream().map(ratios()::get).map(SeriesComparison::text)).toList();
    }

    /** Returns the head of that table, which all comparisons with the same reference share. */
    List<String> head(List<SweepFigure> columns) {
        return Stream.concat(Stream.of("times " + first, "#at /s", "#rounds"),
                columns.stream().map(column -> "#" + column.figure().heading())).toList();
    }

    private static String text(Ratio ratio) {
        if (ratio.rounds() == 0) {
            return "–";
        }
        // An interval that spans a factor of ten is not worth printing.
        boolean known = ratio.low() * TEN > ratio.high();
        return Sentence.times(ratio.value()) + (known
                ? " (" + Sentence.times(ratio.low()) + " – " + Sentence.times(ratio.high()) + ")" : " (?)");
    }
}
