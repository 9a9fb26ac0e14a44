package gcounter.bench.jmh.runner;

import gcounter.bench.jmh.catalog.PictureRow;
import gcounter.bench.jmh.catalog.Question;
import gcounter.bench.jmh.catalog.Questions;
import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.bench.jmh.results.Criteria;
import gcounter.bench.jmh.results.Score;
import gcounter.bench.jmh.results.ScoreGroup;
import gcounter.lab.comparison.Standard;
import gcounter.lab.experiment.Group;
import gcounter.lab.experiment.Rounds;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.Holm;
import gcounter.lab.stats.RatioVerdict;
import gcounter.lab.stats.StoppingRule;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The cases of one benchmark that are compared with each other. Main thread. */
final class BenchmarkGroup implements Group<BenchmarkCase> {
    /** A baseline that trails the best by more than this factor after the first rounds will not end up the best. */
    private static final double HOPELESS = 1.25;

    private final ScoreGroup group;
    private final List<BenchmarkCase> cases;
    private final Instrument instrument;
    private final Criteria criteria;
    private final Standard standard;
    /** The questions that have a headline about these cases. */
    private final List<Question> headlines;

    /** Measures cases, and keeps their scores. */
    interface Instrument {
        List<Score> scores();

        void measure(List<BenchmarkCase> cases, int round) throws IOException, InterruptedException;
    }

    private BenchmarkGroup(ScoreGroup group, List<BenchmarkCase> all, Instrument instrument, Criteria criteria,
            Standard standard) {
        this.group = group;
        this.cases = group.scores().stream()
                .flatMap(key -> all.stream().filter(one -> one.isOf(key)).limit(1)).toList();
        this.instrument = instrument;
        this.criteria = criteria;
        this.standard = standard;
        this.headlines = Questions.ALL.stream().filter(question -> question.isHeadline(group.key())).toList();
    }

    /** Sorts the cases of a run into groups. */
    static List<BenchmarkGroup> of(List<BenchmarkCase> cases, Instrument instrument, Criteria criteria) {
        List<ScoreGroup> groups = ScoreGroup.of(BenchmarkCase.unmeasured(cases), criteria.by());
        int comparisons = groups.stream().filter(ScoreGroup::hasVariants).mapToInt(one -> one.others().size()).sum();
        // The strictest level that Holm's correction can ask for.
        Standard standard = new Standard(criteria.threshold(), Holm.SIGNIFICANCE / Math.max(1, comparisons));
        return groups.stream().map(group -> new BenchmarkGroup(group, cases, instrument, criteria, standard)).toList();
    }

    @Override
    public List<BenchmarkCase> variants() {
        return cases;
    }

    @Override
    public BenchmarkCase reference(BenchmarkCase one) {
        Score planned = group.scores().get(cases.indexOf(one));
        return cases.get(group.scores().indexOf(group.reference(planned)));
    }

    @Override
    public int rounds(BenchmarkCase one) {
        return score(one).map(Score::rounds).orElse(0);
    }

    @Override
    public void measure(List<BenchmarkCase> variants, int round) throws IOException, InterruptedException {
        if (BenchmarkCase.canShareAFork(cases)) {
            instrument.measure(variants, round);
            return;
        }
        // Cases that began in forks of their own stay there, because a shared fork would pin them.
        for (BenchmarkCase one : variants) {
            instrument.measure(List.of(one), round);
        }
    }

    @Override
    public boolean isHeadline() {
        return group.hasVariants() || !headlines.isEmpty();
    }

    @Override
    public int reservedRounds(BenchmarkCase one, StoppingRule rule) {
        ResultKey key = one.resultKey();
        boolean isPictured = PictureRow.ALL.stream().anyMatch(row -> row.needs(key));
        return rule.isForMany() && isPictured ? PictureRow.ROUNDS : 0;
    }

    /** A comparison is decided when all figures of its headlines are. */
    @Override
    public boolean isDecided(BenchmarkCase one, StoppingRule rule) {
        if (rule.isForMany() && !favourites().contains(one)) {
            return true;
        }
        Score score = score(one).orElseThrow();
        Score theirs = score(reference(one)).orElseThrow();
        if (group.hasVariants() && lacksAVerdict(score, theirs)) {
            return false;
        }
        int shared = Math.min(score.rounds(), theirs.rounds());
        return figures(score).stream().allMatch(figure -> group.compare(score, theirs, figure).isDecided(rule)
                && !isVague(score.values(figure).resized(shared), rule)
                && !isVague(theirs.values(figure).resized(shared), rule));
    }

    /** A precise ratio may still straddle the threshold, or be one of many. More rounds settle both. */
    private boolean lacksAVerdict(Score score, Score reference) {
        return score.compared().stream()
                .filter(figure -> figure.equals(score.decisive()) || criteria.failsOn(score, figure))
                .map(figure -> group.compare(score, reference, figure).judgedBy(standard))
                .filter(comparison -> comparison.isMeasured() && !comparison.samples().isOneTickApart())
                .anyMatch(comparison -> comparison.againstThreshold() == RatioVerdict.UNDECIDED);
    }

    /** Returns the figures that the rounds have to decide: those of all headlines, or the decisive one. */
    private List<String> figures(Score score) {
        List<String> asked = headlines.stream().map(question -> question.figures().get(0)).filter(score::has).toList();
        return asked.isEmpty() || group.hasVariants() ? List.of(score.decisive()) : asked;
    }

    /** Returns whether a mean is too uncertain to be quoted without its ratio. */
    private static boolean isVague(ForkValues forks, StoppingRule rule) {
        return forks.error() > rule.widest() * forks.mean();
    }

    /** Returns the cases that a headline may name: the baselines that can still turn out to be the best. */
    private List<BenchmarkCase> favourites() {
        List<String> names = group.key().description().baselines().names();
        List<BenchmarkCase> baselines = cases.stream()
                .filter(one -> names.contains(one.resultKey().param(group.param()))).toList();
        double best = baselines.stream().mapToDouble(this::earlySpeed).max().orElse(0);
        // Each of several headlines may have another best baseline.
        return baselines.isEmpty() ? cases : baselines.stream()
                .filter(one -> headlines.size() > 1 || earlySpeed(one) * HOPELESS >= best).toList();
    }

    /** Later rounds don't count, because a case that has missed them must not come back. */
    private double earlySpeed(BenchmarkCase one) {
        Score score = score(one).orElseGet(() -> Score.unmeasured(one.resultKey()));
        String figure = figures(score).get(0);
        double mean = score.values(figure).resized(Rounds.FIRST_ROUNDS).mean();
        if (Double.isNaN(mean)) {
            return 0;
        }
        return score.quantity(figure).moreIsBetter() ? mean : 1 / mean;
    }

    private Optional<Score> score(BenchmarkCase one) {
        return instrument.scores().stream().filter(one::isOf).findFirst();
    }
}
