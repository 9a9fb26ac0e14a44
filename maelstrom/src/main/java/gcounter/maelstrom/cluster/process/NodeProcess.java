package gcounter.maelstrom.cluster.process;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One life of a node: its process, its pipes and their threads. What the node says comes by the inbox; its end is
 * reported there once, when everything that it wrote has been read, or a second after its death if a child of it still
 * holds its pipes. Its stderr goes into the log file without passing here, unless somebody wants to see it.
 */
final class NodeProcess {
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Seconds for which a process may use processors while it waits for something else. */
    private static final double LITTLE = 0.05;

    private final NodeProgram program;
    private final int incarnation;
    private final double earlierCpuSeconds;
    private final Process process;
    private final Inbox inbox;
    private final StdinWriter stdin;
    private final StdoutReader stdout;
    private final Map<ProcessHandle, CpuClock> cpuClocks = new HashMap<>();
    private final List<Thread> readers = new ArrayList<>();
    private volatile CompletableFuture<Void> end = CompletableFuture.completedFuture(null);
    private volatile List<ProcessHandle> descendants = List.of();
    private volatile double cpuSeconds = Double.NaN;
    /** The {@link ProcessorDemand} at the last look. */
    private double lastLook;
    /** Null while it runs. */
    private Pause pause;
    /** Set by the conductor and read there. */
    private boolean dismissed;

    /**
     * Starts the process, as Maelstrom does: in the system's directory for temporary files, by the binary's
     * canonical path. Nobody listens to it yet.
     *
     * @param incarnation       how many processes the node has had before
     * @param earlierCpuSeconds the processor time that they have had; NaN when it is not known
     */
    NodeProcess(NodeProgram program, int incarnation, double earlierCpuSeconds, Inbox inbox) throws IOException {
        this.program = program;
        this.incarnation = incarnation;
        this.earlierCpuSeconds = earlierCpuSeconds;
        this.inbox = inbox;
        ProcessBuilder builder = new ProcessBuilder(program.command())
                .directory(new File(System.getProperty("java.io.tmpdir")));
        builder.environment().putAll(program.environment());
        if (program.console() == null) {
            builder.redirectError(ProcessBuilder.Redirect.appendTo(program.logFile().toFile()));
        } else {
            readers.add(thread("stderr", this::showStderr));
        }
        process = builder.start();
        stdin = new StdinWriter(process.getOutputStream());
        stdout = new StdoutReader(program.index(), incarnation, program.name(), process.getInputStream(), inbox);
        readers.add(thread("stdout", stdout));
    }

    /** The node's next process. */
    NodeProcess next() throws IOException {
        return new NodeProcess(program, incarnation + 1, cpuSeconds, inbox);
    }

    /** Begins to read what the process writes, and to write what it is sent. Once. */
    void listen() {
        readers.forEach(Thread::start);
        thread("stdin", stdin).start();
        end = process.onExit().thenAcceptAsync(this::ended, work -> thread("end", work).start());
    }

    private Thread thread(String what, Runnable work) {
        Thread thread = new Thread(work, program.name() + " " + what);
        thread.setDaemon(true);
        return thread;
    }

    private void ended(Process dead) {
        killDescendants();
        readers.forEach(reader -> Uninterruptibles.joinUninterruptibly(reader, PATIENCE));
        inbox.put(new NodeEvent.Exited(program.index(), incarnation, dead.exitValue()));
    }

    /** Copies each line of stderr into the log, and shows it. */
    private void showStderr() {
        try (BufferedReader lines = process.errorReader(StandardCharsets.UTF_8);
             Writer log = Files.newBufferedWriter(program.logFile(), StandardOpenOption.CREATE,
                     StandardOpenOption.APPEND)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                log.write(line + "\n");
                log.flush();
                program.console().accept(line);
            }
        } catch (IOException e) {
            // The pipe of a process that was killed ends in either way.
        }
    }

    /** Where to write to the node. */
    StdinWriter stdin() {
        return stdin;
    }

    /** What the process has printed since the last line feed; null when it has not printed anything. */
    String unfinishedLine() {
        return stdout.unfinishedLine();
    }

    /** Whether the process, or one that it has started, has used or awaited a processor since this was last asked. */
    boolean isWorking() {
        noteDescendants();
        double now = Stream.concat(Stream.of(process.toHandle()), descendants.stream())
                .mapToDouble(ProcessorDemand::seconds).sum();
        boolean working = Math.abs(now - lastLook) > LITTLE; // less than before when threads have ended
        lastLook = now;
        return working;
    }

    /**
     * The processor time that the node's processes and all that they have started have had by now, in seconds; NaN when
     * the system does not tell, or has forgotten the process.
     */
    double cpuNow() {
        return earlierCpuSeconds + process.info().totalCpuDuration().map(own -> own.toNanos() / NANOS
                + descendants.stream().flatMap(child -> child.info().totalCpuDuration().stream())
                .mapToDouble(Duration::toNanos).sum() / NANOS).orElse(Double.NaN);
    }

    /** Reads the clocks of this process and its descendants; empty after a kill. CPU meter's thread only. */
    Optional<CpuClock.Reading> readCpuClocks() {
        return incarnation > 0 || !process.isAlive() ? Optional.empty()
                : Stream.concat(Stream.of(process.toHandle()), descendants.stream())
                        .map(each -> cpuClocks.computeIfAbsent(each, CpuClock::new).read())
                        .reduce(CpuClock.Reading::plus);
    }

    /** Reads {@link #cpuNow} while there is somebody to ask. The first reading stands: what comes after is the end. */
    void readCpu() {
        if (Double.isNaN(cpuSeconds) && process.isAlive()) {
            cpuSeconds = cpuNow();
        }
    }

    /** What {@link #readCpu} has read; NaN when that is not known. */
    double cpuSeconds() {
        return cpuSeconds;
    }

    /** Notes the processes that the node has started, to end them when it no longer can be asked. */
    void noteDescendants() {
        if (process.isAlive()) {
            List<ProcessHandle> found = new ArrayList<>(descendants);
            process.descendants().filter(child -> !found.contains(child)).forEach(found::add);
            descendants = found;
        }
    }

    private void killDescendants() {
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    /** Ends the process, and all that it has started, at once. For any thread. */
    void kill() {
        noteDescendants();
        readCpu();
        process.destroyForcibly();
        killDescendants();
        // What a child has started since we looked is still to be found by way of that child.
        descendants.forEach(child -> child.descendants().forEach(ProcessHandle::destroyForcibly));
        resume();
    }

    /** Stops the process, and all that it has started, until it is to {@link #resume}. */
    synchronized void pause() {
        noteDescendants();
        List<Long> pids = new ArrayList<>(List.of(process.pid()));
        descendants.forEach(child -> pids.add(child.pid()));
        pause = new Pause(pids);
    }

    synchronized void resume() {
        if (pause != null) {
            pause.end();
            pause = null;
        }
    }

    NodeProgram program() {
        return program;
    }

    int incarnation() {
        return incarnation;
    }

    /** For the conductor: whatever the process has said or still says, nobody wants to know. */
    void dismiss() {
        dismissed = true;
    }

    boolean isDismissed() {
        return dismissed;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    boolean hasExited(long nanos) throws InterruptedException {
        return process.waitFor(nanos, TimeUnit.NANOSECONDS);
    }

    /** Waits until the process is gone and all that it wrote is read, within reason. */
    void join() {
        end.completeOnTimeout(null, 5, TimeUnit.SECONDS).join();
    }
}
