package gcounter.bench.cli;

import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.results.Axes;
import gcounter.bench.tool.results.Criteria;
import gcounter.bench.tool.results.Results;
import gcounter.bench.tool.results.Score;
import gcounter.lab.comparison.Case;
import gcounter.lab.experiment.Explanation;
import gcounter.lab.run.RunDirectory;
import gcounter.services.flags.FileErrors;
import gcounter.services.flags.OptionRules;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench report}: writes the report on stored results. Main thread. */
@Command(name = "report", mixinStandardHelpOptions = true, sortOptions = false,
        description = {"Writes the report on stored results.", CriteriaFlags.STATUS_HELP})
final class ReportCommand implements Callable<Integer> {
    @Parameters(paramLabel = "RESULTS",
            description = "A file of results, by bench or by JMH, or the directory of a run.")
    private Path results;

    @Option(names = "--out", paramLabel = "DIR",
            description = "Where the report goes; beside the results when not given.")
    private Path directory;

    @Mixin
    private final CriteriaFlags flags = new CriteriaFlags();

    private final BenchContext context;

    ReportCommand(BenchContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        boolean isGate = flags.criteria().gate().hasThreshold();
        Path target = directory != null ? directory : Results.fileOf(results).toAbsolutePath().getParent();
        Results stored = Results.read(results);
        Axes.check(flags.criteria().select(stored), flags.criteria());
        flags.inherit(stored);
        Criteria criteria = flags.criteria();
        if (isGate) {
            requireVariants(criteria.select(stored), criteria);
        }
        BenchReport report;
        try {
            report = BenchReport.write(stored, criteria, target);
        } catch (IOException e) {
            throw new IOException("the report can't be written to " + target + ": " + FileErrors.describe(e)
                    + "; choose another directory with --out", e);
        }
        remarkOnProfiles(stored.file(), target);
        context.printAnswer(target, report);
        return isGate ? report.findings().outcome().status() : 0;
    }

    /** A report uses the flame graphs in its own directory, so one in another directory lacks those of the run. */
    private void remarkOnProfiles(Path file, Path target) throws IOException {
        Path graphs = file.resolveSibling(RunDirectory.FLAME_GRAPHS);
        boolean reportLacksGraphs = Explanation.plainGraphs(target.resolve(RunDirectory.FLAME_GRAPHS)).isEmpty();
        if (reportLacksGraphs && !Explanation.plainGraphs(graphs).isEmpty()) {
            context.err().println("bench: the profiles stay in " + graphs + "; only a report without --out has them");
        }
    }

    private static void requireVariants(List<Score> scores, Criteria criteria) {
        List<Case<Score>> cases = Axes.cases(scores, criteria);
        Axes.checkReferences(cases);
        if (cases.stream().noneMatch(Case::hasVariants)) {
            List<String> choices = Axes.choices(scores);
            throw new OptionRules.InvalidOptionException("--threshold and --fail-on need variants to compare; "
                    + (choices.isEmpty() ? "for two files, use: " + Launcher.BENCH.command("compare", "OLD", "NEW")
                            : "add --by " + String.join(" or --by ", choices) + "."));
        }
    }
}
