package gcounter.bench.cli;

import gcounter.bench.tool.readme.FigureTable;
import gcounter.bench.tool.readme.Readmes;
import gcounter.bench.tool.readme.WorkbenchRuns;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.runner.RunFiles;
import gcounter.lab.run.RunDirectory;
import gcounter.lab.stats.StoppingRule;
import gcounter.services.flags.TimeSpan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code bench full}: measures all figures, and updates the manual and the committed results. Main thread.
 *
 * <p>The benchmarks spend the budget in this order, so that the most visible figures are complete if time runs out:
 *
 * <ol>
 * <li>one round of everything;
 * <li>seven rounds for the rows of the pictures, and twelve for the manual's table of several handlers;
 * <li>six rounds for everything else;
 * <li>more rounds for the headlines, which compare our node with the best baselines, until they are decided;
 * <li>more rounds for the other comparisons, until they are decided.
 * </ol>
 */
@Command(name = "full", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Every question, the workbench and the daemon: nearly two hours on two cores.",
            "Then writes the tables of the manual, and counter-bench/results."})
final class FullCommand implements Callable<Integer> {
    /** The report has these benchmarks, even if no page has their tables. */
    private static final List<FigureTable> REPORTED = List.of(FigureTable.QUESTIONS, FigureTable.SINKS);
    /** The files of a run that are committed. */
    private static final List<String> KEPT = List.of(Results.FILE, "results.environment.json", "report.txt",
            "report.html", "plots/flood.svg", "plots/node.svg",
            "workbench.json", "workbench.environment.json", "daemon.json", "daemon.environment.json");

    @Option(names = "--out", paramLabel = "DIR", description = Bench.OUT_HELP)
    private Path wanted;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "95m", converter = TimeSpan.class,
            description = "How long the benchmarks may take; the workbench and the daemon take 15m more. The rows of"
                + " the pictures get their seven rounds first, and the manual's table of several handlers twelve. Then"
                + " all others get six. Default: 95m")
    private Duration budget;

    @Mixin
    private final AlternationFlag alternate = new AlternationFlag();

    private final BenchContext context;

    FullCommand(BenchContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Readmes readmes = new Readmes(context.home());
        List<FigureTable> tables = readmes.tables(List.of());
        RunDirectory directory = context.directory(wanted);
        if (!directory.isResumed() && !Files.exists(directory.results())) { // the run itself refuses earlier results
            RunFiles.requireAbsent(WorkbenchRuns.filesIn(directory.path()));
        }
        List<Results> results = ReadmeCommand.measure(context, directory,
                Stream.concat(REPORTED.stream(), tables.stream()).toList(),
                alternate.addTo(List.of("full", "--budget", budget.toSeconds() + "s")), StoppingRule.forMany(budget),
                alternate.alternation());
        readmes.draw(tables.stream().filter(table -> table.isIn(results)).toList(), results,
                context.out());
        tables.stream().filter(table -> !table.isIn(results)).forEach(table ->
                context.out().println("Not measured in full, so the table " + table + " keeps its earlier figures."));
        Path kept = context.home().resolve(Readmes.RESULTS);
        Files.createDirectories(kept.resolve("plots"));
        for (String file : KEPT) {
            if (Files.exists(directory.path().resolve(file))) { // a table that no page has is not measured
                Files.copy(directory.path().resolve(file), kept.resolve(file), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        context.out().println("Kept: " + kept);
        return 0;
    }
}
