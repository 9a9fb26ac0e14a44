package gcounter.lab.experiment;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.document.Page;
import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.TextTable;
import gcounter.lab.measurement.Phase;
import gcounter.lab.profile.Profile;
import gcounter.lab.run.RunDirectory;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reason for a difference: the functions whose CPU time changed most, and a differential flame graph.
 *
 * <p>A profiler slows a node down, so a profile supplies only each function's share. The shares are multiplied by the
 * CPU time per operation that the rounds measured without the profiler. If the rounds measured no CPU time, the table
 * shows the shares in percent. The table of a warm node leaves out the compiler's threads. Immutable.
 *
 * @param title   names the case and both sides
 * @param cpu     the CPU time per operation that the profiles divide among functions; it need not be measured
 * @param changes all functions, the largest change first; empty for profiles of allocations and locks
 * @param graph   the differential flame graph, in the directory {@link RunDirectory#FLAME_GRAPHS} beside the report
 */
public record Explanation(String title, Comparison cpu, List<Change> changes, Path graph) {
    private static final int ROWS = 6;
    private static final double PERCENT = 100;
    /** Flame graphs have whole numbers, so they show the cost of a million operations. */
    private static final double MILLION = 1e6;

    /** The CPU time of one function, on both sides. */
    public record Change(String function, double reference, double variant) {
        public double growth() {
            return variant - reference;
        }
    }

    /** Explains a difference, if both sides have left a flame graph under these names in the run's directory. */
    public static Optional<Explanation> find(String title, Comparison cpu, Profile profile, Path directory,
            String reference, String variant) throws IOException {
        Path referenceGraph = directory.resolve(RunDirectory.FLAME_GRAPHS).resolve(profile.file(reference));
        Path variantGraph = referenceGraph.resolveSibling(profile.file(variant));
        return Files.exists(referenceGraph) && Files.exists(variantGraph)
                ? Optional.of(of(title, cpu, profile, referenceGraph, variantGraph)) : Optional.empty();
    }

    static Explanation of(String title, Comparison cpu, Profile profile, Path referenceGraph, Path variantGraph)
            throws IOException {
        Stacks reference = Stacks.read(List.of(referenceGraph));
        Stacks variant = Stacks.read(List.of(variantGraph));
        Path graph = variantGraph.resolveSibling("difference-" + variantGraph.getFileName());
        if (profile != Profile.cpu) {
            variant.drawAgainst(reference, title, graph);
            return new Explanation(title, cpu, List.of(), graph);
        }
        if (cpu.phase() == Phase.WARM) {
            reference = reference.withoutCompiling();
            variant = variant.withoutCompiling();
        }
        double referenceTotal = cpu.isMeasured() ? cpu.referenceMedian() : PERCENT;
        double variantTotal = cpu.isMeasured() ? referenceTotal * cpu.ratio().value() : PERCENT;
        variant.scaledTo(MILLION * variantTotal)
                .drawAgainst(reference.scaledTo(MILLION * referenceTotal), title, graph);
        return new Explanation(title, cpu, changes(reference.scaledTo(referenceTotal).byFunction(),
                variant.scaledTo(variantTotal).byFunction()), graph);
    }

    private static List<Change> changes(Map<String, Double> reference, Map<String, Double> variant) {
        return Stream.concat(reference.keySet().stream(), variant.keySet().stream()).distinct()
                .map(name -> new Change(name, reference.getOrDefault(name, 0.0), variant.getOrDefault(name, 0.0)))
                .sorted(Comparator.comparingDouble(change -> -Math.abs(change.growth()))).toList();
    }

    /**
     * Returns a line with the command that explains the differences, if there are any.
     *
     * @param arguments those of the experiment, beginning with the name of the command
     */
    public static Optional<String> hint(Findings findings, Launcher launcher, List<String> arguments) {
        boolean showsDifference = findings.all().stream().filter(Finding::isDecisive)
                .map(finding -> finding.comparison().verdict()).anyMatch(one -> one.isWin() || one.isLoss());
        if (!showsDifference) {
            return Optional.empty();
        }
        List<String> words = new ArrayList<>(arguments);
        words.remove("--again");
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), List.of("--profile", "cpu"));
        return Optional.of("To see why: " + launcher.command(words));
    }

    /** Returns the table and the path of the graph, for a terminal. */
    public String text() {
        return title + "\n" + (changes.isEmpty() ? "" : TextTable.of(head(), rows()))
                + "Differential flame graph: " + graph;
    }

    public void addTo(Page page) {
        page.html(Html.of("<p>%s: <a href=\"%s\">differential flame graph</a></p>", title,
                Html.link(RunDirectory.FLAME_GRAPHS + "/" + graph.getFileName())));
        if (!changes.isEmpty()) {
            page.table(head(), rows());
        }
    }

    private List<String> head() {
        return List.of(cpu.isMeasured() ? "µs per operation" + cpu.phase().suffix() : "% of CPU time",
                "#" + cpu.reference().name(), "#" + cpu.variant().name(), "#change");
    }

    private List<List<String>> rows() {
        Change rest = new Change("everything else", changes.stream().skip(ROWS).mapToDouble(Change::reference).sum(),
                changes.stream().skip(ROWS).mapToDouble(Change::variant).sum());
        return Stream.concat(changes.stream().limit(ROWS), Stream.of(rest)).map(change -> List.of(change.function,
                cell("%.3f", change.reference), cell("%.3f", change.variant), cell("%+.3f", change.growth()))).toList();
    }

    private static String cell(String format, double value) {
        return value == 0 ? "–" : String.format(Locale.ROOT, format, value);
    }
}
