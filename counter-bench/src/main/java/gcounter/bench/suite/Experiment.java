package gcounter.bench.suite;

import gcounter.bench.experiment.StoppingRule;
import gcounter.bench.report.Contest;
import gcounter.bench.report.Question;
import gcounter.bench.report.Questions;
import gcounter.maelstrom.profile.Profile;
import java.time.Duration;
import java.util.List;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.Options;

/**
 * What a run measures, and for how long.
 *
 * @param arguments  what {@code bench} was called with, so that the run can be resumed
 * @param selections benchmarks with their parameters. The first one's other options count for all
 * @param variants   of the node; each benchmark runs with all of them
 * @param profile    what the flame graphs show; null for none
 * @param rule       null for the usual one, with a minute for each comparison, and five at the least
 */
record Experiment(List<String> arguments, List<? extends Options> selections, List<BuiltVariant> variants,
        Profile profile, StoppingRule rule) {
    private static final int LEAST_MINUTES = 5;

    /** With the node as it is, and without flame graphs. */
    Experiment(List<String> arguments, List<? extends Options> selections, StoppingRule rule) {
        this(arguments, selections, List.of(BuiltVariant.NONE), null, rule);
    }

    /** JMH's options apart from the selection. */
    Options jmh() {
        return selections.get(0);
    }

    /** For the records. */
    String command() {
        return "bench " + String.join(" ", arguments);
    }

    /**
     * Expands the benchmarks' patterns and parameters.
     *
     * @param log where JMH may say something about the patterns
     */
    Schedule schedule(OutputFormat log) throws RunnerException {
        List<Contender> contenders = selections.stream()
                .flatMap(selection -> Contender.of(selection, variants, log).stream())
                .filter(this::isAskedFor).toList();
        if (contenders.isEmpty()) {
            throw new RunnerException("no benchmark is called " + String.join(" or ", jmh().getIncludes())
                    + "; bench list shows all");
        }
        // With -f the number of rounds is given, and with -f 0 there is one, in this very JVM.
        int forks = jmh().getForkCount().hasValue() ? Math.max(1, jmh().getForkCount().get()) : 0;
        int comparisons = Contest.of(contenders.stream().map(Contender::unmeasured).toList()).size();
        Duration usual = forks > 0 ? Duration.ofDays(1)
                : Duration.ofMinutes(Math.max(LEAST_MINUTES, comparisons));
        return new Schedule(contenders, forks, rule != null ? rule : StoppingRule.within(usual));
    }

    /** Variants of the node change none of its rivals, so these run only when they are named. */
    private boolean isAskedFor(Contender contender) {
        Question.Field field = Questions.fieldOf(contender.unmeasured());
        return variants.size() == 1 || jmh().getParameter(field.param()).hasValue()
                || contender.unmeasured().param(field.param()).equals(field.ours());
    }
}
