package gcounter.bench.cli;

import gcounter.bench.report.RegressionReport;
import gcounter.bench.results.Regressions;
import gcounter.bench.results.Results;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench compare}: finds the benchmarks that got slower from one run to another. Main thread. */
@Command(name = "compare", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Finds what got slower from one run to another, and draws it on a page.",
            "Exits 0 when nothing did, 1 when something did, 2 when it can't tell for some benchmark.",
            "OLD, NEW: directories of runs, or files of results by bench or JMH, which may be joined with cat."})
final class CompareCommand implements Callable<Integer> {
    private static final int SLOWER = 1;
    private static final int CANT_TELL = 2;

    @Parameters(index = "0", paramLabel = "OLD")
    private Path old;

    @Parameters(index = "1", paramLabel = "NEW")
    private Path now;

    @Option(names = "--threshold", paramLabel = "PERCENT", defaultValue = "5",
            description = "How much slower is too slow. Default: ${DEFAULT-VALUE}")
    private double threshold;

    @Option(names = "--all", description = "List every benchmark, also those that are not slower or undecided.")
    private boolean all;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "store/bench",
            description = "Where comparison.html goes. Default: ${DEFAULT-VALUE}")
    private Path directory;

    private final PrintStream out;
    private final PrintStream err;

    CompareCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException, CommandLineOptionException {
        if (!(threshold >= 0)) {
            throw new CommandLineOptionException("--threshold must be 0 or more, not " + threshold);
        }
        Regressions regressions = new Regressions(Results.read(old), Results.read(now), threshold);
        RegressionReport report = new RegressionReport(regressions);
        Path page = directory.resolve("comparison.html");
        try {
            Files.createDirectories(directory);
            report.page(old, now).write(page);
            err.println("Report: " + page);
        } catch (IOException e) { // a script in a read-only directory still needs the verdict
            err.println("bench: " + page + " can't be written; choose another directory with --out");
        }
        out.println(report.text(all));
        return regressions.isSlower() ? SLOWER : regressions.isDecided() ? 0 : CANT_TELL;
    }
}
