package gcounter.bench.tool.results;

import com.google.common.collect.ImmutableMap;
import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.catalog.ResultKey;
import gcounter.lab.comparison.Case;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.comparison.Pair;
import gcounter.lab.document.text.ShortList;
import gcounter.lab.run.Environment;
import gcounter.lab.run.InheritedVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of one run or of two, sorted into cases and judged by the gate. Two runs are two values of one more
 * coordinate, so from here on there is only one way. Immutable.
 */
public final class ComparedResults {
    private final Map<String, Results> runs;
    private final List<Score> scores = new ArrayList<>();
    private final List<Case<Score>> cases;
    private final Labels labels;
    private final Findings findings;

    private ComparedResults(Map<String, Results> runs, Criteria criteria) {
        this.runs = runs;
        runs.forEach((name, run) -> criteria.select(run).forEach(score -> scores.add(score.inRun(name))));
        this.cases = Axes.cases(scores, criteria);
        this.labels = new Labels(scores);
        List<Pair> pairs = cases.stream().flatMap(one -> pairs(one).stream()).toList();
        Findings judged = criteria.gate().judge(pairs, labels::of);
        this.findings = judged.withRemarks(mixedPrograms()).withRemarks(variables())
                .withRemarks(exclusions(criteria, judged)).withRemarks(contradictions())
                .withRemarks(failedForks()).withRemarks(warmUps()).withRemarks(unjudged(judged))
                .withRemarks(unmeasured()).withRemarks(environments()).withRemarks(unequalIterations(judged));
    }

    /** Compares the variants of a run with their references, and the product with its baselines. */
    public static ComparedResults of(Results results, Criteria criteria) {
        return new ComparedResults(Map.of("", results), criteria);
    }

    /** Compares a run with an earlier one. */
    public static ComparedResults of(Results old, Results now, Criteria criteria) {
        return new ComparedResults(ImmutableMap.of(Axes.OLD, old, Axes.NEW, now), criteria);
    }

    /** The product is shown against each baseline, but a loss to one fails no gate. */
    private static List<Pair> pairs(Case<Score> one) {
        if (one.hasVariants()) {
            return one.pairs();
        }
        String product = one.axis().valueOf(one.first());
        return one.measurements().stream().skip(1).map(baseline -> one.pair(product, one.axis().valueOf(baseline))
                .comparing(List.of(), List.of(baseline.decisive()))).toList();
    }

    private Stream<Score> variants() {
        return cases.stream().filter(Case::hasVariants).flatMap(one -> one.measurements().stream());
    }

    /** Says what {@code --exclude} has left out, and offers it if a gap keeps a gate from passing. */
    private List<String> exclusions(Criteria criteria, Findings judged) {
        List<String> remarks = new ArrayList<>();
        List<String> excluded = runs.values().stream().flatMap(run -> run.scores().stream()).map(Score::key)
                .filter(criteria::excludes).map(ResultKey::toString).distinct().toList();
        if (!excluded.isEmpty()) {
            remarks.add("Left out by --exclude: " + ShortList.of(excluded) + ".");
        }
        if (judged.gate().hasThreshold() && judged.all().stream().anyMatch(one -> !one.pair().isComplete())) {
            remarks.add("If a result is missing on purpose, leave it out with --exclude.");
        }
        return remarks;
    }

    private List<String> unmeasured() {
        List<String> remarks = new ArrayList<>();
        for (Score score : scores) {
            String system = hasTwoRuns() ? "the " + score.run() + " run's system" : "this system";
            for (AuxCounter counter : score.unmeasuredCounters()) {
                remarks.add("The node's " + counter.meaning() + " is not measured on " + system + ".");
            }
        }
        return remarks;
    }

    private List<String> failedForks() {
        return scores.stream().filter(score -> score.failedForks() > 0).map(this::failedForks).toList();
    }

    private String failedForks(Score score) {
        int failed = score.failedForks();
        return labels.of(score.coordinates()) + ": " + failed + " of " + (failed + score.rounds()) + " forks "
                + (failed == 1 ? "is" : "are") + " missing. Look for an exception in JMH's output.";
    }

    private List<String> warmUps() {
        List<String> names = scores.stream().filter(Score::isWarmingUp).map(score -> labels.of(score.coordinates()))
                .toList();
        return names.isEmpty() ? List.of() : List.of("The warm-up seems too short, because each fork still got"
                + " faster while it was measured: " + ShortList.of(names) + ". Lengthen it with -wi or -w.");
    }

    /** Returns a remark on each score whose unit contradicts its mode. */
    private List<String> contradictions() {
        return variants().filter(score -> score.has(Description.SCORE))
                .filter(score -> score.isRate() != score.key().mode().equals(ResultKey.THROUGHPUT))
                .map(score -> labels.of(score.key().coordinates()) + " has the mode " + score.key().mode()
                        + ", but the unit " + score.figure(Description.SCORE).unit() + ". The unit decides: "
                        + (score.isRate() ? "more" : "less") + " is better.").toList();
    }

