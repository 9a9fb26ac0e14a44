package gcounter.lab.report;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Range;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Pair;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.plot.DotPlot;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.measurement.Figure;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.Samples;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The one form in which a comparison is written: {@code speed 0.83× (0.82 to 0.84), worse}. The number is always the
 * variant's figure divided by its reference's, whatever the verdict is. Immutable.
 *
 * @param isToABound whether the reference does less than the variant has to. The ratio is then a distance, and no loss
 * @param subject    names the variant in a win or a loss, as in {@code counter is worse}; may be empty. Beside the name
 *     of a baseline, a bare "worse" would seem to be about the baseline
 */
public record RatioLabel(Comparison comparison, boolean isToABound, String subject) {
    /** Explains a plot of ratios. */
    public static final String CAPTION = "A dot is a ratio, and its bar is the 95 % confidence interval."
            + " Dashes and arrows mark values outside the axis.";

    /** Ratios in this range get a number of decimals, and the others up to three significant digits. */
    private static final Range<Double> USUAL = Range.closedOpen(0.1, 9.995);
    private static final int DECIMALS = 2;
    private static final int MAX_DECIMALS = 9;

    public RatioLabel(Comparison comparison) {
        this(comparison, false, "");
    }

    /** Returns the label of a finding. It has a subject if a side may be a baseline, as with {@code --by node}. */
    static RatioLabel of(Finding finding) {
        Pair pair = finding.pair();
        boolean hasBaselines = pair.anySide().hasBaselinesAlong(pair.inCase().axis().coordinates());
        return new RatioLabel(finding.comparison(), false, hasBaselines ? pair.variant().name() : "");
    }

    /** Returns a label that says "ours is better" or "ours is worse". */
    public static RatioLabel ofOurs(Comparison comparison) {
        return new RatioLabel(comparison, false, "ours");
    }

    /** Counts ratios by their verdicts, as in {@code 3 better, 1 worse}. */
    public static String tally(Stream<RatioLabel> ratios) {
        Comparator<RatioLabel> order =
                Comparator.comparing(RatioLabel::isToABound).thenComparing(ratio -> ratio.comparison.shownVerdict());
        Multiset<String> words = ImmutableMultiset.copyOf(ratios.sorted(order).map(RatioLabel::word).toList());
        return words.elementSet().stream().map(word -> words.count(word) + " " + word)
                .collect(Collectors.joining(", "));
    }

    /** Writes a bare ratio, such as {@code 0.83×}. */
    public static String times(double ratio) {
        return times(ratio, DECIMALS);
    }

    private static String times(double ratio, int decimals) {
        return Double.isFinite(ratio) ? number(ratio, decimals) + "×" : "–";
    }

    /** Writes a ratio with its interval, such as {@code 0.83× (0.82 to 0.84)}. */
    public static String times(Ratio ratio) {
        return times(ratio, DECIMALS);
    }

    private static String times(Ratio ratio, int decimals) {
        String interval = ratio.hasInterval() ? number(ratio.low(), decimals) + " to " + number(ratio.high(), decimals)
                : "no interval";
        return times(ratio.value(), decimals) + " (" + interval + ")";
    }

    private static String number(double ratio, int decimals) {
        if (Double.isInfinite(ratio)) {
            return "∞";
        }
        if (!USUAL.contains(ratio)) {
            return Numbers.format(ratio);
        }
        return BigDecimal.valueOf(ratio).setScale(decimals, RoundingMode.HALF_UP).toPlainString();
    }

    /** Returns as many decimals as it takes to see the reason for the verdict: 1.003×, and not 1.00×, is worse. */
    private int decimals() {
        return IntStream.rangeClosed(DECIMALS, MAX_DECIMALS)
                .filter(decimals -> comparison.isEvidentFrom(comparison.ratio().rounded(decimals)))
                .findFirst().orElse(DECIMALS);
    }

