package gcounter.bench.runner;

import gcounter.bench.experiment.Conclusion;
import gcounter.bench.experiment.Conclusion.Kind;
import gcounter.bench.results.Score;
import gcounter.bench.stats.Ratio;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Judges and tabulates the experiments of a calibration. Each is stored as a JMH result whose score is the measured
 * ratio. Stateless.
 */
public final class Calibration {
    /** The name of the table, and of the benchmark in the results. */
    public static final String NAME = "calibration";

    private static final String SLOWER = "slower";
    private static final String ROW = "row";
    private static final int FIRST_ROWS = 3;
    private static final double EQUALS_FOUND = 19.0 / 20;
    private static final double DIFFERENCES_FOUND = 9.0 / 10;

    private Calibration() {
    }

    /**
     * Returns the stored form of an experiment.
     *
     * @param percent how much more CPU time the second node took on purpose
     * @param row     the guilty function's row in the explanation, from 1 on; 0 if missing; empty without a profile
     */
    public static Score score(int percent, int number, Ratio ratio, OptionalInt row) {
        Map<String, String> params =
                new TreeMap<>(Map.of(SLOWER, Integer.toString(percent), "experiment", Integer.toString(number)));
        row.ifPresent(found -> params.put(ROW, Integer.toString(found)));
        return Score.single(NAME, params, "times", ratio.value(),
                Map.of("low", ratio.low(), "high", ratio.high(), "rounds", (double) ratio.rounds()));
    }

    public static String word(Kind kind) {
        return switch (kind) {
            case EQUAL -> "no difference";
            case MORE -> "takes more";
            case LESS -> "takes less";
            case UNDECIDED -> "can't tell";
        };
    }

    private static Ratio ratio(Score score) {
        return new Ratio(figure(score, Score.MEAN), figure(score, "low"), figure(score, "high"),
                (int) figure(score, "rounds"));
    }

    private static double figure(Score score, String name) {
        return score.values(name) == null ? Double.NaN : score.values(name).mean();
    }

    /** Whether a node equals itself in 19 of 20 experiments, and a slower one is found in 9 of 10. */
    public static boolean isPassed(List<Score> scores) {
        return byHandicap(scores).stream().allMatch(same -> same.stream().filter(Calibration::isRight).count()
                >= (isEqual(same.get(0)) ? EQUALS_FOUND : DIFFERENCES_FOUND) * same.size());
    }

    private static boolean isRight(Score score) {
        int row = isProfiled(score) ? Integer.parseInt(score.param(ROW)) : 1;
        return Conclusion.of(ratio(score)).kind() == (isEqual(score) ? Kind.EQUAL : Kind.MORE)
                && row >= 1 && row <= FIRST_ROWS;
    }

    private static boolean isEqual(Score score) {
        return score.param(SLOWER).equals("0");
    }

    private static boolean isProfiled(Score score) {
        return !score.param(ROW).isEmpty();
    }

    /** A row for each kind of experiment, the head first. */
    public static List<List<String>> rows(List<Score> scores) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("the node, compared with", "experiments", word(Kind.EQUAL), word(Kind.MORE),
                word(Kind.LESS), word(Kind.UNDECIDED), "measured ratio of CPU times", "rounds"));
        for (List<Score> same : byHandicap(scores)) {
            Score first = same.get(0);
            List<Ratio> ratios = same.stream().map(Calibration::ratio).toList();
            String explained = !isProfiled(first) ? ""
                    : ", " + same.stream().filter(Calibration::isRight).count() + " with the guilty function";
            rows.add(List.of(isEqual(first) ? "itself" : "one that takes " + first.param(SLOWER) + " % more CPU time",
                    Integer.toString(ratios.size()), Long.toString(count(ratios, Kind.EQUAL)),
                    count(ratios, Kind.MORE) + explained, Long.toString(count(ratios, Kind.LESS)),
                    Long.toString(count(ratios, Kind.UNDECIDED)), range("%.3f", ratios.stream().map(Ratio::value)
                            .sorted().toList()),
                    range("%.0f", ratios.stream().map(ratio -> (double) ratio.rounds()).sorted().toList())));
        }
        return rows;
    }

    private static String range(String format, List<Double> sorted) {
        String least = String.format(Locale.ROOT, format, sorted.get(0));
        String most = String.format(Locale.ROOT, format, sorted.get(sorted.size() - 1));
        return least.equals(most) ? least : least + " to " + most;
    }

    private static Collection<List<Score>> byHandicap(List<Score> scores) {
        return scores.stream().filter(score -> score.benchmark().equals(NAME)).collect(Collectors.groupingBy(
                score -> score.param(SLOWER) + isProfiled(score), LinkedHashMap::new, Collectors.toList())).values();
    }

    private static long count(List<Ratio> ratios, Kind kind) {
        return ratios.stream().filter(ratio -> Conclusion.of(ratio).kind() == kind).count();
    }
}
