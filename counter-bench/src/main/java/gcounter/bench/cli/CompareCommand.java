package gcounter.bench.cli;

import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.ComparedResults;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench compare}: finds the benchmarks that got slower from one run to another. Main thread. */
@Command(name = "compare", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Finds what got slower from one run to another, and draws it on a page.",
            "Exits 0 when nothing did, 1 when something did, 2 when it can't tell for some benchmark.",
            "OLD, NEW: directories of runs, or files of results by bench or JMH, which may be joined with cat."})
final class CompareCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "OLD")
    private Path old;

    @Parameters(index = "1", paramLabel = "NEW")
    private Path now;

    @Mixin
    private final GateFlags flags = new GateFlags();

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "store/bench",
            description = "Where comparison.html, comparison.md and comparison.json go. Default: ${DEFAULT-VALUE}")
    private Path directory;

    private final PrintStream out;
    private final PrintStream err;

    CompareCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    @Override
    public Integer call() throws IOException {
        Criteria criteria = new Criteria("", flags.excluded(), flags.gateWithThreshold(), flags.listsAll());
        ComparedResults compared = ComparedResults.of(Results.read(old), Results.read(now), criteria);
        BenchReport report = new BenchReport(compared, List.of(), criteria.listsAll());
        Path page = directory.resolve(BenchReport.COMPARISON_PAGE);
        try {
            report.writeComparison(directory);
            err.println("Report: " + page);
        } catch (IOException _) { // a script in a read-only directory still needs the verdict
            err.println("bench: " + page + " can't be written; choose another directory with --out");
        }
        out.println(report.answer());
        return report.findings().outcome().status();
    }
}
