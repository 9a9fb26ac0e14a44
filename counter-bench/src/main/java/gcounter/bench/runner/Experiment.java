package gcounter.bench.runner;

import gcounter.bench.catalog.Catalog;
import gcounter.bench.catalog.Question;
import gcounter.bench.experiment.ExperimentException;
import gcounter.bench.experiment.Rounds;
import gcounter.bench.stats.StoppingRule;
import gcounter.maelstrom.profile.Profile;
import java.time.Duration;
import java.util.List;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.Options;

/**
 * The plan of a run: the benchmarks, the variants and the stopping rule. Immutable.
 *
 * @param arguments  the arguments of {@code bench}, so that the run can be resumed
 * @param selections benchmarks with their parameters. The first one's other options count for all
 * @param variants   the variants of the node; each benchmark runs with all of them
 * @param profile    the kind of flame graph; null for none
 * @param rule       null for the usual one, with a minute for each comparison, and at least five minutes
 */
public record Experiment(List<String> arguments, List<? extends Options> selections, List<BuiltVariant> variants,
        Profile profile, StoppingRule rule) {
    private static final int LEAST_MINUTES = 5;

    /** Plans a run without variants or flame graphs. */
    public Experiment(List<String> arguments, List<? extends Options> selections, StoppingRule rule) {
        this(arguments, selections, List.of(BuiltVariant.NONE), null, rule);
    }

    /** JMH's options apart from the selection. */
    Options jmh() {
        return selections.get(0);
    }

    String command() {
        return "bench " + String.join(" ", arguments);
    }

    /**
     * Expands the benchmarks' patterns and parameters.
     *
     * @param log takes JMH's remarks on the patterns
     */
    List<BenchmarkCase> cases(OutputFormat log) throws ExperimentException {
        List<BenchmarkCase> cases = selections.stream()
                .flatMap(selection -> BenchmarkCase.of(selection, variants, log).stream())
                .filter(this::isAskedFor).distinct().toList();
        if (cases.isEmpty()) {
            throw new ExperimentException("no benchmark is called " + String.join(" or ", jmh().getIncludes())
                    + "; bench list shows all");
        }
        return cases;
    }

    /** JMH's {@code -f} fixes the number of rounds. With {@code -f 0} there is one, in this JVM. */
    Rounds rounds(int comparisons) {
        if (jmh().getForkCount().hasValue()) {
            return Rounds.exactly(Math.max(1, jmh().getForkCount().get()), rule == null ? null : rule.budget());
        }
        return Rounds.atLeast(0, rule != null ? rule
                : StoppingRule.within(Duration.ofMinutes(Math.max(LEAST_MINUTES, comparisons))));
    }

    /** An experiment with variants of the node runs baselines only if the user names them. */
    private boolean isAskedFor(BenchmarkCase one) {
        Question.Baselines baselines = Catalog.baselinesOf(one.resultKey());
        return variants.size() == 1 || jmh().getParameter(baselines.param()).hasValue()
                || one.resultKey().param(baselines.param()).equals(baselines.ours());
    }
}
