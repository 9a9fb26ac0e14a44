package gcounter.bench.tool.report;

import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.JmhConditions;
import gcounter.bench.tool.results.Results;
import gcounter.lab.comparison.Finding;
import gcounter.lab.report.Block;
import gcounter.lab.run.Environment;
import gcounter.services.shell.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how results came about: the statistics, the machine, the variants and the command. Immutable. */
record MethodSection(ComparedResults compared) {
    static final String INTERVALS =
            "The ratio of a against b is a's figure divided by b's. In parentheses is the 95 % confidence interval.";

    private static final String UNKNOWN = "Nothing is known of the machine: no record of it lies beside the results.";
    private static final String PAIRED =
            "It comes from the winsorized ratios of the rounds, in each of which both sides had a fork.";
    private static final String UNPAIRED = "It comes from Welch's test on the winsorized logarithms of the forks.";
    private static final String VERDICTS = "Equal means within 5 %. Verdicts on variants have Holm's correction for"
            + " their number, so an interval can miss 1 and still not decide.";
    private static final String PINNING = "the nodes were pinned to half of the processors (one core of two), if the"
            + " system was Linux with taskset. A node's start and the figures \"while cold\" are never pinned.";

    List<Block> blocks() {
        List<String> lines = new ArrayList<>();
        List<Finding> findings = compared.findings().all();
        if (!findings.isEmpty()) {
            boolean hasRounds = findings.stream().anyMatch(finding -> finding.comparison().samples().isPaired());
            lines.add(INTERVALS + " " + (hasRounds ? PAIRED : UNPAIRED) + " " + VERDICTS);
        }
        pinning().ifPresent(lines::add);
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

    /** Names the benchmarks whose nodes were pinned. */
    Optional<String> pinning() {
        String benchmarks = compared.runs().values().stream().flatMap(run -> run.scores().stream())
                .filter(score -> JmhConditions.isPinned(score.conditions()))
                .map(score -> score.key().name()).distinct().collect(Collectors.joining(", "));
        return benchmarks.isEmpty() ? Optional.empty() : Optional.of("In " + benchmarks + ", " + PINNING);
    }

    /** Returns the record of a single run. That of one of two runs says nothing about their comparison. */
    private Optional<Environment> environment() {
        return Optional.ofNullable(compared.runs().get("")).map(Results::environment);
    }

    /** Returns a line for each variant that says what it is. */
    List<String> variants() {
        return environment().map(Environment::variantDescriptions).orElse(List.of());
    }

    Optional<Block> busyMachine() {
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
        // With the same --out, the command would overwrite this report.
        int out = arguments.indexOf("--out");
        if (out >= 0) {
            arguments.subList(out, out + 2).clear();
        }
        arguments.removeIf(argument -> argument.startsWith("--out="));
        Block command = new Block.ShellCommand(Launcher.BENCH.portableCommand(arguments));
        return arguments.isEmpty() ? Optional.empty() : Optional.of(command);
    }
}
