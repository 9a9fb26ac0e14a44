package gcounter.bench.results;

import gcounter.bench.catalog.Description;
import gcounter.bench.catalog.ResultKey;
import gcounter.bench.stats.ForkValues;
import gcounter.bench.stats.Ratio;
import gcounter.bench.stats.Verdict;
import gcounter.bench.stats.Welch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the benchmarks that got slower from one run to another. A benchmark is slower if its slowdown exceeds the
 * threshold and is significant at 5 %, with Holm's correction for the number of benchmarks. It is not slower if its
 * interval rules out such a slowdown. Otherwise the runs can't tell, and neither can they if the new run lacks it.
 * Immutable.
 */
public final class Regressions {
    private static final double SIGNIFICANCE = 0.05;
    private static final double PERCENT = 100;
    private static final int NAMES_SHOWN = 5;

    /**
     * One figure of a benchmark, in both runs.
     *
     * @param test its ratio is above 1 if a time has fallen or a rate has grown
     */
    public record Change(String label, ForkValues before, ForkValues now, String unit, Welch test, Verdict verdict) {
        public Ratio gain() {
            return test.ratio();
        }

        private Change judged(Verdict result) {
            return new Change(label, before, now, unit, test, result);
        }
    }

    private final Labels labels;
    private final double percent;
    private final double threshold;
    private final List<Change> changes;
    private final Set<String> remarks = new LinkedHashSet<>();
    private final Set<String> unjudged = new TreeSet<>();
    /** The labels of benchmarks, by the condition that prevents their comparison. */
    private final Map<String, List<String>> incomparable = new TreeMap<>();
    private int shared;

    /** @param percent the largest acceptable slowdown; 0 or more */
    public Regressions(Results before, Results now, double percent) {
        this.percent = percent;
        this.threshold = 1 + percent / PERCENT;
        this.labels = new Labels(before.scores(), now.scores());
        this.changes = judge(pair(before.scores(), now.scores()));
        incomparable.forEach((condition, names) ->
                remarkOn("Not compared, because the runs differ in " + condition, names));
        remarkOn("Figures without a verdict", unjudged);
        remark(before.environment(), now.environment());
    }

    private List<Change> pair(List<Score> before, List<Score> now) {
        Map<ResultKey, List<Score>> oldByKey = before.stream().collect(Collectors.groupingBy(Score::key));
        Map<ResultKey, List<Score>> newByKey = now.stream().collect(Collectors.groupingBy(Score::key));
        Set<Score> added = new LinkedHashSet<>(now);
        List<String> missing = new ArrayList<>();
        List<Change> pairs = new ArrayList<>();
        for (Score old : before) {
            List<Score> candidates = newByKey.getOrDefault(old.key(), List.of());
            boolean isUnique = candidates.size() == 1 && oldByKey.get(old.key()).size() == 1;
            Optional<Score> partner = candidates.stream()
                    .filter(score -> isUnique || score.conditions().equals(old.conditions())).findFirst();
            if (partner.isPresent()) {
                shared++;
                added.remove(partner.get());
                pairs.addAll(compare(old, partner.get()));
            } else {
                missing.add(labels.of(old));
                pairs.add(withoutRatio(old, Score.unmeasured(old.key()), old.decisive()));
            }
        }
        remarkOn("Only in the new run", added.stream().map(labels::of).toList());
        remarkOn("Only in the old run", missing);
        return pairs;
    }

    private void remarkOn(String subject, Collection<String> names) {
        String shown = names.stream().limit(NAMES_SHOWN).collect(Collectors.joining(", "));
        if (names.size() > NAMES_SHOWN) {
            remarks.add(subject + ": " + shown + " and " + (names.size() - NAMES_SHOWN) + " more.");
        } else if (!names.isEmpty()) {
            remarks.add(subject + ": " + shown + ".");
        }
    }

    private List<Change> compare(Score old, Score now) {
        for (String condition : old.conditions().differences(now.conditions())) {
            remarks.add("Different " + condition + ": " + old.conditions().get(condition) + ", then "
                    + now.conditions().get(condition) + ".");
        }
        Optional<String> obstacle = old.conditions().obstacle(now.conditions());
        if (obstacle.isPresent()) {
            incomparable.computeIfAbsent(obstacle.get(), unseen -> new ArrayList<>()).add(labels.of(old));
            return List.of(withoutRatio(old, now, old.decisive()));
        }
        List<String> judged = old.judged();
        now.figures().keySet().stream().filter(figure -> !judged.contains(figure)).forEach(unjudged::add);
        return judged.stream().map(figure -> change(old, now, figure)).toList();
    }

