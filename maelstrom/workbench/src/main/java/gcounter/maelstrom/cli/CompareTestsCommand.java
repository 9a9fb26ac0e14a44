package gcounter.maelstrom.cli;

import gcounter.lab.document.text.Html;
import gcounter.maelstrom.report.TestComparison;
import gcounter.maelstrom.store.NotATestException;
import gcounter.services.flags.ExitStatus;
import gcounter.services.flags.FileErrors;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code maelstrom compare}: compares two stored tests. Main thread. */
@Command(name = "compare", mixinStandardHelpOptions = true, sortOptions = false, separator = " ",
        customSynopsis = "maelstrom compare A B [OPTIONS]",
        description = {"Compares two tests: the differences between their settings, the ratio of each figure, and "
            + "charts of both.", ""},
        footer = {"", "For example:",
            "  maelstrom compare store/g-counter/20260101T120000.000Z store/latest", "",
            "Exit status: 0, whatever the verdicts; 254 if one of the directories holds no test."})
final class CompareTestsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "A", description = "The directory of a test.")
    private Path first;

    @Parameters(index = "1", paramLabel = "B", description = "The directory of another test.")
    private Path second;

    @Option(names = "--page", paramLabel = "FILE",
            description = "Where to write the page. Default: store/compare.html")
    private Path page;

    private final Path directory;

    /** @param directory the parent of {@code store/} */
    CompareTestsCommand(Path directory) {
        this.directory = directory;
    }

    /** A relative link to a test's report, or to its directory if it has no report. */
    private static String link(Path page, Path test) {
        Path report = test.resolve("report.html");
        try {
            return Html.link(page.toAbsolutePath().getParent().toRealPath()
                    .relativize(Files.exists(report) ? report : test).toString());
        } catch (IOException _) {
            return test.toUri().toString();
        }
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        Path file = page == null ? directory.resolve("store").resolve("compare.html") : page;
        try {
            TestComparison comparison = TestComparison.of(first, second);
            out.println(comparison.text());
            Files.createDirectories(file.toAbsolutePath().getParent());
            comparison.page(test -> link(file, test)).write(file);
            out.println("Page: " + file);
            out.flush();
            return 0;
        } catch (NotATestException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        } catch (IOException e) {
            spec.commandLine().getErr().println("The page can't be written to '" + file + "': "
                    + FileErrors.describe(e) + ".");
            return ExitStatus.COULD_NOT_RUN;
        }
    }
}
