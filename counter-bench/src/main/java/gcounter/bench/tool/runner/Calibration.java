package gcounter.bench.tool.runner;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.results.Score;
import gcounter.lab.document.text.Numbers;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.Ratio;
import gcounter.lab.stats.Ratio.Direction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * One kind of experiment whose result is known beforehand. Each experiment is stored as a JMH result whose score is the
 * measured ratio. Immutable.
 *
 * @param percent how much more CPU time the second node takes on purpose
 * @param control names the command, the flag and the figure of a {@link Kind#CONTROL}; empty for the other kinds
 */
public record Calibration(Kind kind, int percent, String control) {
    /** The name of the table, and of the benchmark in the results. */
    public static final String NAME = "calibration";
    private static final String SLOWER = "slower";
    private static final String ROW = "row";
    private static final String BURSTS = "bursts";
    private static final String CONTROL = "control";
    private static final int FIRST_ROWS = 3;
    /** A control whose interval reaches further from 1 could hide even a gross bias. */
    private static final double WIDEST_CONTROL = 0.4;
    /** One experiment in so many may be wrong. */
    private static final int EQUALS_PER_ERROR = 20;
    private static final int DIFFERENCES_PER_ERROR = 10;

    /** The way in which the extra time is spent and looked for. */
    public enum Kind {
        /** The time is spread evenly. */
        STEADY,
        /** The same, and a profile has to name the guilty function. */
        EXPLAINED,
        /** The time is spent in one burst each second, as by a collector. */
        BURSTS,
        /** There is no extra time, but the second node is named by a flag that changes nothing. */
        CONTROL
    }

    public Calibration(Kind kind, int percent) {
        this(kind, percent, "");
    }

    public static Calibration ofControl(String name) {
        return new Calibration(Kind.CONTROL, 0, name);
    }

    /**
     * Returns the stored form of an experiment.
     *
     * @param row the guilty function's row in the explanation, from 1 on; 0 if it has none
     */
    public Score score(int number, Ratio ratio, int row) {
        Map<String, String> params =
                new TreeMap<>(Map.of(SLOWER, Integer.toString(percent), "experiment", Integer.toString(number)));
        switch (kind) {
            case EXPLAINED -> params.put(ROW, Integer.toString(row));
            case BURSTS -> params.put(BURSTS, "true");
            case CONTROL -> params.put(CONTROL, control);
            default -> { }
        }
        return Score.single(NAME, params, "times", ratio.value(),
                Map.of("low", ratio.low(), "high", ratio.high(), "rounds", (double) ratio.rounds()));
    }

    private static Calibration of(Score score) {
        if (!score.param(CONTROL).isEmpty()) {
            return ofControl(score.param(CONTROL));
        }
        int percent = Integer.parseInt(score.param(SLOWER));
        if (!score.param(ROW).isEmpty()) {
            return new Calibration(Kind.EXPLAINED, percent);
        }
        return new Calibration(score.param(BURSTS).isEmpty() ? Kind.STEADY : Kind.BURSTS, percent);
    }

    private static Ratio ratio(Score score) {
        return new Ratio(score.figure(Description.SCORE).score(), score.figure("low").score(),
                score.figure("high").score(), (int) score.figure("rounds").score());
    }

    public static String word(Direction direction) {
        return switch (direction) {
            case EQUAL -> "equal";
            case MORE -> "worse";
            case LESS -> "better";
            case UNDECIDED -> "can't tell";
        };
    }

    /** Returns whether each kind of experiment was right often enough. */
    public static boolean isPassed(List<Score> scores) {
        return byCalibration(scores).entrySet().stream()
                .allMatch(each -> each.getKey().right(each.getValue()) >= each.getKey().required(each.getValue()));
    }

    private int required(List<Score> experiments) {
        int perError = percent == 0 ? EQUALS_PER_ERROR : DIFFERENCES_PER_ERROR;
        return experiments.size() - experiments.size() / perError;
    }

    private long right(List<Score> experiments) {
        if (kind == Kind.CONTROL) {
            return experiments.stream().map(Calibration::ratio).filter(Calibration::showsNoBias).count();
        }
        Direction expected = percent == 0 ? Direction.EQUAL : Direction.MORE;
        return experiments.stream().filter(score -> ratio(score).direction() == expected)
                .filter(score -> kind != Kind.EXPLAINED || isExplained(score)).count();
    }

    /**
     * A control is wrong if its whole interval lies beyond the margin. To demand "equal" would fail by chance,
     * because there are 16 such figures, and an experiment adds no rounds for the cold ones.
     */
    private static boolean showsNoBias(Ratio ratio) {
        boolean reachesMargin = ratio.low() <= 1 + Ratio.MARGIN && ratio.high() >= 1 / (1 + Ratio.MARGIN);
        return reachesMargin && ratio.isWithin(WIDEST_CONTROL);
    }

    private static boolean isExplained(Score score) {
        int row = Integer.parseInt(score.param(ROW));
        return row >= 1 && row <= FIRST_ROWS;
    }

    /** A row for each kind of experiment, the head first. */
    public static List<List<String>> rows(List<Score> scores) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("the node, compared with", "right", "required", word(Direction.EQUAL), word(Direction.MORE),
                word(Direction.LESS), word(Direction.UNDECIDED), "measured ratio of CPU times", "rounds"));
        byCalibration(scores).forEach((calibration, experiments) -> rows.add(calibration.row(experiments)));
        return rows;
    }

    private List<String> row(List<Score> experiments) {
        List<Ratio> ratios = experiments.stream().map(Calibration::ratio).toList();
        List<String> row = new ArrayList<>();
        row.add(variant());
        row.add(right(experiments) + " of " + experiments.size());
        row.add(required(experiments) + " of " + experiments.size());
        for (Direction direction : List.of(Direction.EQUAL, Direction.MORE, Direction.LESS, Direction.UNDECIDED)) {
            row.add(Long.toString(ratios.stream().filter(ratio -> ratio.direction() == direction).count()));
        }
        row.add(range(RatioLabel::times, ratios.stream().mapToDouble(Ratio::value)));
        row.add(range(Numbers::format, ratios.stream().mapToDouble(Ratio::rounds)));
        return row;
    }

    private String variant() {
        String slower = "one that takes " + percent + " % more";
        return switch (kind) {
            case STEADY -> percent == 0 ? "itself" : slower + " CPU time";
            case EXPLAINED -> slower + ", with the guilty function";
            case BURSTS -> slower + ", in bursts";
            case CONTROL -> "itself by " + control;
        };
    }

    private static String range(DoubleFunction<String> format, DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        String least = format.apply(sorted[0]);
        String most = format.apply(sorted[sorted.length - 1]);
        return least.equals(most) ? least : least + " to " + most;
    }

    private static Map<Calibration, List<Score>> byCalibration(List<Score> scores) {
        return scores.stream().filter(score -> score.key().benchmark().equals(NAME))
                .collect(Collectors.groupingBy(Calibration::of, LinkedHashMap::new, Collectors.toList()));
    }
}
