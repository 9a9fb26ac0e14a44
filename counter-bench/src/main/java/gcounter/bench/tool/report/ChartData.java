package gcounter.bench.tool.report;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.catalog.Question;
import gcounter.bench.tool.catalog.Questions;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.catalog.Topic;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.JmhConditions;
import gcounter.bench.tool.results.Labels;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Case;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Pair;
import gcounter.lab.measurement.Figure;
import gcounter.lab.measurement.Phase;
import gcounter.lab.measurement.Quantity;
import gcounter.lab.report.RatioLabel;
import gcounter.lab.stats.ForkValues;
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
    /** By case, with the figure in {@link #unit}. */
    private final Map<String, Case<Score>> cells = new LinkedHashMap<>();
    private final List<Score> scores = new ArrayList<>();
    /** As JMH spells it. */
    private String unit;

    /** Takes the scores that belong to the question. */
    public static ChartData of(Question question, List<Score> scores) {
        return new ChartData(question, casesWithBaselines(scores));
    }

    private ChartData(Question question, List<Case<Score>> cases) {
        this.question = question;
        this.unit = question.unit();
        for (Case<Score> one : cases) {
            if (question.asks(key(one))) {
                question.figures().forEach(figure -> add(one, figure));
            }
        }
    }

    /** The data of all questions that these scores answer. */
    public static List<ChartData> of(List<Score> scores) {
        List<Case<Score>> cases = casesWithBaselines(scores);
        Labels labels = new Labels(scores);
        List<ChartData> charts = new ArrayList<>();
        Questions.ALL.forEach(question -> charts.add(new ChartData(question, cases)));
        for (Case<Score> one : cases) {
            for (String figure : one.first().counted()) {
                if (charts.stream().noneMatch(chart -> chart.shows(one.first(), figure))) {
                    Question question = Question.about(key(one), figure, labels.of(one.coordinates()));
                    charts.add(new ChartData(question, List.of(one)));
                }
            }
        }
        return charts.stream().filter(chart -> !chart.scores.isEmpty()).toList();
    }

    private static List<Case<Score>> casesWithBaselines(List<Score> scores) {
        return Axes.cases(scores, Criteria.USUAL).stream().filter(one -> !one.hasVariants())
                .filter(one -> !one.first().key().description().baselines().param().isEmpty()).toList();
    }

    private static ResultKey key(Case<Score> one) {
        return new ResultKey(one.coordinates());
    }

    /** Adds a case, unless an earlier one has the same name in this question. */
    private void add(Case<Score> one, String figure) {
        if (unit.isEmpty()) {
            unit = one.first().figure(figure).unit();
        }
        List<Score> measured = one.measurements().stream().filter(score -> question.isFairTo(score.key()))
                .filter(score -> score.valuesIn(figure, unit).forks() > 0).toList();
        String caseName = question.caseOf(key(one), figure);
        if (!measured.isEmpty() && !cells.containsKey(caseName)) {
            List<Score> converted = measured.stream().map(score -> score.in(figure, unit)).toList();
            cells.put(caseName, new Case<>(one.axis(), one.coordinates(), converted));
            scores.addAll(measured);
        }
    }

    public Question question() {
        return question;
    }

    List<Score> scores() {
        return scores;
    }

    boolean shows(Score score, String figure) {
        return question.figures().contains(figure) && scores.contains(score);
    }

    /** The measured variants: ours, its usual baselines, the rest, and then the bounds. */
    public List<String> variants() {
        List<String> measured = scores.stream().map(this::variantOf).toList();
        List<String> ours = scores.stream().filter(score -> score.key().isProduct()).map(this::variantOf).toList();
        return Stream.of(ours, question.baselines().names(), measured)
                .flatMap(List::stream).distinct().filter(measured::contains)
                .sorted(Comparator.comparing(this::isBound)).toList();
    }

    private String variantOf(Score score) {
        return question.baselines().axis().valueOf(score);
    }

    /** The variant that is compared with the others: ours, or the first one in a run without ours. */
    String subject() {
        return variants().getFirst();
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
        List<String> ranked = new ArrayList<>();
        for (Map<String, String> params : question.cases().headlines()) {
            cases().stream().filter(name -> key(cells.get(name)).has(params)).forEach(ranked::add);
        }
        ranked.addAll(cases());
        return ranked.stream().filter(name -> !comparisons(name).isEmpty()).findFirst().orElse(ranked.getFirst());
    }

    /** Each percentile, or the cases that the published pictures show of this benchmark, or else the headline. */
    public List<String> mainCases() {
        if (question.figures().size() > 1) {
            return cases();
        }
        List<String> pictured = cases().stream().filter(this::isPictured).toList();
        return pictured.isEmpty() ? List.of(headline()) : pictured;
    }

    private boolean isPictured(String caseName) {
        return cells.get(caseName).measurements().stream().map(Score::key).anyMatch(PictureRow::isSide);
    }

    /** Null if this was not measured. */
    Score score(String variant, String caseName) {
        return cells.get(caseName).find(variant).orElse(null);
    }

    /** Null if this was not measured. */
    public ForkValues forks(String variant, String caseName) {
        Score score = score(variant, caseName);
        return score == null ? null : score.valuesIn(figure(caseName), unit);
    }

    private String figure(String caseName) {
        return question.figures().size() > 1 ? caseName : question.figures().getFirst();
    }

    public String unit() {
        return Figure.unitText(unit);
    }

    Quantity quantity(String caseName) {
        return scores.getFirst().quantity(figure(caseName));
    }

    /** The subject against each other variant that was measured in a case. */
    public List<Comparison> comparisons(String caseName) {
        return variants().stream().flatMap(other -> comparison(other, caseName).stream()).toList();
    }

    /** The sides of all {@link #comparisons}, case by case. */
    Stream<Pair> pairs() {
        return cases().stream().flatMap(caseName -> variants().stream()
                .filter(other -> comparison(other, caseName).isPresent()).map(other -> pair(other, caseName)));
    }

    private Pair pair(String other, String caseName) {
        return cells.get(caseName).pair(subject(), other);
    }

    /** Returns the full name of a case, with what was pinned: "Slow store (20 ms), pinned". */
    String title(String caseName) {
        Score first = cells.get(caseName).first();
        String label = question.label(caseName, first.key());
        return JmhConditions.withPinning(label, first.conditions(), figure(caseName));
    }

    /** Returns the label of one of the comparisons. */
    RatioLabel label(Comparison comparison) {
        return new RatioLabel(comparison, isBound(comparison.reference().name()), subject());
    }

    private boolean isBound(String variant) {
        return Topic.of(question, variant) == Topic.BOUNDS;
    }

    /** The subject against another variant; empty if either was not measured. */
    Optional<Comparison> comparison(String other, String caseName) {
        Comparison comparison = pair(other, caseName).compare(figure(caseName));
        boolean exists = !other.equals(subject()) && comparison.hasBothSides();
        return exists ? Optional.of(comparison.in(Phase.UNNAMED)) : Optional.empty();
    }

    /** The subject against the best of its usual baselines, or of any others if the run has none of those. */
    public Optional<Comparison> againstBest(String caseName) {
        return againstBest(question.baselines().names(), caseName).or(() -> againstBest(variants(), caseName));
    }

    /**
     * The subject against the best of these baselines; empty if none was measured. Ratios decide which is best. Means
     * would mislead, because the variants have run in different numbers of rounds.
     */
    private Optional<Comparison> againstBest(List<String> baselines, String caseName) {
        List<Comparison> ranked = baselines.stream().flatMap(baseline -> comparison(baseline, caseName).stream())
                .sorted(Comparator.comparingDouble(pair -> pair.gain().value())).toList();
        if (ranked.isEmpty()) {
            return Optional.empty();
        }
        Comparison best = ranked.getFirst();
        // A close runner-up may really be the best, so a win has to hold against it too.
        Optional<Comparison> closeRunnerUp = ranked.stream()
                .filter(pair -> pair.gain().value() <= CLOSE * best.gain().value())
                .filter(pair -> !pair.verdict().isWin())
                .findFirst();
        return Optional.of(closeRunnerUp.orElse(best));
    }
}
