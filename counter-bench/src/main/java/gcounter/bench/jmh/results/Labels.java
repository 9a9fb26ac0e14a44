package gcounter.bench.jmh.results;

import gcounter.bench.jmh.catalog.Description;
import gcounter.bench.jmh.catalog.ResultKey;
import gcounter.lab.program.Conditions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Names the scores of a report: as briefly as possible, and so that no two share a name. Immutable. */
public final class Labels {
    private final Map<String, Set<String>> benchmarksByName = new HashMap<>();
    private final Map<String, Set<String>> modesByBenchmark = new HashMap<>();
    private final Map<String, Set<Integer>> threadsByBenchmark = new HashMap<>();
    private final Set<String> foreignModes = new HashSet<>();
    private final Map<ResultKey, Set<String>> varyingConditions = new HashMap<>();

    public Labels(List<Score> scores) {
        addRun(scores);
    }

    Labels(List<Score> before, List<Score> now) {
        addRun(before);
        addRun(now);
    }

    private void addRun(List<Score> scores) {
        Map<ResultKey, Conditions> firstConditions = new HashMap<>();
        for (Score score : scores) {
            ResultKey key = score.key();
            benchmarksByName.computeIfAbsent(key.name(), unseen -> new HashSet<>()).add(key.benchmark());
            modesByBenchmark.computeIfAbsent(key.benchmark(), unseen -> new HashSet<>()).add(key.mode());
            threadsByBenchmark.computeIfAbsent(key.benchmark(), unseen -> new HashSet<>()).add(key.threads());
            if (key.description().isForeign()) {
                foreignModes.add(key.mode());
            }
            Conditions first = firstConditions.computeIfAbsent(key, unseen -> score.conditions());
            varyingConditions.computeIfAbsent(key, unseen -> new TreeSet<>())
                    .addAll(first.differences(score.conditions()));
        }
    }

    public String of(Score score) {
        return label(score, score.key());
    }

    /** Names a figure of a score. JMH's own score needs no name. */
    public String of(Score score, String figure) {
        return of(score) + suffix(score, figure);
    }

    /** Names a figure that the scores of a group have. */
    String of(ScoreGroup group, String figure) {
        return of(group) + suffix(group.first(), figure);
    }

    private static String suffix(Score score, String figure) {
        if (figure.equals(Description.SCORE) && !score.key().isSampled()) {
            return "";
        }
        return " " + (figure.equals(Score.ALLOCATION) ? "allocation" : figure);
    }

    /** Names what the scores of a group have in common. */
    public String of(ScoreGroup group) {
        return label(group.first(), group.key());
    }

    private String label(Score score, ResultKey key) {
        List<String> words = new ArrayList<>();
        boolean needsPackage = benchmarksByName.get(key.name()).size() > 1;
        words.add(needsPackage ? key.benchmark() : key.name());
        key.params().forEach((param, value) -> words.add(param + "=" + value));
        Set<String> modes = key.description().isForeign() ? foreignModes : modesByBenchmark.get(key.benchmark());
        if (modes.size() > 1) {
            words.add("mode=" + key.mode());
        }
        if (threadsByBenchmark.get(key.benchmark()).size() > 1) {
            words.add("threads=" + key.threads());
        }
        for (String condition : varyingConditions.get(score.key())) {
            words.add(condition + "=" + score.conditions().get(condition));
        }
        return String.join(" ", words);
    }
}
