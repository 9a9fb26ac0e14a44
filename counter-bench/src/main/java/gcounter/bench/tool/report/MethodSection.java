package gcounter.bench.tool.report;

import com.google.common.collect.Multimap;
import com.google.common.collect.TreeMultimap;
import gcounter.bench.tool.catalog.AuxCounter;
import gcounter.bench.tool.catalog.Pinning;
import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.JmhConditions;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.lab.document.text.ShortList;
import gcounter.lab.report.Block;
import gcounter.lab.run.Environment;
import gcounter.services.shell.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says how results came about: the statistics, the machine, the variants and the command. Immutable.
 *
 * @param hasBaselines whether the report has ratios against baselines
 */
record MethodSection(ComparedResults compared, boolean hasBaselines) {
    static final String INTERVALS =
            "The ratio of a against b is a's figure divided by b's. In parentheses is the 95 % confidence interval.";

    private static final String UNKNOWN = "Nothing is known of the machine: no record of it lies beside the results.";
    private static final String PAIRED =
            "It comes from the winsorized ratios of the rounds, in each of which both sides had a fork.";
    private static final String UNPAIRED = "It comes from Welch's test on the winsorized logarithms of the forks.";
    private static final String EQUAL = "Equal means within 5 %.";
    private static final String CORRECTED = "Verdicts on variants have Holm's correction for their number, so an"
            + " interval can miss 1 and still not decide.";
    private static final String UNCORRECTED = "Ratios against baselines have no correction for their number. Between"
            + " equal sides, about one in twenty shows a difference by chance.";
    private static final String PINNED_NODES = "the nodes were pinned to half of the processors (one core of two) after"
            + " their start, if the system was Linux with taskset";
    private static final String BEFORE_PINNING =
            "the figure \"while cold\" (coldCpu) is from nodes that were not pinned";

    List<Block> blocks() {
        List<String> lines = new ArrayList<>();
        if (!compared.findings().all().isEmpty()) {
            lines.add(statistics());
        }
        lines.addAll(pinning());
        lines.addAll(iterations());
        compared.runs().forEach((name, run) -> {
            if (compared.hasTwoRuns()) {
                lines.add("The " + name + " run" + (run.file() == null ? "." : ": " + run.file()));
            }
            lines.addAll(run.environment() == null ? jvms(run) : run.environment().description());
            if (run.environment() == null) {
                lines.add(UNKNOWN);
            }
        });
        List<Block> blocks = new ArrayList<>(List.of(new Block.Heading("How it was measured")));
        lines.forEach(line -> blocks.add(new Block.Paragraph(line)));
        return blocks;
    }

    private String statistics() {
        boolean hasRounds = compared.findings().all().stream().anyMatch(one -> one.comparison().samples().isPaired());
        List<String> sentences = new ArrayList<>(List.of(INTERVALS, hasRounds ? PAIRED : UNPAIRED, EQUAL));
        if (compared.hasVariants()) {
            sentences.add(CORRECTED);
        }
        if (hasBaselines) {
            sentences.add(UNCORRECTED);
        }
        return String.join(" ", sentences);
    }

    /** Returns a line for each way of pinning, with the benchmarks that had it. */
    List<String> pinning() {
        List<String> lines = new ArrayList<>();
        Predicate<Score> isPinnedNode = score -> JmhConditions.isPinnedNode(score.conditions());
        where(isPinnedNode, PINNED_NODES).ifPresent(lines::add);
        where(isPinnedNode.and(score -> score.has(AuxCounter.COLD_CPU)), BEFORE_PINNING).ifPresent(lines::add);
        for (Pinning way : Pinning.values()) {
            where(score -> way.isIn(score.conditions()), way.clause()).ifPresent(lines::add);
        }
        return lines;
    }

