package gcounter.bench.results;

import gcounter.bench.report.Advantage;
import gcounter.bench.report.Advantage.Kind;
import gcounter.bench.stats.ForkValues;
import gcounter.bench.stats.Slowdown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the benchmarks that got slower from one run to another. A benchmark is slower if its slowdown exceeds the
 * threshold and is significant at 5 %, with Holm's correction for the number of benchmarks. It is not slower if its
 * interval rules out such a slowdown. Otherwise the runs can't tell. Immutable.
 */
public final class Regressions {
    private static final double SIGNIFICANCE = 0.05;
    private static final double PERCENT = 100;
    private static final List<String> PERCENTILES = List.of("p50", "p99");
    private static final int NAMES_SHOWN = 5;

    /**
     * One benchmark in both runs.
     *
     * @param slowdown above 1 if a time has grown or a rate has fallen
     */
    public record Change(String key, ForkValues before, ForkValues now, String unit, Slowdown slowdown, Kind verdict) {
        public Advantage advantage() {
            return new Advantage(verdict, slowdown.value(), slowdown.low(), slowdown.high()).inverse();
        }

        private Change judged(Kind result) {
            return new Change(key, before, now, unit, slowdown, result);
        }
    }

    private final double percent;
    private final double threshold;
    private final List<Change> changes;
    private final List<String> remarks = new ArrayList<>();

    /** @param percent the largest acceptable slowdown; 0 or more */
    public Regressions(Results before, Results now, double percent) {
        this.percent = percent;
        this.threshold = 1 + percent / PERCENT;
        this.changes = judge(pairs(before, now));
        remark(before.environment(), now.environment());
    }

    private List<Change> pairs(Results before, Results now) {
        Map<Object, Score> known = new LinkedHashMap<>();
        before.scores().forEach(score -> known.put(score.identity(), score));
        List<Change> pairs = new ArrayList<>();
        List<Score> fresh = new ArrayList<>();
        for (Score score : now.scores()) {
            Score old = known.remove(score.identity());
            if (old == null) {
                fresh.add(score);
            } else {
                for (String figure : score.isSampled() ? PERCENTILES : List.of(score.figure())) {
                    pairs.add(change(score.key(figure, now.scores()), old.in(score.unit()), score, figure));
                }
            }
        }
        remarkUnpaired(fresh, "new");
        remarkUnpaired(List.copyOf(known.values()), "old");
        return pairs;
    }

    private void remarkUnpaired(List<Score> scores, String run) {
        if (!scores.isEmpty()) {
            remarks.add("Only in the " + run + " run: "
                    + String.join(", ", scores.stream().limit(NAMES_SHOWN).map(Score::key).toList())
                    + (scores.size() > NAMES_SHOWN ? " and " + (scores.size() - NAMES_SHOWN) + " more" : "") + ".");
        }
    }

    private Change change(String key, Score old, Score score, String figure) {
        ForkValues before = Objects.requireNonNullElse(old.values(figure), new ForkValues());
        ForkValues now = Objects.requireNonNullElse(score.values(figure), new ForkValues());
        if (!old.unit(figure).equals(score.unit(figure))) {
            remarks.add(key + " can't be compared: the old run is in " + old.unit(figure) + ", the new one in "
                    + score.unit(figure) + ".");
            before = new ForkValues();
        } else if (score.contradictsItsMode()) {
            remarks.add(key + " has the mode " + score.mode() + ", but the unit " + score.unit()
                    + ". The unit decides: " + (score.isRate() ? "more" : "less") + " is better.");
        }
        return new Change(key, before, now, score.unit(figure),
                score.isRate() ? Slowdown.of(before, now) : Slowdown.of(now, before), Kind.UNDECIDED);
    }

    /** Holm's step-down: the smallest p against 5 % of all, the next against 5 % of the rest, until one fails. */
    private List<Change> judge(List<Change> pairs) {
        List<Change> byP = pairs.stream().sorted(Comparator.comparingDouble(change -> change.slowdown().p())).toList();
        List<Change> judged = new ArrayList<>();
        boolean significant = true;
        for (int i = 0; i < byP.size(); i++) {
            Slowdown slowdown = byP.get(i).slowdown();
            significant &= slowdown.p() <= SIGNIFICANCE / (byP.size() - i);
            judged.add(byP.get(i).judged(verdict(slowdown, significant)));
        }
        judged.sort(Comparator.comparingDouble((Change change) -> change.slowdown().value()).reversed());
        return List.copyOf(judged);
    }

    private Kind verdict(Slowdown slowdown, boolean significant) {
        if (significant && slowdown.value() > threshold) {
            return Kind.SLOWER;
        }
        if (significant && slowdown.value() < 1 / threshold) {
            return Kind.FASTER;
        }
        return slowdown.high() <= threshold ? Kind.NOT_SLOWER : Kind.UNDECIDED;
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

    public List<Change> changes(Kind verdict) {
        return changes.stream().filter(change -> change.verdict() == verdict).toList();
    }

    public boolean isSlower() {
        return !changes(Kind.SLOWER).isEmpty();
    }

    /** Whether the runs have benchmarks in common, and each of those has a verdict. */
    public boolean isDecided() {
        return !changes.isEmpty() && changes(Kind.UNDECIDED).isEmpty();
    }

    /** Notes on missing benchmarks, units and machines. */
    public List<String> remarks() {
        return remarks;
    }

    public double percent() {
        return percent;
    }
}
