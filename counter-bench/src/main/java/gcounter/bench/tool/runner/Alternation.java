package gcounter.bench.tool.runner;

import gcounter.bench.tool.catalog.Description;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Case;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.openjdk.jmh.profile.ProfilerFactory;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;

/**
 * The user's choice of the benchmarks whose forks alternate with each iteration. A shared machine changes its speed
 * within seconds, so forks that run one after the other meet different machines.
 */
public enum Alternation {
    NONE,
    /** The default. Two live forks might want the same port or file, if their code or options are the user's. */
    OURS,
    ALL;

    /** Each fork of a round holds its memory until the round ends. */
    public static final int MAX_FORKS = 8;

    /**
     * Returns the trials whose forks alternate. The trials of a case all do, or none does.
     *
     * @param console takes the reason if forks that were chosen can't alternate
     */
    List<Trial> select(List<Trial> trials, Criteria criteria, Options jmh, Consumer<String> console) {
        if (this == NONE || jmh.getForkCount().orElse(1) == 0) {
            return List.of();
        }
        boolean watchesProcess = !ProfilerFactory.getSupportedExternal(jmh.getProfilers()).isEmpty();
        List<Trial> alternating = new ArrayList<>();
        Set<String> obstacles = new LinkedHashSet<>();
        for (Case<Score> plan : Axes.cases(Trial.unmeasured(trials), criteria)) {
            List<Trial> group = Trial.of(plan, trials);
            if (group.size() > 1 && group.stream().allMatch(this::covers)) {
                obstacle(group, jmh, watchesProcess).ifPresentOrElse(obstacles::add, () -> alternating.addAll(group));
            }
        }
        obstacles.forEach(reason -> console.accept("forks run one after the other " + reason));
        return alternating;
    }

    /** Whole nodes take turns within one fork. */
    private boolean covers(Trial one) {
        Description benchmark = one.resultKey().description();
        return !benchmark.isWholeNode() && (this == ALL || !benchmark.isForeign());
    }

    /** @param watchesProcess whether one of JMH's profilers watches the whole process */
    private Optional<String> obstacle(List<Trial> group, Options jmh, boolean watchesProcess) {
        if (watchesProcess) {
            return Optional.of("with a profiler that watches the whole process");
        }
        if (group.size() > MAX_FORKS) {
            return Optional.of("where more than " + MAX_FORKS + " variants are compared");
        }
        // A fork first waits at the end of its warm-up, so without one it would measure at once.
        if (group.stream().anyMatch(one -> one.warmUps(jmh) == 0)) {
            return Optional.of("without a warm-up");
        }
        if (!jmh.getWarmupMode().orElse(Defaults.WARMUP_MODE).isIndi()) {
            return Optional.of("with -wm BULK");
        }
        if (this == OURS && hasUsersOptions(jmh)) {
            return Optional.of("with -jvm, -jvmArgs, -jvmArgsAppend, -jvmArgsPrepend, or a -prof other than gc,"
                    + " unless you add --alternate");
        }
        return Optional.empty();
    }

    /** These options reach every fork. They may take a port or a file, hide its process, or measure its wait. */
    private static boolean hasUsersOptions(Options jmh) {
        boolean choosesJvm = jmh.getJvm().hasValue() || jmh.getJvmArgs().hasValue()
                || jmh.getJvmArgsAppend().hasValue() || jmh.getJvmArgsPrepend().hasValue();
        return choosesJvm || jmh.getProfilers().stream().anyMatch(one -> !one.getKlass().equals(JmhProfilers.GC));
    }
}
