package gcounter.bench.jmh.results;

import gcounter.bench.jmh.catalog.Description;
import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Phase;
import gcounter.lab.comparison.Quantity;
import gcounter.lab.run.Environment;
import gcounter.lab.stats.ForkValues;
import gcounter.lab.stats.RatioVerdict;
import java.util.ArrayList;
import java.util.Collection;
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
    private static final int NAMES_SHOWN = 5;

    private final Labels labels;
    private final Criteria criteria;
    private final Verdicts verdicts;
    private final Set<String> remarks = new LinkedHashSet<>();
    private final Set<String> unjudged = new TreeSet<>();
    /** The labels of benchmarks, by the condition that prevents their comparison. */
    private final Map<String, List<String>> incomparable = new TreeMap<>();
    private int shared;

    /** @param criteria with a threshold */
    public Regressions(Results before, Results now, Criteria criteria) {
        this.criteria = criteria;
        this.labels = new Labels(before.scores(), now.scores());
        List<Change> changes = pair(before.scores(), now.scores());
        incomparable.forEach((condition, names) ->
                remarkOn("Not compared, because the runs differ in " + condition, names));
        remarkOn("Figures without a verdict", unjudged);
        remark(before.environment(), now.environment());
        this.verdicts = Verdicts.of(changes, criteria, before.scores(), remarks);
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
                pairs.add(withoutRatio(old, old.decisive(), true));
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
        Optional<String> obstacle = old.conditions().differences(now.conditions()).stream()
                .filter(JmhConditions.ESSENTIAL::contains).filter(old.conditions().all()::containsKey)
                .filter(now.conditions().all()::containsKey).findFirst();
        if (obstacle.isPresent()) {
            incomparable.computeIfAbsent(obstacle.get(), unseen -> new ArrayList<>()).add(labels.of(old));
            return List.of(withoutRatio(old, old.decisive(), true));
        }
        Set<String> compared = new LinkedHashSet<>(old.judged());
        old.watched().stream().filter(now::has).forEach(compared::add);
        old.compared().stream().filter(figure -> criteria.failsOn(old, figure)).forEach(compared::add);
        now.figures().keySet().stream().filter(figure -> !compared.contains(figure)).forEach(unjudged::add);
        return compared.stream().map(figure -> change(old, now, figure)).toList();
    }

    private Change change(Score old, Score now, String name) {
        String label = labels.of(old, name);
        boolean counts = old.judged().contains(name) || criteria.failsOn(old, name);
        if (!old.has(name) || !now.has(name)) {
            remarks.add(label + " can't be compared: one of the runs has no value for it.");
            return withoutRatio(old, name, counts);
        }
        Figure figure = now.figure(name);
        if (old.figure(name).in(figure.unit()).isEmpty()) {
            remarks.add(label + " can't be compared: the old run is in " + old.figure(name).unitText()
                    + ", the new one in " + figure.unitText() + ".");
            return withoutRatio(old, name, counts);
        }
        boolean moreIsBetter = now.quantity(name).moreIsBetter();
        String mode = now.key().mode();
        if (name.equals(Description.SCORE) && moreIsBetter != mode.equals(ResultKey.THROUGHPUT)) {
            remarks.add(label + " has the mode " + mode + ", but the unit " + figure.unit() + ". The unit decides: "
                    + (moreIsBetter ? "more" : "less") + " is better.");
        }
        Comparison comparison = comparison(now.quantity(name), old.valuesIn(name, figure.unit()), figure.forks());
        if (comparison.samples().isOneTickApart() && comparison.verdict() == RatioVerdict.UNDECIDED) {
            // More forks would not help. The mean has no ticks, so it decides alone.
            boolean hasMean = old.judged().contains(Description.SCORE);
            remarks.add(label + " differs by one tick of the timer" + (hasMean ? ", so the mean decides." : "."));
            counts &= !hasMean;
        }
        comparison.outliers().forEach(sentence -> remarks.add(label + ": " + sentence));
        return new Change(old.key(), label, name, figure.unit(), comparison, counts);
    }

    /** Returns a change that can't be judged. It shows the old run's forks only. */
    private Change withoutRatio(Score old, String name, boolean counts) {
        Figure figure = old.figure(name);
        Comparison comparison = comparison(old.quantity(name), figure.forks(), new ForkValues());
        return new Change(old.key(), labels.of(old, name), name, figure.unit(), comparison, counts);
    }

    private static Comparison comparison(Quantity quantity, ForkValues before, ForkValues now) {
        return new Comparison(quantity, Phase.UNNAMED, new Comparison.Side("new", now.withoutRounds()),
                new Comparison.Side("old", before));
    }

    private void remark(Environment before, Environment now) {
        if (before == null || now == null) {
            remarks.add("No record of the machine lies beside the " + (before != null ? "new" : now != null ? "old"
                    : "old and the new") + " results: the runs may be from different ones.");
            return;
        }
        remarks.addAll(before.conditions().contrast("old", now.conditions(), "new"));
        before.disturbances().forEach(reason -> remarks.add("Old run: " + reason));
        now.disturbances().forEach(reason -> remarks.add("New run: " + reason));
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    public boolean haveBenchmarksInCommon() {
        return shared > 0;
    }
}
