package gcounter.bench.cli;

import gcounter.bench.tool.catalog.PictureRow;
import gcounter.bench.tool.readme.FigureTable;
import gcounter.bench.tool.readme.Readmes;
import gcounter.bench.tool.readme.WorkbenchRuns;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.runner.Alternation;
import gcounter.bench.tool.runner.Experiment;
import gcounter.lab.run.RunDirectory;
import gcounter.lab.stats.StoppingRule;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.options.Options;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code bench readme}: updates the figures in the manual, from a new run or from earlier ones. Main thread. */
@Command(name = "readme", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Measures the figures that the manual quotes, and rewrites each table between its lines"
            + " <!-- figures: NAME --> and <!-- end -->.",
            "NAME: speed and ideas (the pictures), mutex, handlers, contention, add-path, sinks,"
            + " questions (all benchmarks), options, workbench, daemon. A table that no page has is printed."
            + " 'bench full' does all that the manual has.",
            "Benchmarks get seven rounds, and the workbench and the daemon six, however long that takes.", ""})
final class ReadmeCommand implements Callable<Integer> {
    @Option(names = "--table", paramLabel = "NAME",
            description = "Only this table; may be repeated. Default: all that the manual has.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--from", paramLabel = "RESULTS.json", arity = "1..*",
            description = "Measures nothing, but takes the figures from these runs.")
    private List<Path> files = new ArrayList<>();

    @Mixin
    private final AlternationFlag alternate = new AlternationFlag();

    private final BenchContext context;

    ReadmeCommand(BenchContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        Readmes readmes = new Readmes(context.home());
        List<FigureTable> tables = readmes.tables(names);
        List<Results> results = new ArrayList<>();
        for (Path file : files) {
            results.add(Results.read(file));
        }
        if (files.isEmpty()) {
            List<String> arguments = new ArrayList<>(List.of("readme"));
            names.forEach(name -> arguments.addAll(List.of("--table", name)));
            results.addAll(measure(context, context.directory(null), tables, alternate.addTo(arguments), null,
                    alternate.alternation()));
        }
        if (names.isEmpty()) {
            tables = tables.stream().filter(table -> table.isIn(results)).toList();
        }
        if (tables.isEmpty()) {
            throw new IOException(files + " has figures for none of the manual's tables");
        }
        readmes.draw(tables, results, context.out());
        return 0;
    }

    /**
     * Runs the benchmarks and tests that these tables need.
     *
     * @param rule null for as many rounds as the pictures need
     */
    static List<Results> measure(BenchContext context, RunDirectory directory, List<FigureTable> tables,
            List<String> arguments, StoppingRule rule, Alternation alternation) throws Exception {
        String rounds = rule == null ? " -f " + PictureRow.ROUNDS : "";
        List<Options> selections = Experiment.parse(tables.stream().flatMap(table -> table.selections().stream())
                .map(selection -> selection + rounds).toList());
        List<Results> results = new ArrayList<>();
        if (!selections.isEmpty()) {
            results.add(context.measure(directory, new Experiment(arguments, selections, rule, alternation)));
        }
        WorkbenchRuns runs = new WorkbenchRuns(context.home(), directory.path(), context.err());
        String command = "bench " + String.join(" ", arguments);
        if (tables.contains(FigureTable.WORKBENCH)) {
            results.add(runs.tests(command));
        }
        if (tables.contains(FigureTable.DAEMON)) {
            results.add(runs.daemon(command));
        }
        return results;
    }
}
