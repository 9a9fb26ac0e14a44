package gcounter.bench.suite;

import gcounter.bench.experiment.Ratio;
import gcounter.bench.experiment.RoundOrder;
import gcounter.bench.experiment.StoppingRule;
import gcounter.bench.report.Contest;
import gcounter.bench.report.Estimate;
import gcounter.bench.report.Questions;
import gcounter.bench.report.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Which contenders run next. All that are compared with each other run in the same round. A contender drops out when
 * its ratio to the first is precise enough. Every comparison gets a few rounds. After them, the ones that the report
 * begins with go on alone until they are decided, because time is short. When many comparisons share the time, only the
 * contenders go on that those sentences may be about. Immutable.
 *
 * @param contenders all of the run
 * @param forks      how many each gets; 0 when the rule decides
 */
record Schedule(List<Contender> contenders, int forks, StoppingRule rule) {
    /** So many give an interval, though a wide one. */
    private static final int FIRST_ROUNDS = 3;
    /** A rival that is worse than the best by more than this after these rounds will not be the best in the end. */
    private static final double HOPELESS = 1.25;
    private static final RoundOrder ORDER = new RoundOrder(1);

    /** One round of a comparison: who runs in it, in this order. */
    record Round(int number, boolean isHeadline, List<Contender> contenders) {}

    /** A round for each comparison whose turn it is; none when all are decided. */
    List<Round> next(List<Score> scores) {
        List<Round> open = Contest.of(contenders.stream().map(Contender::unmeasured).toList()).stream()
                .map(contest -> next(contest, scores)).filter(round -> !round.contenders.isEmpty()).toList();
        List<Round> first = open.stream().filter(round -> forks > 0 || round.number < FIRST_ROUNDS).toList();
        List<Round> headlines = open.stream().filter(Round::isHeadline).toList();
        return !first.isEmpty() ? first : !headlines.isEmpty() ? headlines : open;
    }

    /** Those of the open contenders that have the fewest forks: after an interruption, the rest of its round. */
    private Round next(Contest contest, List<Score> scores) {
        List<Contender> open = open(contest, scores);
        int least = open.stream().mapToInt(one -> observations(one, contest, scores).size()).min().orElse(0);
        return new Round(least, contest.isHeadline(), ORDER.of(open.stream()
                .filter(one -> observations(one, contest, scores).size() == least).toList(), least));
    }

    private List<Contender> open(Contest contest, List<Score> scores) {
        List<Contender> all = contest.contenders().stream().map(this::contender).toList();
        List<Double> first = observations(all.get(0), contest, scores);
        if (forks > 0 || all.size() == 1) {
            int enough = forks > 0 ? forks : rule.leastRounds();
            return all.stream().filter(one -> observations(one, contest, scores).size() < enough).toList();
        }
        List<Contender> open = new ArrayList<>(all.subList(1, all.size()));
        open.removeIf(other -> isDecided(all.get(0), other, contest, scores));
        if (rule.isForMany() && first.size() >= FIRST_ROUNDS) {
            open.retainAll(favourites(all, contest, scores));
        }
        if (!open.isEmpty()) {
            open.add(0, all.get(0));
        }
        return open;
    }

    /**
     * The rivals that may be the best; all rivals when there are several headlines, each with a best of its own; and
     * all contenders when there is no rival.
     */
    private static List<Contender> favourites(List<Contender> all, Contest contest, List<Score> scores) {
        List<String> names = Questions.fieldOf(contest.first()).rivals();
        List<Contender> rivals = all.stream().filter(one -> names.contains(one.params().get(contest.param()))).toList();
        boolean moreIsBetter = scores.stream().anyMatch(score -> all.get(0).isOf(score) && score.isRate());
        ToDoubleFunction<Contender> merit = one -> observations(one, contest, scores).stream()
                .mapToDouble(fork -> moreIsBetter ? fork : 1 / fork).average().orElse(0);
        double best = rivals.stream().mapToDouble(merit).max().orElse(0);
        return rivals.isEmpty() ? all : contest.headlines() > 1 ? rivals
                : rivals.stream().filter(one -> merit.applyAsDouble(one) * HOPELESS >= best).toList();
    }

    /** Whether the comparison is decided in every figure that a headline is about. */
    private boolean isDecided(Contender first, Contender other, Contest contest, List<Score> scores) {
        Score measured = scores.stream().filter(first::isOf).findFirst().orElse(null);
        return measured != null && contest.figures(measured).stream().allMatch(figure ->
                isDecided(observations(first, figure, scores), observations(other, figure, scores)));
    }

    private boolean isDecided(List<Double> first, List<Double> other) {
        // What is 0 throughout, such as the CPU time of an idle node, has no ratio that could become precise.
        boolean isNothing = Stream.of(first, other).anyMatch(forks -> forks.stream().allMatch(fork -> fork == 0));
        return isNothing ? other.size() >= FIRST_ROUNDS
                // Rounds that came later must not open a comparison again, because this contender missed them.
                : rule.isNarrow(Ratio.of(first, other)) && isKnown(other)
                        && isKnown(first.subList(0, Math.min(first.size(), other.size())));
    }

    /** Whether a figure can stand in a table by itself. */
    private boolean isKnown(List<Double> forks) {
        Estimate estimate = new Estimate(forks.stream().mapToDouble(fork -> fork).toArray());
        return estimate.error() <= rule.widest() * estimate.mean();
    }

    private Contender contender(Score unmeasured) {
        return contenders.stream().filter(contender -> contender.isOf(unmeasured)).findFirst().orElseThrow();
    }

    private static List<Double> observations(Contender contender, Contest contest, List<Score> scores) {
        return scores.stream().filter(contender::isOf).findFirst().map(contest::decisive)
                .map(figure -> observations(contender, figure, scores)).orElse(List.of());
    }

    private static List<Double> observations(Contender contender, String figure, List<Score> scores) {
        return scores.stream().filter(contender::isOf).findFirst().map(score -> score.estimate(figure))
                .map(Estimate::observations).map(forks -> forks.boxed().toList()).orElse(List.of());
    }
}
