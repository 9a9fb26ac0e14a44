package gcounter.maelstrom.web;

import gcounter.maelstrom.run.TestProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The commands that were started from the page: one runs, and one more may wait. They end with the server. */
public final class RunQueue implements AutoCloseable {
    private static final int MOST = 2;

    private final Path directory;
    private final Path log;
    private final Supplier<TestProcess> processes;
    private final ExecutorService executor = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("started from the page").daemon().factory());
    private final List<Run> runs = new CopyOnWriteArrayList<>();
    /** Starts at the time, so that a page of an earlier server names no run of this one. */
    private long lastNumber = System.currentTimeMillis();

    /**
     * @param directory the commands' working directory, which contains the store
     * @param log       the file for their output
     * @param processes creates the process for a command
     */
    public RunQueue(Path directory, Path log, Supplier<TestProcess> processes) {
        this.directory = directory;
        this.log = log;
        this.processes = processes;
    }

    /** All runs, the oldest first. */
    List<Run> runs() {
        return runs;
    }

    /** Queues a command, unless the queue is full. A form that is sent twice, as by a double click, gets one run. */
    synchronized Optional<Run> start(String form, List<String> arguments, TestIndex store) {
        List<Run> open = runs.stream().filter(run -> run.ending().isEmpty()).toList();
        Optional<Run> same = open.stream().filter(run -> run.form.equals(form) && run.arguments.equals(arguments))
                .findFirst();
        if (same.isPresent() || open.size() == MOST) {
            return same;
        }
        Run run = new Run(++lastNumber, form, arguments, processes.get(), log, store);
        runs.add(run);
        executor.execute(() -> run.carryOut(directory));
        return Optional.of(run);
    }

    /** Cancels the waiting command first, so that it never starts. */
    @Override
    public void close() {
        executor.shutdown();
        runs.reversed().forEach(Run::cancel);
    }
}
