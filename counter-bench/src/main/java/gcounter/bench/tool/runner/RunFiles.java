package gcounter.bench.tool.runner;

import gcounter.bench.tool.report.BenchReport;
import gcounter.bench.tool.report.OwnFiles;
import gcounter.bench.tool.results.JmhTables;
import gcounter.lab.run.Environment;
import gcounter.lab.run.ReportLedger;
import gcounter.lab.run.RunDirectory;
import gcounter.services.flags.OptionRules;
import gcounter.services.flags.OptionRules.InvalidOptionException;
import gcounter.services.shell.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.options.Options;

/**
 * The files that a run writes: those in its directory, and those that JMH's {@code -o} and {@code -rff} name. A run
 * replaces no measured result, and no file of the user. Immutable.
 */
public record RunFiles(RunDirectory directory, Options jmh) {
    private static final String LOG = "jmh.log";
    private static final String OTHER_DIRECTORY = "choose another directory with --out";

    /**
     * Refuses names that a new run needs.
     *
     * @throws InvalidOptionException if one of them exists
     */
    public static void requireAbsent(List<Path> files) {
        for (Path file : files) {
            if (Files.exists(file)) {
                throw new InvalidOptionException(file + " exists, and a new run needs that name; move it away, or "
                        + OTHER_DIRECTORY);
            }
        }
    }

    /**
     * Checks all files before anything is measured.
     *
     * @throws InvalidOptionException if the run would replace one that it must not
     */
    void check() throws IOException {
        if (!directory.isResumed()) {
            checkNewRun();
        }
        ReportLedger ledger = new ReportLedger(directory.path());
        ledger.requireReplaceable(BenchReport.filesIn(directory.path()),
                directory.isResumed() ? "" : OTHER_DIRECTORY);
        Path export = export().orElse(null);
        boolean isTaken = export != null && ReportLedger.hasContent(export);
        if (isTaken && !(directory.isResumed() && ledger.isUnedited(export))) {
            throw taken(export, "-rff");
        }
    }

    private void checkNewRun() throws IOException {
        Path record = Environment.beside(directory.results());
        boolean hasStarted = Environment.read(record) != null;
        if (hasStarted && Files.exists(directory.results())) {
            throw new InvalidOptionException(directory.path() + " holds the results of another run; choose another"
                    + " directory with --out, or go on with that run: "
                    + Launcher.BENCH.command("resume", directory.path().toString()));
        }
        if (!hasStarted) { // otherwise an earlier run has failed before its first result, and these files are its own
            requireAbsent(List.of(directory.results(), record, directory.path().resolve(LOG)));
        }
        requireAbsent(List.of(directory.flameGraphs(), directory.path().resolve(JmhProfilers.DIRECTORY)));
        List<Path> ownFiles = new ArrayList<>(BenchReport.filesIn(directory.path()));
        ownFiles.addAll(List.of(directory.results(), record));
        requireApart(log(), ownFiles, "-o");
        ownFiles.add(log());
        export().ifPresent(export -> requireApart(export, ownFiles, "-rff"));
        if (jmh.getOutput().hasValue() && ReportLedger.hasContent(log())) {
            throw taken(log(), "-o");
        }
    }

    private static void requireApart(Path file, List<Path> ownFiles, String flag) {
        OptionRules.require(ownFiles.stream().noneMatch(own -> isSamePath(file, own)),
                file + " is one of the run's own files; name another file with " + flag);
    }

    private static boolean isSamePath(Path one, Path other) {
        return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
    }

    private static InvalidOptionException taken(Path file, String flag) {
        return new InvalidOptionException(file + " exists, and would be replaced; move it away, or name another file"
                + " with " + flag);
    }

    /** Returns the file for JMH's output. */
    Path log() {
        return jmh.getOutput().hasValue() ? Path.of(jmh.getOutput().get()) : directory.path().resolve(LOG);
    }

    /** Writes the results in the format of {@code -rf}, if the user has asked for that. */
    void writeExport() throws IOException {
        Optional<Path> export = export();
        if (export.isPresent()) {
            Path results = directory.results();
            String text = format() == ResultFormatType.JSON ? Files.readString(results)
                    : JmhTables.text(results, format());
            new OwnFiles(directory.path()).write(Map.of(export.get(), text));
        }
    }

    /** The run's own file of results is JMH's JSON already, so it needs no export. */
    private Optional<Path> export() {
        if (!jmh.getResult().hasValue() && !jmh.getResultFormat().hasValue()) {
            return Optional.empty();
        }
        String usualName = Defaults.RESULT_FILE_PREFIX + "." + format().toString().toLowerCase(Locale.ROOT);
        Path file = Path.of(jmh.getResult().orElse(usualName));
        boolean isResults = isSamePath(file, directory.results());
        return isResults && format() == ResultFormatType.JSON ? Optional.empty() : Optional.of(file);
    }

    private ResultFormatType format() {
        return jmh.getResultFormat().orElse(Defaults.RESULT_FORMAT);
    }
}