    /** Names the figures that a gate has not looked at. */
    private List<String> unjudged(Findings judged) {
        Set<String> figures = new TreeSet<>();
        judged.all().stream().filter(Finding::isDecisive).map(Finding::pair).filter(Pair::isComplete)
                .forEach(pair -> figures.addAll(pair.figures()));
        judged.all().forEach(finding -> figures.remove(finding.figure()));
        return !judged.gate().hasThreshold() || figures.isEmpty() ? List.of()
                : List.of("Figures without a verdict: " + ShortList.of(figures) + ". --fail-on selects any.");
    }

    /** Warns that unchanged code can seem to allocate more in shorter iterations. */
    private static List<String> unequalIterations(Findings judged) {
        List<String> benchmarks = judged.all().stream().filter(finding -> finding.figure().equals(Score.ALLOCATION))
                .map(Finding::pair).filter(pair -> pair.differsIn(JmhConditions.ITERATION_TIME))
                .map(pair -> new ResultKey(pair.anySide().coordinates()))
                .filter(key -> !key.isSingleShot()).map(ResultKey::name).distinct().toList();
        return benchmarks.isEmpty() ? List.of() : List.of("Allocation includes JMH's own, and so depends on the length"
                + " of the iterations. Give both sides the same -r and -i: " + ShortList.of(benchmarks) + ".");
    }

    private List<String> mixedPrograms() {
        return runs.values().stream().map(Results::environment).filter(Objects::nonNull)
                .flatMap(run -> run.mixedPrograms().stream()).toList();
    }

    /** Names the variables that the measured JVMs inherited, or how they differ between runs or rounds. */
    private List<String> variables() {
        List<String> known = runs.keySet().stream()
                .filter(name -> environment(name) != null && environment(name).variables() != null).toList();
        if (known.isEmpty()) {
            return List.of();
        }
        String first = known.getFirst();
        String last = known.getLast();
        InheritedVariables variables = environment(first).variables();
        List<String> differences = new ArrayList<>(variables.contrast(first, environment(last).variables(), last));
        for (String run : known) {
            String where = hasTwoRuns() ? "In the " + run + " run: " : "";
            environment(run).mixedVariables().forEach(sentence -> differences.add(where + sentence));
        }
        if (!differences.isEmpty()) {
            return differences;
        }
        boolean isOfOneRun = known.size() < runs.size();
        return (isOfOneRun ? variables.remark("The " + first + " run") : variables.remark()).stream().toList();
    }

    /** Returns the record of a run; null if it has none. */
    private Environment environment(String run) {
        return runs.get(run).environment();
    }

    /** Returns remarks on the machines of two runs. */
    private List<String> environments() {
        if (!hasTwoRuns()) {
            return List.of();
        }
        List<String> unknown = runs.keySet().stream().filter(name -> environment(name) == null).toList();
        if (!unknown.isEmpty()) {
            return List.of("No record of the machine lies beside the " + String.join(" and the ", unknown)
                    + " results: the runs may be from different ones.");
        }
        List<String> remarks = new ArrayList<>(
                environment(Axes.OLD).conditions().contrast(Axes.OLD, environment(Axes.NEW).conditions(), Axes.NEW));
        alternatedOnlyIn(Axes.OLD, Axes.NEW).ifPresent(remarks::add);
        alternatedOnlyIn(Axes.NEW, Axes.OLD).ifPresent(remarks::add);
        runs.forEach((name, run) -> run.disturbances().forEach(why -> remarks.add("In the " + name + " run: " + why)));
        return remarks;
    }

    private Optional<String> alternatedOnlyIn(String run, String other) {
        List<String> benchmarks = scores.stream().filter(score -> score.run().equals(other))
                .map(score -> score.key().name()).distinct()
                .filter(name -> environment(run).alternates(name))
                .filter(name -> !environment(other).alternates(name)).toList();
        return benchmarks.isEmpty() ? Optional.empty() : Optional.of("Only in the " + run + " run did the forks of "
                + ShortList.of(benchmarks) + " alternate, which can change the figures.");
    }

    /** Returns the runs by their names. A single one has the empty name. */
    public Map<String, Results> runs() {
        return runs;
    }

    public boolean hasTwoRuns() {
        return runs.size() > 1;
    }

    public List<Score> scores() {
        return scores;
    }

    /** Returns the scores, except those that {@code --by} already compares with their baselines. */
    public List<Score> scoresToChart() {
        Set<Score> compared = cases.stream().filter(ComparedResults::hasBaselinesAsVariants)
                .flatMap(one -> one.measurements().stream()).collect(Collectors.toSet());
        return scores.stream().filter(score -> !compared.contains(score)).toList();
    }

    private static boolean hasBaselinesAsVariants(Case<Score> one) {
        return one.hasVariants() && one.first().hasBaselinesAlong(one.axis().coordinates());
    }

    public List<Case<Score>> cases() {
        return cases;
    }

    public boolean hasVariants() {
        return cases.stream().anyMatch(Case::hasVariants);
    }

    public Labels labels() {
        return labels;
    }

    public Findings findings() {
        return findings;
    }
}
