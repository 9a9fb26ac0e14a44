package gcounter.bench.report;

import gcounter.bench.catalog.Catalog;
import gcounter.bench.catalog.Question;
import gcounter.bench.experiment.Quantity;
import gcounter.bench.results.Score;
import gcounter.bench.stats.ForkValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The data that answers one {@link Question}: a score for each variant and case. Immutable. */
public final class ChartData {
    private static final Pattern NUMBERED = Pattern.compile("\\d{1,18} .*");
    private static final double CLOSE = 1.25;

    private final Question question;
    /** By case, and then by variant. */
    private final Map<String, Map<String, Score>> cells = new LinkedHashMap<>();
    private final List<Score> scores = new ArrayList<>();

    /** Takes the scores that belong to the question. */
    public ChartData(Question question, List<Score> candidates) {
        this.question = question;
        for (Score score : candidates) {
            if (question.asks(score)) {
                add(score.in(scores.isEmpty() ? question.unit() : scores.get(0).unit()));
            }
        }
    }

    /** The data of all questions that these scores answer. */
    public static List<ChartData> of(List<Score> scores) {
        List<ChartData> charts = new ArrayList<>();
        Catalog.all().forEach(question -> charts.add(new ChartData(question, scores)));
        for (Score score : scores) {
            if (!Catalog.baselinesOf(score).param().isEmpty()
                    && charts.stream().noneMatch(chart -> chart.has(score))) {
                charts.add(new ChartData(Question.about(score), scores));
            }
        }
        return charts.stream().filter(chart -> !chart.scores.isEmpty()).toList();
    }

    private void add(Score score) {
        if (!question.unit().isEmpty() && !question.unit().equals(score.unit())) {
            return;
        }
        String param = question.baselines().param();
        for (String figure : question.figures()) {
            if (score.values(figure) == null) {
                continue;
            }
            Map<String, Score> peers = cells.computeIfAbsent(question.caseOf(score, figure),
                    unseen -> new LinkedHashMap<>());
            if (peers.values().stream().allMatch(peer -> peer.identityWithout(param)
                    .equals(score.identityWithout(param)))) {
                peers.put(score.param(param), score);
                scores.add(score);
            }
        }
    }

    public Question question() {
        return question;
    }

    List<Score> scores() {
        return scores;
    }

    boolean has(Score score) {
        return scores.stream().map(Score::identity).anyMatch(score.identity()::equals);
    }

    /** The measured variants: ours, its usual baselines, and then the rest. */
    public List<String> variants() {
        List<String> measured = scores.stream().map(score -> score.param(question.baselines().param())).toList();
        return Stream.of(List.of(question.baselines().ours()), question.baselines().names(), measured)
                .flatMap(List::stream).distinct().filter(measured::contains).toList();
    }

    /** The variant that is compared with the others: ours, or the first one in a run without ours. */
    String subject() {
        return variants().get(0);
    }

    /** The measured cases. Numbered ones are sorted, because JMH runs 16 handlers before 2. */
    public List<String> cases() {
        return !isNumbered() ? List.copyOf(cells.keySet()) : cells.keySet().stream()
                .sorted(Comparator.comparingLong(name -> Long.parseLong(name.replaceFirst(" .*", "")))).toList();
    }

    private boolean isNumbered() {
        return cells.keySet().stream().allMatch(NUMBERED.asMatchPredicate());
    }

    /** Whether the cases are steps on a scale, which a line can connect. */
    boolean hasSteps() {
        return cells.size() > 1 && (isNumbered() || question.figures().size() > 1);
    }

    /** The most important of the measured cases, preferably one with several variants. */
    public String headline() {
        return Stream.concat(question.headlines().stream(), cases().stream()).filter(cells::containsKey)
                .min(Comparator.comparing(name -> pairs(name).isEmpty())).orElseThrow();
    }

    /** Null if this was not measured. */
    Score score(String variant, String caseName) {
        return cells.get(caseName).get(variant);
    }

    /** Null if this was not measured. */
    public ForkValues forks(String variant, String caseName) {
        Score score = score(variant, caseName);
        return score == null ? null : score.values(figure(caseName));
    }

    private String figure(String caseName) {
        return question.figures().size() > 1 ? caseName : question.figures().get(0);
    }

    public String unit() {
        return scores.isEmpty() ? "" : scores.get(0).unit(question.figures().get(0));
    }

    Quantity quantity(String caseName) {
        return scores.get(0).quantity(figure(caseName));
    }

    /** The subject against each other variant that was measured in a case. */
    List<Pair> pairs(String caseName) {
        ForkValues own = forks(subject(), caseName);
        return variants().stream().skip(1).filter(other -> own != null && score(other, caseName) != null)
                .map(other -> new Pair(subject(), own, other, forks(other, caseName), quantity(caseName))).toList();
    }

    /**
     * The subject against the best of its usual baselines, or of any others if the run has none of those. Ratios
     * decide which is best. Means would mislead, because the variants have run in different numbers of rounds.
     */
    public Optional<Pair> againstBest(String caseName) {
        List<Pair> usual = pairs(caseName).stream()
                .filter(pair -> question.baselines().names().contains(pair.baseline())).toList();
        List<Pair> ranked = (usual.isEmpty() ? pairs(caseName) : usual).stream()
                .sorted(Comparator.comparingDouble(pair -> pair.advantage().value())).toList();
        // A close runner-up may really be the best, so a win has to hold against it too.
        return ranked.stream().filter(pair -> !pair.advantage().kind().isWin()
                        && pair.advantage().value() <= CLOSE * ranked.get(0).advantage().value())
                .findFirst().or(() -> ranked.stream().findFirst());
    }
}
