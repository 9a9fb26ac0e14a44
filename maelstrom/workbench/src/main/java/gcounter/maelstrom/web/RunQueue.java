package gcounter.maelstrom.web;

import gcounter.lab.program.Secrets;
import gcounter.maelstrom.run.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * The queue of commands started from the page: one runs, and one more may wait. Each runs in its own process, which
 * ends with the server. For any thread.
 */
public final class RunQueue implements AutoCloseable {
    private static final int MOST = 2;
    private static final int MOST_OUTPUT = 4000;

    private final Path directory;
    private final Path output;
    private final Supplier<TestProcess> processes;
    private final ExecutorService executor = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("started from the page").daemon().factory());
    private final List<Run> runs = new ArrayList<>();
    private String last = "";

    /**
     * @param directory the commands' working directory, which contains the store
     * @param output    the file for their output
     * @param processes creates the process for a command
     */
    public RunQueue(Path directory, Path output, Supplier<TestProcess> processes) {
        this.directory = directory;
        this.output = output;
        this.processes = processes;
    }

    private record Run(List<String> arguments, TestProcess process) {
        String command() {
            return Secrets.maskPassword(String.join(" ", arguments));
        }
    }

    /** The running command, followed by the waiting one. */
    synchronized List<String> commands() {
        return runs.stream().map(Run::command).toList();
    }

    /** The output of the last finished command, or an empty string. */
    synchronized String last() {
        return last;
    }

    /** Queues a command. Returns false if the queue is full. */
    synchronized boolean start(List<String> arguments) {
        if (runs.size() == MOST) {
            return false;
        }
        Run run = new Run(arguments, processes.get());
        runs.add(run);
        executor.execute(() -> {
            String ended = run.command() + carryOut(run);
            synchronized (this) {
                runs.remove(run);
                last = ended;
            }
        });
        return true;
    }

    private String carryOut(Run run) {
        try {
            Files.createDirectories(output.getParent());
            int status = run.process.run(run.arguments, directory, output);
            String text = Files.readString(output);
            return "\nended with exit status " + status + ":\n\n"
                    + text.substring(Math.max(0, text.length() - MOST_OUTPUT));
        } catch (InterruptedException _) {
            return "\nwas cancelled.";
        } catch (IOException e) {
            return "\ncould not be started: " + e.getMessage();
        }
    }

    /** Cancels both commands. The waiting one goes first, so that it never starts. */
    void cancel() {
        List<Run> all;
        synchronized (this) {
            all = List.copyOf(runs);
        }
        all.reversed().forEach(run -> run.process.close());
    }

    @Override
    public void close() {
        executor.shutdown();
        cancel();
    }
}
