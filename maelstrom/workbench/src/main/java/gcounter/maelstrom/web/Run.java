package gcounter.maelstrom.web;

import gcounter.lab.program.Secrets;
import gcounter.maelstrom.run.TestProcess;
import gcounter.maelstrom.store.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A command that was started from the page. It waits, runs in a process of its own, and ends. For any thread. */
final class Run {
    final long number;
    /** Identifies the form in the browser that has asked for it. */
    final String form;
    final List<String> arguments;
    private final TestProcess process;
    private final Path log;
    private boolean hasStarted;
    /** Null until it has ended. Later runs use the same log. */
    private String output;

    Run(long number, String form, List<String> arguments, TestProcess process, Path log) {
        this.number = number;
        this.form = form;
        this.arguments = arguments;
        this.process = process;
        this.log = log;
    }

    String command() {
        return String.join(" ", Secrets.maskPassword(arguments));
    }

    synchronized boolean hasStarted() {
        return hasStarted;
    }

    synchronized boolean hasEnded() {
        return output != null;
    }

    /** What it has printed so far. */
    synchronized String output() {
        if (hasEnded()) {
            return output;
        }
        return hasStarted ? StoreFiles.text(log) : "";
    }

    /** The directory of its test or its sweep, relative to its working directory, once it has named one. */
    Optional<Path> results() {
        return output().lines().filter(line -> line.startsWith(TestDirectory.ANNOUNCEMENT)).findFirst()
                .map(line -> Path.of(line.substring(TestDirectory.ANNOUNCEMENT.length())));
    }

    /** Blocks until it has ended. */
    void carryOut(Path directory) {
        try {
            Files.createDirectories(log.getParent());
            Files.deleteIfExists(log);
            begin();
            process.run(arguments, directory, log);
            end("");
        } catch (InterruptedException _) {
            end("It was cancelled.");
        } catch (IOException e) {
            end("It could not be started: " + e.getMessage());
        }
    }

    private synchronized void begin() {
        hasStarted = true;
    }

    private synchronized void end(String remark) {
        if (!hasEnded()) {
            output = output() + remark;
        }
    }

    /** Blocks while its process ends. */
    void cancel() {
        process.close();
        if (!hasStarted()) {
            end("It was cancelled.");
        }
    }
}