    private Change change(Score old, Score now, String name) {
        String label = labels.of(old, name);
        if (!old.has(name) || !now.has(name)) {
            remarks.add(label + " can't be compared: one of the runs has no value for it.");
            return withoutRatio(old, now, name);
        }
        Figure figure = now.figure(name);
        if (old.figure(name).in(figure.unit()).isEmpty()) {
            remarks.add(label + " can't be compared: the old run is in " + old.figure(name).unitText()
                    + ", the new one in " + figure.unitText() + ".");
            return withoutRatio(old, now, name);
        }
        boolean moreIsBetter = now.quantity(name).moreIsBetter();
        String mode = now.key().mode();
        if (name.equals(Description.SCORE) && moreIsBetter != mode.equals(ResultKey.THROUGHPUT)) {
            remarks.add(label + " has the mode " + mode + ", but the unit " + figure.unit() + ". The unit decides: "
                    + (moreIsBetter ? "more" : "less") + " is better.");
        }
        ForkValues before = old.valuesIn(name, figure.unit());
        Welch test = moreIsBetter ? Welch.of(figure.forks(), before) : Welch.of(before, figure.forks());
        return new Change(label, before, figure.forks(), figure.unitText(), test, Verdict.UNDECIDED);
    }

    private Change withoutRatio(Score old, Score now, String name) {
        Figure figure = old.figure(name);
        Welch none = new Welch(Ratio.withoutInterval(Double.NaN, 0), Double.NaN);
        return new Change(labels.of(old, name), figure.forks(), now.valuesIn(name, figure.unit()), figure.unitText(),
                none, Verdict.UNDECIDED);
    }

    /** Holm's step-down: the smallest p against 5 % of all, the next against 5 % of the rest, until one fails. */
    private List<Change> judge(List<Change> pairs) {
        List<Change> byP = pairs.stream().sorted(Comparator.comparingDouble(change -> change.test.p())).toList();
        long remaining = pairs.stream().filter(change -> !Double.isNaN(change.test.p())).count();
        List<Change> judged = new ArrayList<>();
        boolean significant = true;
        for (Change change : byP) {
            significant &= change.test.p() * remaining <= SIGNIFICANCE;
            remaining--;
            judged.add(change.judged(verdict(change.gain(), significant)));
        }
        judged.sort(Comparator.comparingDouble(change -> change.gain().value()));
        return List.copyOf(judged);
    }

    private Verdict verdict(Ratio gain, boolean significant) {
        if (significant && gain.value() < 1 / threshold) {
            return Verdict.SLOWER;
        }
        if (significant && gain.value() > threshold) {
            return Verdict.FASTER;
        }
        return gain.low() >= 1 / threshold ? Verdict.NOT_SLOWER : Verdict.UNDECIDED;
    }

    private void remark(Environment before, Environment now) {
        if (before == null || now == null) {
            remarks.add("No record of the machine lies beside the " + (before != null ? "new" : now != null ? "old"
                    : "old and the new") + " results: the runs may be from different ones.");
            return;
        }
        now.differencesFrom(before).forEach(remarks::add);
        before.disturbances().forEach(reason -> remarks.add("Old run: " + reason));
        now.disturbances().forEach(reason -> remarks.add("New run: " + reason));
    }

    /** All changes, the largest slowdown first. */
    public List<Change> changes() {
        return changes;
    }

    public List<Change> changes(Verdict verdict) {
        return changes.stream().filter(change -> change.verdict() == verdict).toList();
    }

    public boolean isSlower() {
        return !changes(Verdict.SLOWER).isEmpty();
    }

    public boolean haveBenchmarksInCommon() {
        return shared > 0;
    }

    /** Whether each benchmark of the old run has a verdict. */
    public boolean isDecided() {
        return changes(Verdict.UNDECIDED).isEmpty();
    }

    /** Notes on missing benchmarks, units and machines. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    public double percent() {
        return percent;
    }
}
