package gcounter.maelstrom.web;

import gcounter.maelstrom.run.TestProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * What was started from the page: one command at a time, and one that waits. Each is a process of its own, which ends
 * with this one. For any thread; the commands are waited for by one of its own.
 */
public final class Runs implements AutoCloseable {
    private static final int MOST = 2;
    private static final int MOST_OUTPUT = 4000;

    private final Path directory;
    private final Path output;
    private final Supplier<TestProcess> processes;
    private final ExecutorService executor = Executors.newSingleThreadExecutor(runnable -> {
        Thread thread = new Thread(runnable, "started from the page");
        thread.setDaemon(true);
        return thread;
    });
    private final List<Run> runs = new ArrayList<>();
    private String last = "";

    /**
     * @param directory where commands run: the one that the store is in
     * @param output    the file that takes what they print
     * @param processes makes a process that runs a command line of this program
     */
    public Runs(Path directory, Path output, Supplier<TestProcess> processes) {
        this.directory = directory;
        this.output = output;
        this.processes = processes;
    }

    private record Run(List<String> arguments, TestProcess process) {
        String command() {
            return String.join(" ", arguments);
        }
    }

    /** What runs, and behind it what waits. */
    synchronized List<String> commands() {
        return runs.stream().map(Run::command).toList();
    }

    /** What the last one that ended printed; empty before the first. */
    synchronized String last() {
        return last;
    }

    /** Starts a command, now or when the one that runs has ended; answers whether there was room for it. */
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
        } catch (InterruptedException e) {
            return "\nwas cancelled.";
        } catch (IOException e) {
            return "\ncould not be started: " + e.getMessage();
        }
    }

    /** Ends what runs, its nodes with it, and first what waits, which so never runs. */
    void cancel() {
        List<Run> all;
        synchronized (this) {
            all = new ArrayList<>(runs);
        }
        Collections.reverse(all);
        all.forEach(run -> run.process.close());
    }

    @Override
    public void close() {
        executor.shutdown();
        cancel();
    }
}
