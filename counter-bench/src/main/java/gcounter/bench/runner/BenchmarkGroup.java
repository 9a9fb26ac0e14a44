package gcounter.bench.runner;

import gcounter.bench.catalog.Catalog;
import gcounter.bench.experiment.Answer;
import gcounter.bench.experiment.Group;
import gcounter.bench.experiment.Rounds;
import gcounter.bench.results.Score;
import gcounter.bench.results.ScoreGroup;
import gcounter.bench.stats.ForkValues;
import gcounter.bench.stats.StoppingRule;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The cases of one benchmark that are compared with each other. Main thread. */
final class BenchmarkGroup implements Group<BenchmarkCase> {
    /** A baseline that trails the best by more than this factor after the first rounds will not end up the best. */
    private static final double HOPELESS = 1.25;

    private final ScoreGroup comparison;
    private final List<BenchmarkCase> cases;
    private final Instrument instrument;

    /** Measures cases, and keeps their scores. */
    interface Instrument {
        List<Score> scores();

        void measure(List<BenchmarkCase> cases, int round) throws IOException, InterruptedException;
    }

    private BenchmarkGroup(ScoreGroup comparison, List<BenchmarkCase> all, Instrument instrument) {
        this.comparison = comparison;
        this.cases = comparison.scores().stream()
                .flatMap(key -> all.stream().filter(one -> one.isOf(key)).limit(1)).toList();
        this.instrument = instrument;
    }

    /** Sorts the cases of a run into groups. */
    static List<BenchmarkGroup> of(List<BenchmarkCase> cases, Instrument instrument) {
        return ScoreGroup.of(cases.stream().map(BenchmarkCase::resultKey).toList()).stream()
                .map(comparison -> new BenchmarkGroup(comparison, cases, instrument)).toList();
    }

    @Override
    public List<BenchmarkCase> variants() {
        return cases;
    }

    @Override
    public BenchmarkCase reference(BenchmarkCase one) {
        return cases.get(comparison.scores().indexOf(comparison.reference(one.resultKey())));
    }

    @Override
    public int rounds(BenchmarkCase one) {
        return score(one).map(Score::rounds).orElse(0);
    }

    @Override
    public void measure(List<BenchmarkCase> variants, int round) throws IOException, InterruptedException {
        instrument.measure(variants, round);
    }

    @Override
    public boolean isHeadline() {
        return comparison.isHeadline();
    }

    @Override
    public Answer answer(BenchmarkCase one) {
        return comparison.answer(score(one).orElseThrow(), score(reference(one)).orElseThrow(), false);
    }

    /** A comparison is decided when all figures of its headlines are. */
    @Override
    public boolean isDecided(BenchmarkCase one, StoppingRule rule) {
        if (rule.isForMany() && !favourites().contains(one)) {
            return true;
        }
        Score score = score(one).orElseThrow();
        Score theirs = score(reference(one)).orElseThrow();
        int shared = Math.min(score.rounds(), theirs.rounds());
        return comparison.figures(score).stream().allMatch(figure -> {
            List<Double> reference = theirs.byRound(figure).subList(0, shared);
            List<Double> own = score.pairedWith(theirs, figure).subList(0, shared);
            return rule.isDecided(reference, own) && !isVague(reference, rule) && !isVague(own, rule);
        });
    }

    /** Returns whether a mean is too uncertain to be quoted without its ratio. */
    private static boolean isVague(List<Double> values, StoppingRule rule) {
        ForkValues forks = new ForkValues(values.stream().mapToDouble(Double::doubleValue).toArray());
        return forks.error() > rule.widest() * forks.mean();
    }

    /** Returns the cases that a headline may name: the baselines that can still turn out to be the best. */
    private List<BenchmarkCase> favourites() {
        List<String> names = Catalog.baselinesOf(comparison.first()).names();
        List<BenchmarkCase> baselines = cases.stream()
                .filter(one -> names.contains(comparison.name(one.resultKey()))).toList();
        double best = baselines.stream().mapToDouble(this::earlySpeed).max().orElse(0);
        // Each of several headlines may have another best baseline.
        return baselines.isEmpty() ? cases : baselines.stream()
                .filter(one -> comparison.headlines() > 1 || earlySpeed(one) * HOPELESS >= best).toList();
    }

    /** Later rounds don't count, because a case that has missed them must not come back. */
    private double earlySpeed(BenchmarkCase one) {
        return score(one).map(score -> score.byRound(comparison.decisive(score)).stream().limit(Rounds.FIRST_ROUNDS)
                .filter(Double::isFinite).mapToDouble(value -> score.isRate() ? value : 1 / value).average().orElse(0))
                .orElse(0.0);
    }

    private Optional<Score> score(BenchmarkCase one) {
        return instrument.scores().stream().filter(one::isOf).findFirst();
    }
}
