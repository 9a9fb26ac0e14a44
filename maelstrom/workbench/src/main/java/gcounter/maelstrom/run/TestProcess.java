package gcounter.maelstrom.run;

import com.google.common.escape.Escaper;
import com.google.common.escape.Escapers;
import gcounter.lab.program.LoggedProcess;
import java.io.File;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a test in its own JVM, so that no test profits from code that earlier tests have compiled. The process ends with
 * this JVM.
 */
public final class TestProcess {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final long SIGNAL_MILLIS = 200;
    private static final Escaper IN_ARGUMENT_FILE = Escapers.builder().addEscape('\\', "\\\\").addEscape('"', "\\\"")
            .addEscape('\n', "\\n").addEscape('\r', "\\r").build();

    private final List<String> main;
    private LoggedProcess process;
    private boolean closed;

    /** @param main the class that runs a command line, after any further options of its JVM */
    public TestProcess(String... main) {
        this.main = List.of(main);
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
        command.add("@/dev/stdin"); // this JVM's options may hold passwords, and all users can read a command line
        command.addAll(List.of("-Dmaelstrom.columns=0", "-Dmaelstrom.colour=false", "-cp", classPath()));
        command.addAll(main);
        command.addAll(arguments);
        synchronized (this) {
            requireOpen();
            process = new LoggedProcess(new ProcessBuilder(command).directory(directory.toFile()), output);
        }
        sendOptions();
        int status = process.waitFor();
        requireOpen();
        return status;
    }

    private void sendOptions() {
        Charset encoding = Charset.forName(System.getProperty("native.encoding"));
        try (Writer file = new OutputStreamWriter(process.stdin(), encoding)) {
            for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
                file.write('"' + IN_ARGUMENT_FILE.escape(option) + "\"\n");
            }
        } catch (IOException _) {
            // The process has ended already. Its status and its output say why.
        }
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
        return lines.isEmpty() ? "It printed nothing." : lines.getLast();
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
        if (process != null) {
            try {
                process.stop(PATIENCE);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return wasOpen;
    }
}
