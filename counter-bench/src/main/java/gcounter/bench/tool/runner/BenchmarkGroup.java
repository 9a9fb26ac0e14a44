package gcounter.bench.tool.runner;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.catalog.Question;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Axis;
import gcounter.lab.comparison.Case;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Pair;
import gcounter.lab.comparison.QualityGate;
import gcounter.lab.experiment.Group;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Holm;
import gcounter.lab.stats.StoppingRule;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The trials of one {@link Case}, which run in the same rounds. Main thread. */
final class BenchmarkGroup implements Group<Trial> {
    /** A baseline that trails the best by more than this factor after the first rounds will not end up the best. */
    private static final double HOPELESS = 1.25;

    /** The scores that are to be measured, without figures. */
    private final Case<Score> plan;
    private final List<Trial> trials;
    private final Instrument instrument;
    private final QualityGate gate;
    /** The number of pairs in the whole run. */
    private final int pairs;
    /** The questions for which this case is a headline. */
    private final List<Question> headlines;

    /** Measures trials, and keeps their scores. */
    interface Instrument {
        List<Score> scores();

        void measure(List<Trial> trials, int round) throws IOException, InterruptedException;
    }

    private BenchmarkGroup(Case<Score> plan, List<Trial> all, Instrument instrument, QualityGate gate, int pairs) {
        this.plan = plan;
        this.trials = Trial.of(plan, all);
        this.instrument = instrument;
        this.gate = gate;
        this.pairs = pairs;
        this.headlines = Questions.ALL.stream().filter(question -> question.isHeadline(plan.first().key())).toList();
    }

    /** Sorts the trials of a run into groups, in the same way as their results will be. */
    static List<BenchmarkGroup> of(List<Trial> trials, Instrument instrument, Criteria criteria) {
        List<Case<Score>> plans = Axes.cases(Trial.unmeasured(trials), criteria);
        int pairs = plans.stream().mapToInt(plan -> plan.pairs().size()).sum();
        QualityGate gate = criteria.gate();
        return plans.stream().map(plan -> new BenchmarkGroup(plan, trials, instrument, gate, pairs)).toList();
    }

    @Override
    public List<Trial> variants() {
        return trials;
    }

    /** Without variants, each baseline runs beside the product. */
    @Override
    public Trial reference(Trial one) {
        if (!plan.hasVariants()) {
            return trials.getFirst();
        }
        String reference = plan.axis().references().get(value(one));
        return trials.stream().filter(other -> value(other).equals(reference)).findFirst().orElse(one);
    }

    /** Returns the place of a trial on the axis. */
    private String value(Trial one) {
        return plan.axis().valueOf(plan.measurements().get(trials.indexOf(one)));
    }

    @Override
    public int rounds(Trial one) {
        return score(one).map(Score::rounds).orElse(0);
    }

    @Override
    public void measure(List<Trial> variants, int round) throws IOException, InterruptedException {
        if (Trial.canShareAFork(trials) || trials.stream().noneMatch(Trial::isWholeNode)) {
            instrument.measure(variants, round);
            return;
        }
        // Nodes that began in forks of their own stay there, because a shared fork would pin them.
        for (Trial one : variants) {
            instrument.measure(List.of(one), round);
        }
    }

    @Override
    public boolean isHeadline() {
        return plan.hasVariants() || !headlines.isEmpty();
    }

    @Override
    public int reservedRounds(Trial one, StoppingRule rule) {
        return rule.isForMany() ? PictureRow.reservedRounds(one.resultKey()) : 0;
    }

    /** Rounds end when the ratios that the report leads with are precise, and the gate has its verdicts. */
    @Override
    public boolean isDecided(Trial one, StoppingRule rule) {
        if (rule.isForMany() && !favourites().contains(one)) {
            return true;
        }
        Score score = score(one).orElseThrow();
        Score theirs = score(reference(one)).orElseThrow();
        if (!score.has(score.decisive())) {
            return true; // more rounds would measure nothing either
        }
        if (plan.hasVariants() && lacksAVerdict(score, theirs)) {
            return false;
        }
        int shared = Math.min(score.rounds(), theirs.rounds());
        return figures(score).stream().allMatch(figure -> {
            ForkValues own = score.valuesIn(figure, theirs.figure(figure).unit()).resized(shared);
            ForkValues reference = theirs.values(figure).resized(shared);
            boolean areMeansKnown = !isVague(own, rule) && !isVague(reference, rule);
            return areMeansKnown && rule.isDecided(reference.byRound(), own.byRound());
        });
    }

    /** A precise ratio may still straddle the threshold, or be one of many. More rounds settle both. */
    private boolean lacksAVerdict(Score score, Score reference) {
        Axis axis = plan.axis();
        Pair pair = new Case<>(axis, plan.coordinates(), List.of(reference, score))
                .pair(axis.valueOf(score), axis.valueOf(reference));
        long figures = gate.compare(pair, Holm.SIGNIFICANCE).stream().filter(Finding::counts).count();
        // Holm's level depends on the other pairs, but is never below this.
        double strictestLevel = Holm.SIGNIFICANCE / (pairs * figures);
        return gate.compare(pair, strictestLevel).stream().filter(Finding::counts).anyMatch(Finding::needsForks);
    }

    /** Returns the figures that the rounds have to decide: that of each question, or else the decisive one. */
    private List<String> figures(Score score) {
        List<String> asked = headlines.stream().map(question -> question.figures().getFirst())
                .filter(score::has).toList();
        return asked.isEmpty() || plan.hasVariants() ? List.of(score.decisive()) : asked;
    }

    /**
     * Returns whether a mean is too uncertain to be quoted without its ratio. In {@code bench full}, each mean has to
     * be known within about 15 %. Other runs set no limit.
     */
    private static boolean isVague(ForkValues forks, StoppingRule rule) {
        return forks.error() > rule.widest() * forks.mean();
    }

    /** Returns the trials that need more rounds: the baselines that can still turn out to be the best. */
    private List<Trial> favourites() {
        List<String> names = plan.first().key().description().baselines().names();
        List<Trial> baselines = trials.stream().filter(one -> names.contains(value(one))).toList();
        double best = baselines.stream().mapToDouble(this::earlySpeed).max().orElse(0);
        // If several questions use these trials, each may have another best baseline.
        return baselines.isEmpty() ? trials : baselines.stream()
                .filter(one -> headlines.size() > 1 || earlySpeed(one) * HOPELESS >= best).toList();
    }

    /** Later rounds don't count, because a trial that has missed them must not come back. */
    private double earlySpeed(Trial one) {
        Score score = score(one).orElseGet(() -> Score.unmeasured(one.resultKey()));
        String figure = figures(score).getFirst();
        double mean = score.values(figure).resized(StoppingRule.RELIABLE_ROUNDS).mean();
        if (Double.isNaN(mean)) {
            return 0;
        }
        return score.quantity(figure).moreIsBetter() ? mean : 1 / mean;
    }

    private Optional<Score> score(Trial one) {
        return instrument.scores().stream().filter(one::isOf).findFirst();
    }
}
