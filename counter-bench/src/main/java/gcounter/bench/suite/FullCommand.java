package gcounter.bench.suite;

import gcounter.bench.experiment.StoppingRule;
import gcounter.bench.report.Results;
import gcounter.maelstrom.cli.TimeSpan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench full}: every question, the workbench and the daemon, and the pages that quote the figures. */
@Command(name = "full", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Every question, the workbench and the daemon: 35 minutes on two cores.",
            "Then writes the tables of the READMEs and counter-bench/results."})
final class FullCommand implements Callable<Integer> {
    /** What the pages quote, in JMH's words: more would leave too little time for each comparison. */
    private static final List<String> QUOTED = List.of("AddPathBenchmark -p burst=1",
            "AddPathBenchmark.handlers4 -p burst=64", "StoreBenchmark -p storeMicros=1000", "IdleBenchmark",
            "NodeBenchmark -p window=4096", "NodeBenchmark -p window=64 -p mix=adds", "OneAddBenchmark",
            "ColdBenchmark -p requests=3000");
    /** What the repository keeps of a run. */
    private static final List<String> KEPT = List.of(Results.FILE, "results.environment.json", "report.txt",
            "plots/add-path.svg", "plots/node.svg");

    @Option(names = "--out", paramLabel = "DIR", description = Bench.OUT_HELP)
    private Path wanted;

    @Option(names = "--budget", paramLabel = "TIME", defaultValue = "30m", converter = TimeSpan.class,
            description = "How long the benchmarks may take; the workbench and the daemon take 4m more. Default: 30m")
    private Duration budget;

    private final Session session;

    FullCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        Readmes readmes = new Readmes(session.home());
        List<FigureTable> tables = readmes.tables(List.of());
        List<String> arguments = List.of("full", "--budget", budget.toSeconds() + "s");
        RunDirectory directory = session.directory(wanted);
        List<Results> results = new ArrayList<>();
        results.add(session.measure(directory, new Experiment(arguments, quoted(), StoppingRule.forMany(budget))));
        results.addAll(new WorkbenchRuns(session.home(), directory.path(), session.err()).of(tables, "bench full"));
        readmes.draw(tables.stream().filter(table -> results.stream().anyMatch(table::isIn)).toList(), results)
                .forEach(file -> session.out().println("Drawn anew: " + file));
        keep(directory.path());
        return 0;
    }

    private static List<CommandLineOptions> quoted() throws CommandLineOptionException {
        List<CommandLineOptions> selections = new ArrayList<>();
        for (String line : QUOTED) {
            selections.add(new CommandLineOptions(line.split(" ")));
        }
        return selections;
    }

    private void keep(Path directory) throws IOException {
        Path kept = session.home().resolve("counter-bench/results");
        for (String file : KEPT) {
            Path target = kept.resolve(file);
            Files.createDirectories(target.getParent());
            Files.copy(directory.resolve(file), target, StandardCopyOption.REPLACE_EXISTING);
        }
        session.out().println("Kept: " + kept);
    }
}