    /**
     * Returns a line such as {@code size=10, new against old: speed 0.83× (0.82 to 0.84), worse}.
     *
     * @param caseName may be empty
     */
    public String line(String caseName) {
        return after(caseName.isEmpty() ? comparison.sides() : caseName + ", " + comparison.sides());
    }

    /** Returns a line without the sides, for a place that has named them. */
    public String after(String opening) {
        return withQuantity(opening) + " " + this;
    }

    private String withQuantity(String opening) {
        return opening.isEmpty() ? comparison.noun() : opening + ": " + comparison.noun();
    }

    /**
     * Returns a row for a plot. It has no room for the subject, so the heading above it has to name the sides.
     *
     * @param caseName may be empty
     */
    public DotPlot.Row row(String caseName) {
        Ratio ratio = isTooSmallToDivide() ? Ratio.withoutInterval(1, 0) : comparison.ratio();
        DotPlot.Better better = comparison.quantity().moreIsBetter() ? DotPlot.Better.MORE : DotPlot.Better.LESS;
        String text = orFallback(times(comparison.ratio(), decimals())) + ", " + word();
        String brief = orFallback(times(ratio.value(), decimals())) + ", " + word();
        return new DotPlot.Row(withQuantity(caseName), color(), better, ratio.low(), ratio.value(), ratio.high(),
                List.of(), text, brief);
    }

    /** Returns a cell for a table that names the quantity. Its column sorts from the worst result to the best. */
    public DataTable.Mark cell() {
        return new DataTable.Mark(toString(), color(), comparison.gain().value());
    }

    /** Returns the form without the quantity. */
    @Override
    public String toString() {
        return orFallback(times(comparison.ratio(), decimals())) + ", " + verdict();
    }

    /** Returns the text of a ratio, or what takes its place if the sides can't be divided. */
    private String orFallback(String ratio) {
        if (comparison.ratio().rounds() == 0) {
            return "no ratio";
        }
        boolean hasRatio = comparison.isMeasured() && !isTooSmallToDivide();
        return hasRatio ? ratio : means();
    }

    /** Two ticks of a timer are not twice as long as one. */
    private boolean isTooSmallToDivide() {
        return comparison.isBelowResolution() && comparison.ratio().factor() > 1 + Ratio.MARGIN;
    }

    private String means() {
        Samples samples = comparison.samples();
        String unit = Figure.unitText(comparison.unit());
        String own = (Numbers.format(samples.variant().mean()) + " " + unit).strip();
        return own + " against " + Numbers.format(samples.reference().mean());
    }

    private String verdict() {
        Optional<String> invalid = comparison.invalidSide();
        if (invalid.isPresent()) {
            return "no verdict, because a test of " + invalid.get() + " is not valid";
        }
        RatioVerdict verdict = comparison.shownVerdict();
        Optional<String> flattered = comparison.flatteredSide();
        if (verdict == RatioVerdict.UNDECIDED && flattered.isPresent()) {
            return "no verdict, because " + flattered.get() + " failed more often, or fell behind";
        }
        boolean hasWinner = !isToABound && (verdict.isWin() || verdict.isLoss());
        return hasWinner && !subject.isEmpty() ? subject + " is " + word() : word();
    }

    private String word() {
        if (isToABound) {
            return "against a bound";
        }
        return switch (comparison.shownVerdict()) {
            case BETTER, FASTER -> "better";
            case WORSE, SLOWER -> "worse";
            case EQUAL -> "equal";
            case NOT_SLOWER -> "passes";
            case UNDECIDED -> comparison.invalidSide().isPresent() ? "not valid" : "can't tell";
        };
    }

    private String color() {
        if (isToABound) {
            return "slate";
        }
        return switch (comparison.shownVerdict()) {
            case BETTER, FASTER -> "green";
            case WORSE, SLOWER -> "red";
            case EQUAL, NOT_SLOWER -> "blue";
            case UNDECIDED -> "slate";
        };
    }
}
