package gcounter.bench.tool.runner;

import gcounter.bench.tool.catalog.ResultKey;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Score;
import gcounter.bench.wholenode.DrivenBenchmark;
import gcounter.bench.wholenode.FloodBenchmark;
import gcounter.lab.comparison.Case;
import gcounter.lab.experiment.Builds;
import gcounter.lab.experiment.Rounds;
import gcounter.lab.experiment.Variant;
import gcounter.lab.profile.Profile;
import gcounter.lab.program.JvmOptions;
import gcounter.lab.program.NodeCheck;
import gcounter.lab.program.NodeJvm;
import gcounter.lab.program.Revision;
import gcounter.lab.run.ExperimentException;
import gcounter.lab.stats.StoppingRule;
import gcounter.services.flags.OptionRules.InvalidOptionException;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;

/**
 * The plan of a run: the benchmarks, the variants and the stopping rule. Immutable.
 *
 * @param arguments   the arguments of {@code bench}, so that the run can be resumed
 * @param selections  benchmarks with their parameters. The first one's other options count for all
 * @param variants    the variants of the node; each benchmark runs with all of them
 * @param profile     the kind of flame graph; null for none
 * @param rule        null for the usual one, with a minute for each comparison, and at least five minutes
 * @param criteria    what is compared, and what fails
 * @param alternation the benchmarks whose forks alternate
 */
