package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.program.Secrets;
import gcounter.maelstrom.run.TestProcess;
import gcounter.maelstrom.store.TestDirectory;
import gcounter.services.flags.ExitStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A command that was started from the page. It waits, runs in a process of its own, and ends. For any thread. */
final class Run {
    private static final int MOST_OUTPUT = 4000;
    /** A process that a signal has ended has this exit status, plus the signal's number. */
    private static final int SIGNALLED = 128;

    final long number;
    /** Identifies the form in the browser that has asked for it. */
    final String form;
    final List<String> arguments;
    private final TestProcess process;
    private final Path log;
    private final TestIndex store;
    private boolean hasStarted;
    private Ending ending;

    /**
     * How a run has ended. It is recorded, because later runs use the same log, and may use the same directory.
     *
     * @param at in nanoseconds
     */
    record Ending(long at, Html banner, String output) {}

    Run(long number, String form, List<String> arguments, TestProcess process, Path log, TestIndex store) {
        this.number = number;
        this.form = form;
        this.arguments = arguments;
        this.process = process;
        this.log = log;
        this.store = store;
    }

    String command() {
        return String.join(" ", Secrets.maskPassword(arguments));
    }

    synchronized boolean hasStarted() {
        return hasStarted;
    }

    synchronized Optional<Ending> ending() {
        return Optional.ofNullable(ending);
    }

    /** What it has printed so far. */
    private synchronized String output() {
        if (ending != null) {
            return ending.output;
        }
        return hasStarted ? StoreFiles.text(log) : "";
    }

    /** The directory of its test or its sweep, once it has named one, and while that exists. */
    Optional<Path> results() {
        return output().lines().filter(line -> line.startsWith(TestDirectory.ANNOUNCEMENT)).findFirst()
                .map(line -> store.root().resolveSibling(line.substring(TestDirectory.ANNOUNCEMENT.length())))
                .filter(Files::isDirectory);
    }

    /** Blocks until it has ended. */
    void carryOut(Path directory) {
        try {
            Files.createDirectories(log.getParent());
            Files.deleteIfExists(log);
            begin();
            end(banner(process.run(arguments, directory, log)));
        } catch (InterruptedException _) {
            endCancelled();
        } catch (IOException e) {
            end(Entry.State.FAILED.banner("It could not be started: " + e.getMessage()));
        }
    }

    private Html banner(int status) {
        if (status > SIGNALLED && status < ExitStatus.BAD_ARGUMENTS) { // its files still look like a running test's
            return Entry.State.FAILED.banner("It was ended by signal " + (status - SIGNALLED) + ".");
        }
        return results().map(found -> SweepView.isSweep(found) ? new SweepView(store, found).banner()
                : store.entry(found).banner()).orElseGet(() -> Entry.State.FAILED.banner(tail(output())));
    }

    static String tail(String output) {
        return output.substring(Math.max(0, output.length() - MOST_OUTPUT));
    }

    private synchronized void begin() {
        hasStarted = true;
    }

    private synchronized void end(Html banner) {
        if (ending == null) {
            ending = new Ending(System.nanoTime(), banner, output());
        }
    }

    private void endCancelled() {
        end(Entry.State.NO_RESULTS.banner("It was cancelled."));
    }

    /** Blocks while its process ends. */
    void cancel() {
        process.close();
        if (!hasStarted()) {
            endCancelled();
        }
    }
}
