package gcounter.bench.suite;

import gcounter.bench.experiment.Ratio;
import gcounter.bench.experiment.Verdict;
import gcounter.bench.experiment.Verdict.Outcome;
import gcounter.bench.report.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What experiments said whose true result is known. Among results of JMH, each is an entry with its ratio. Stateless.
 */
final class Calibration {
    /** The table, and as what an experiment stands among the results. */
    static final String NAME = "calibration";

    private static final String SLOWER = "slower";
    private static final double EQUALS_FOUND = 19.0 / 20;
    private static final double DIFFERENCES_FOUND = 9.0 / 10;

    private Calibration() {
    }

    /**
     * The result of an experiment.
     *
     * @param percent how much more CPU time the second node took on purpose
     */
    static Score score(int percent, int number, Ratio ratio) {
        return Score.single(NAME, Map.of(SLOWER, Integer.toString(percent), "experiment", Integer.toString(number)),
                "times", ratio.value(),
                Map.of("low", ratio.low(), "high", ratio.high(), "rounds", (double) ratio.rounds()));
    }

    /** What an experiment says of the second node. */
    static String word(Outcome outcome) {
        return switch (outcome) {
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
        return score.estimate(name) == null ? Double.NaN : score.estimate(name).mean();
    }

    /** Whether a node equals itself in 19 of 20 experiments, and a slower one is found in 9 of 10. */
    static boolean isPassed(List<Score> scores) {
        return percentages(scores).stream().allMatch(percent -> {
            List<Ratio> ratios = ratios(scores, percent);
            return percent.equals("0") ? count(ratios, Outcome.EQUAL) >= EQUALS_FOUND * ratios.size()
                    : count(ratios, Outcome.MORE) >= DIFFERENCES_FOUND * ratios.size();
        });
    }

    /** A row for each kind of experiment, the head first. */
    static List<List<String>> rows(List<Score> scores) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("the node, compared with", "experiments", word(Outcome.EQUAL), word(Outcome.MORE),
                word(Outcome.LESS), word(Outcome.UNDECIDED), "measured ratio of CPU times", "rounds"));
        for (String percent : percentages(scores)) {
            List<Ratio> ratios = ratios(scores, percent);
            rows.add(List.of(percent.equals("0") ? "itself" : "one that takes " + percent + " % more CPU time",
                    Integer.toString(ratios.size()), Long.toString(count(ratios, Outcome.EQUAL)),
                    Long.toString(count(ratios, Outcome.MORE)), Long.toString(count(ratios, Outcome.LESS)),
                    Long.toString(count(ratios, Outcome.UNDECIDED)), range("%.3f", ratios.stream().map(Ratio::value)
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

    private static List<String> percentages(List<Score> scores) {
        return scores.stream().filter(Calibration::isOne).map(score -> score.param(SLOWER)).distinct().toList();
    }

    private static boolean isOne(Score score) {
        return score.benchmark().equals(NAME);
    }

    private static List<Ratio> ratios(List<Score> scores, String percent) {
        return scores.stream().filter(score -> isOne(score) && score.param(SLOWER).equals(percent))
                .map(Calibration::ratio).toList();
    }

    private static long count(List<Ratio> ratios, Outcome outcome) {
        return ratios.stream().filter(ratio -> Verdict.of(ratio).outcome() == outcome).count();
    }
}