    /** Returns a sentence such as "In A, B of the new run, CLAUSE." It names a run if only one of two has any. */
    private Optional<String> where(Predicate<Score> holds, String clause) {
        List<Score> scores = compared.scores().stream().filter(holds).toList();
        if (scores.isEmpty()) {
            return Optional.empty();
        }
        String benchmarks = scores.stream().map(one -> one.key().name()).distinct().collect(Collectors.joining(", "));
        boolean isOfOneRun = compared.hasTwoRuns() && scores.stream().map(Score::run).distinct().count() == 1;
        String run = isOfOneRun ? " of the " + scores.getFirst().run() + " run" : "";
        return Optional.of("In " + benchmarks + run + ", " + clause + ".");
    }

    /** Returns a line for each number and length of iterations. If there are several, each names its benchmarks. */
    List<String> iterations() {
        List<Optional<String>> settings = compared.scores().stream().map(JmhConditions::iterations).distinct().toList();
        if (settings.size() == 1) {
            return settings.getFirst().map(only -> "Iterations: " + only + ".").stream().toList();
        }
        return compared.runs().keySet().stream().flatMap(this::iterations).distinct().toList();
    }

    /** A line names its run only if the other run lacks that line. */
    private Stream<String> iterations(String run) {
        Set<String> ofOtherRun = iterationsByBenchmarks(score -> !score.run().equals(run));
        return iterationsByBenchmarks(score -> score.run().equals(run)).stream().map(line -> {
            boolean isOfOneRun = compared.hasTwoRuns() && !ofOtherRun.contains(line);
            return (isOfOneRun ? "The " + run + " run's iterations in " : "Iterations in ") + line;
        });
    }

    /** Returns lines such as "Map.get, Map.put: 10 of 100 ms." */
    private Set<String> iterationsByBenchmarks(Predicate<Score> isWanted) {
        Multimap<String, String> benchmarks = TreeMultimap.create();
        for (Score score : compared.scores().stream().filter(isWanted).toList()) {
            JmhConditions.iterations(score).ifPresent(setting -> benchmarks.put(setting, score.key().name()));
        }
        Set<String> lines = new TreeSet<>();
        benchmarks.asMap().forEach((setting, names) -> lines.add(ShortList.of(names) + ": " + setting + "."));
        return lines;
    }

    /** Returns the record of a single run. That of one of two runs says nothing about their comparison. */
    private Optional<Environment> environment() {
        return Optional.ofNullable(compared.runs().get("")).map(Results::environment);
    }

    /** Returns a line for each variant that says what it is. */
    List<String> variants() {
        return environment().map(Environment::variantDescriptions).orElse(List.of());
    }

    Optional<Block.Warning> busyMachine() {
        return environment().flatMap(Block.Warning::ofBusyMachine);
    }

    /** Returns sentences with the date, the commit and the machine, or else with the JVMs that the results name. */
    List<String> origin() {
        return compared.runs().values().stream().flatMap(MethodSection::origin).distinct()
                .map(line -> line.endsWith(".") ? line : line + ".").toList();
    }

    private static Stream<String> origin(Results results) {
        Environment run = results.environment();
        if (run == null) {
            return jvms(results).stream();
        }
        return Stream.of("Measured on " + run.day() + " at commit " + run.commit() + ": " + run.machine());
    }

    private static List<String> jvms(Results run) {
        return run.scores().stream().flatMap(score -> JmhConditions.jvm(score.conditions()).stream()).distinct()
                .map(jvm -> "JVM: " + jvm).toList();
    }

    /** Returns the user's own {@code bench run}, because only that has JMH's options, or else the given arguments. */
    Optional<Block> command(List<String> selection) {
        List<String> own = environment().map(Environment::arguments).orElse(List.of());
        List<String> arguments = new ArrayList<>(own.indexOf("run") == 0 ? own : selection);
        // The directory of --out holds these results, so the command would refuse it.
        int out = arguments.indexOf("--out");
        if (out >= 0) {
            arguments.subList(out, out + 2).clear();
        }
        arguments.removeIf(argument -> argument.startsWith("--out="));
        Block command = new Block.ShellCommand(Launcher.BENCH.portableCommand(arguments));
        return arguments.isEmpty() ? Optional.empty() : Optional.of(command);
    }
}
