package gcounter.lab.experiment;

import gcounter.lab.comparison.Comparison;
import gcounter.lab.comparison.Finding;
import gcounter.lab.comparison.Findings;
import gcounter.lab.document.DataTable;
import gcounter.lab.document.Page;
import gcounter.lab.document.text.Html;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reason for a difference: the functions whose CPU time changed most, and flame graphs. It has the sides of its
 * comparison, so a positive change is a cost of the variant.
 *
 * <p>A profiler slows a node down, so a profile supplies only each function's share. The shares are multiplied by the
 * CPU time per operation that the rounds measured without the profiler. If the rounds measured no CPU time, the table
 * shows the shares in percent. A profile covers its JVM's whole life, so the table for warm code leaves out the
 * compiler's threads.
 *
 * <p>Two forms of one program get a differential flame graph. Two different programs keep their plain graphs, because
 * their stacks start in different classes, so a differential graph would draw every frame as new. Immutable.
 *
 * @param title   names the case and both sides
 * @param cpu     the CPU time per operation that the profiles divide among functions; it need not be measured
 * @param changes all functions, the largest change first; empty for profiles of allocations and locks
 * @param graphs  the differential flame graph, or the plain graphs of the variant and of its reference
 */
public record Explanation(String title, Comparison cpu, List<Change> changes, List<Graph> graphs) {
    private static final String DIFFERENCE = "difference-";
    private static final int ROWS = 6;
    private static final double PERCENT = 100;
    /** Flame graphs have whole numbers, so they show the cost of a million operations. */
    private static final double MILLION = 1e6;

    /**
     * The profile of one side.
     *
     * @param program the same for all revisions, JDKs and options of one program
     * @param graph   its plain flame graph, which need not exist
     */
    public record Side(String program, Path graph) {}

    /** The CPU time of one function, on both sides. */
    public record Change(String function, double reference, double variant) {
        public double growth() {
            return variant - reference;
        }
    }

    /** A flame graph in the directory {@link RunDirectory#FLAME_GRAPHS} beside the report. */
    public record Graph(String caption, Path file) {
        String line() {
            return Character.toUpperCase(caption.charAt(0)) + caption.substring(1) + ": " + file;
        }

        Html link() {
            String path = RunDirectory.FLAME_GRAPHS + "/" + file.getFileName();
            return Html.of("<a href=\"%s\">%s</a>", Html.link(path), caption);
        }
    }

    /**
     * Explains a comparison, if both sides have left a flame graph.
     *
     * @param caseName empty if the experiment has only one case
     */
    public static Optional<Explanation> find(String caseName, Comparison cpu, Profile profile, Side reference,
            Side variant) throws IOException {
        if (!Files.exists(reference.graph) || !Files.exists(variant.graph)) {
            return Optional.empty();
        }
        String title = caseName.isEmpty() ? cpu.sides() : caseName + ": " + cpu.sides();
        Stacks referenceStacks = Stacks.read(List.of(reference.graph));
        Stacks variantStacks = Stacks.read(List.of(variant.graph));
        List<Change> changes = List.of();
        if (profile == Profile.cpu) {
            double referenceTotal = cpu.isMeasured() ? cpu.referenceMedian() : PERCENT;
            double variantTotal = cpu.isMeasured() ? referenceTotal * cpu.ratio().value() : PERCENT;
            referenceStacks = in(cpu.phase(), referenceStacks).scaledTo(MILLION * referenceTotal);
            variantStacks = in(cpu.phase(), variantStacks).scaledTo(MILLION * variantTotal);
            changes = changes(referenceStacks.byFunction(), variantStacks.byFunction());
        }
        if (!variant.program.equals(reference.program)) {
            return Optional.of(new Explanation(title, cpu, changes, List.of(
                    new Graph("flame graph of " + cpu.variant().name(), variant.graph),
                    new Graph("flame graph of " + cpu.reference().name(), reference.graph))));
        }
        Graph difference = new Graph("differential flame graph", differenceFile(reference.graph, variant.graph));
        variantStacks.drawAgainst(referenceStacks, title, difference.file);
        return Optional.of(new Explanation(title, cpu, changes, List.of(difference)));
    }

    private static Stacks in(Phase phase, Stacks stacks) {
        return phase == Phase.WARM ? stacks.withoutCompiling() : stacks;
    }

    /** A variant may have several references. Two whole names could be too long for a file, so one is a hash. */
    private static Path differenceFile(Path reference, Path variant) {
        String hash = Integer.toHexString(reference.getFileName().toString().hashCode());
        return variant.resolveSibling(DIFFERENCE + hash + "-" + variant.getFileName());
    }

    /** Returns the sorted names of the plain flame graphs in a directory, which need not exist. */
    public static List<String> plainGraphs(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> !name.startsWith(DIFFERENCE))
                    .sorted().toList();
        }
    }

    /** @param reference the cost of a million operations, like the variant's */
    private static List<Change> changes(Map<String, Double> reference, Map<String, Double> variant) {
        return Stream.concat(reference.keySet().stream(), variant.keySet().stream()).distinct()
                .map(name -> new Change(name, reference.getOrDefault(name, 0.0) / MILLION,
                        variant.getOrDefault(name, 0.0) / MILLION))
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
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), List.of("--profile", "cpu"));
        return Optional.of("To see why: " + launcher.command(words));
    }

    /** Returns the table and the paths of the graphs, for a terminal. */
    public String text() {
        String table = changes.isEmpty() ? "" : table(function -> function).text();
        return title + "\n" + table + graphs.stream().map(Graph::line).collect(Collectors.joining("\n"));
    }

    public void addTo(Page page) {
        String links = graphs.stream().map(graph -> graph.link().text()).collect(Collectors.joining(", "));
        page.html(Html.of("<p>%s: %s</p>", title, new Html(links)));
        if (!changes.isEmpty()) {
            DataTable table = table(function -> Html.of("<span class=\"function\">%s</span>", function));
            page.table(table.head(), table.rows());
        }
    }

    private List<String> head() {
        String unit = cpu.isMeasured() ? "µs per operation" + cpu.phase().suffix() : "% of CPU time";
        return List.of(unit, "#" + cpu.reference().name(), "#" + cpu.variant().name(), "#change");
    }

    /** @param nameCell turns the name of a function into its cell */
    private DataTable table(Function<String, Object> nameCell) {
        Change rest = new Change("everything else", changes.stream().skip(ROWS).mapToDouble(Change::reference).sum(),
                changes.stream().skip(ROWS).mapToDouble(Change::variant).sum());
        List<List<Object>> rows = Stream.concat(changes.stream().limit(ROWS), Stream.of(rest))
                .map(change -> List.of(nameCell.apply(change.function), cell("%.3f", change.reference),
                        cell("%.3f", change.variant), cell("%+.3f", change.growth()))).toList();
        return new DataTable(head(), rows);
    }

    private static String cell(String format, double value) {
        return value == 0 ? "–" : String.format(Locale.ROOT, format, value);
    }
}
