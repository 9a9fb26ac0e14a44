package gcounter.maelstrom.run;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a test in its own JVM, so that no test profits from code that earlier tests have compiled. The process ends with
 * this JVM.
 */
public final class TestProcess {
    private static final int MOST_SECONDS = 5;
    private static final long SIGNAL_MILLIS = 200;

    private final String main;
    private Process process;
    private boolean closed;

    /** @param main the class that runs a command line */
    public TestProcess(String main) {
        this.main = main;
    }

    /**
     * @param directory where the test runs
     * @param output    the file for its stdout and stderr
     * @return the test's exit status
     * @throws InterruptedException when it was closed
     */
    public int run(List<String> arguments, Path directory, Path output) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-Dmaelstrom.columns=0", "-Dmaelstrom.colour=false", "-cp", classPath(), main));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile())
                .redirectErrorStream(true).redirectOutput(output.toFile());
        synchronized (this) {
            requireOpen();
            process = builder.start();
        }
        process.getOutputStream().close();
        int status = process.waitFor();
        requireOpen();
        return status;
    }

    private synchronized void requireOpen() throws InterruptedException {
        if (closed) {
            throw new InterruptedException();
        }
    }

    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(part -> Path.of(part).toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator));
    }

    /** The last line that a test printed. */
    public static String lastLine(Path output) throws IOException {
        List<String> lines = Files.readAllLines(output);
        return lines.isEmpty() ? "It printed nothing." : lines.get(lines.size() - 1);
    }

    /** Waits briefly for the shutdown hook, because a signal that ended the test may be about to end this JVM too. */
    public void awaitClose() throws InterruptedException {
        Thread.sleep(SIGNAL_MILLIS);
        requireOpen();
    }

    /**
     * Ends the running test and its nodes, and prevents further tests. Returns false if already closed. For any thread.
     */
    public synchronized boolean close() {
        boolean wasOpen = !closed;
        closed = true;
        if (process != null && process.isAlive()) {
            process.destroy();
            try {
                process.waitFor(MOST_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return wasOpen;
    }
}