public record Experiment(List<String> arguments, List<? extends Options> selections, List<BuiltVariant> variants,
        Profile profile, StoppingRule rule, Criteria criteria, Alternation alternation) {
    private static final int LEAST_MINUTES = 5;

    /** Plans a run without variants or flame graphs. */
    public Experiment(List<String> arguments, List<? extends Options> selections, StoppingRule rule,
            Alternation alternation) {
        this(arguments, selections, List.of(BuiltVariant.NONE), null, rule, Criteria.USUAL, alternation);
    }

    /** Parses selections of benchmarks. Each line has arguments of JMH, separated by spaces. */
    public static List<Options> parse(List<String> lines) throws CommandLineOptionException {
        List<Options> selections = new ArrayList<>();
        for (String line : lines) {
            selections.add(new CommandLineOptions(line.split(" ")));
        }
        return selections;
    }

    /** JMH's options apart from the selection. */
    Options jmh() {
        return selections.getFirst();
    }

    String command() {
        return "bench " + String.join(" ", arguments);
    }

    /** Fails if JMH's options can't work. It writes no file, so a mistake costs no earlier result. */
    public void check(Consumer<String> console) throws ExperimentException {
        List<Trial> trials = trials();
        for (Trial one : trials) {
            ParameterCheck.check(one);
        }
        if (jmh().getThreads().orElse(1) != 1 && trials.stream().anyMatch(Trial::isWholeNode)) {
            throw new InvalidOptionException(DrivenBenchmark.needsOneThread(jmh().getThreads().get()));
        }
        List<Score> planned = Trial.unmeasured(trials);
        Axes.check(planned, criteria);
        if (criteria.gate().hasThreshold()) {
            Axes.checkReferences(Axes.cases(planned, criteria));
        }
        JmhProfilers.check(jmh().getProfilers());
        if (jmh().getForkCount().hasValue() && rule != null) {
            console.accept("-f sets the number of rounds, so --budget has no effect");
        }
    }

    /**
     * Rejects a parameter that none of the chosen cases reads. JMH does not list the parameters that it was given.
     *
     * @param words the command line from which JMH has taken its options
     */
    public void checkParameters(List<String> words) {
        List<Trial> trials = trials();
        for (String word : words) {
            String param = word.replaceFirst("^--?p=?", "").replaceFirst("=.*", "");
            if (jmh().getParameter(param).hasValue()) {
                ParameterCheck.requireEffect(param, jmh().getParameter(param).get(), trials);
            }
        }
    }

    /** Returns whether its parameters alone give variants to compare: node options, or the values of {@code --by}. */
    public boolean hasVariants() {
        return Axes.cases(Trial.unmeasured(trials()), criteria).stream().anyMatch(Case::hasVariants);
    }

    /** Returns whether {@code --alternate} would make the forks of any of these scores alternate, unlike now. */
    public boolean couldAlternate(List<Score> scores) {
        List<Score> foreign = scores.stream().filter(score -> score.key().description().isForeign()).toList();
        if (alternation != Alternation.OURS || foreign.isEmpty()) {
            return false;
        }
        List<Trial> possible = Alternation.ALL.select(trials(), criteria, jmh(), reason -> { });
        return possible.stream().anyMatch(one -> foreign.stream().anyMatch(one::isOf));
    }

    /** Builds the variants, and returns the same plan for all of them. */
    public Experiment with(List<Variant> wanted, Path home, Builds builds)
            throws IOException, InterruptedException, Revision.BuildException {
        boolean hasBaselines = trials().stream().filter(one -> isNamed(one, jmh()) || wanted.size() == 1)
                .anyMatch(one -> !one.resultKey().isProduct() && one.params().containsKey(ResultKey.NODE));
        List<BuiltVariant> built = BuiltVariant.of(wanted, hasBaselines, home, builds);
        return new Experiment(arguments, selections, built, profile, rule, criteria, alternation);
    }

    /** Returns a refusal if a JVM rejects a variant's options, or might not use one of them. */
    public Optional<String> uselessOptions() throws IOException, InterruptedException {
        Stream<Trial> inOneJvm = trials().stream().filter(one -> !one.isWholeNode());
        if (inOneJvm.anyMatch(one -> JvmOptions.have("AOTCache", one.variant().jvm().options()))) {
            return Optional.of("-XX:AOTCache works only with whole nodes, whose launcher checks the cache: use"
                    + " ColdBenchmark, or leave it out");
        }
        Set<List<Object>> tried = new HashSet<>();
        for (Trial one : trials().stream().filter(Trial::isWholeNode).toList()) {
            Path program = one.node().program();
            NodeJvm jvm = FloodBenchmark.withCompiler(one.params().getOrDefault("compiler", ""), one.variant().jvm());
            if (!one.variant().jvm().options().isEmpty() && tried.add(List.of(program, jvm))) {
                Optional<String> refusal = NodeCheck.uselessOptions(program, jvm, Path.of("").toAbsolutePath());
                if (refusal.isPresent()) {
                    return refusal;
                }
            }
        }
        return Optional.empty();
    }

    /** Expands the benchmarks' patterns and parameters. */
    List<Trial> trials() {
        Set<Trial> trials = new LinkedHashSet<>();
        for (Options selection : selections) {
            Trial.of(selection, variants).stream().filter(one -> isAskedFor(one, selection))
                    .forEach(trials::add);
        }
        if (trials.isEmpty()) {
            throw new InvalidOptionException("no benchmark is called " + String.join(" or ", jmh().getIncludes())
                    + "; " + Launcher.BENCH.command("list") + " shows all");
        }
        trials.removeIf(one -> criteria.excludes(one.resultKey()));
        if (trials.isEmpty()) {
            throw new InvalidOptionException("--exclude " + criteria.exclusions() + " leaves nothing to run");
        }
        return List.copyOf(trials);
    }

    /** JMH's {@code -f} fixes the number of rounds. With {@code -f 0} there is one, in this JVM. */
    Rounds rounds(List<Trial> trials) {
        if (jmh().getForkCount().hasValue()) {
            return Rounds.exactly(Math.max(1, jmh().getForkCount().get()));
        }
        int comparisons = Axes.cases(Trial.unmeasured(trials), criteria).size();
        return Rounds.atLeast(0, rule != null ? rule
                : StoppingRule.within(Duration.ofMinutes(Math.max(LEAST_MINUTES, comparisons))));
    }

    /** Returns the rounds of a run that goes on with a further budget. JMH's {@code -f} no longer limits them. */
    Rounds roundsUntil(Duration end) {
        return Rounds.atLeast(0, rule != null ? rule.withBudget(end) : StoppingRule.within(end));
    }

    /** An experiment with variants of the node runs baselines only if the user names them. */
    private boolean isAskedFor(Trial one, Options selection) {
        boolean comparesOptions = one.isWholeNode()
                && selection.getParameter(ResultKey.OPTIONS).orElse(List.of()).size() > 1;
        boolean comparesVariants = variants.size() > 1 || comparesOptions;
        return !comparesVariants || one.resultKey().isProduct() || isNamed(one, selection);
    }

    private boolean isNamed(Trial one, Options selection) {
        String param = one.resultKey().description().baselines().param();
        return selection.getParameter(param).hasValue() || param.equals(criteria.coordinate());
    }
}
