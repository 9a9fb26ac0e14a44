package gcounter.maelstrom.cluster.process;

import com.google.common.util.concurrent.Uninterruptibles;
import gcounter.lab.program.Conditions;
import gcounter.lab.program.CpuClock;
import gcounter.lab.program.LogFilter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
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
 * One process of a node, with its pipes and their threads. Its messages go to the inbox, followed by its exit. If a
 * child process keeps the pipes open, the exit is reported after a second. Stderr goes straight to the log file, unless
 * it has to be shown or masked.
 */
final class NodeProcess {
    private static final Duration READER_TIMEOUT = Duration.ofSeconds(1);
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The CPU seconds that an idle process may use between two calls of {@link #isWorking}. */
    private static final double IDLE_SECONDS = 0.05;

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
    /** The {@link ProcessorDemand} at the last call of {@link #isWorking}. */
    private double lastDemand;
    /** Null unless the process is paused. */
    private Pause pause;
    /** Set by the conductor and read there. */
    private boolean dismissed;

    /**
     * @param process           a process of the program that has just been started
     * @param incarnation       how many processes the node has had before
     * @param earlierCpuSeconds their CPU time; NaN if it is unknown
     */
    NodeProcess(NodeProgram program, Process process, int incarnation, double earlierCpuSeconds, Inbox inbox) {
        this.program = program;
        this.process = process;
        this.incarnation = incarnation;
        this.earlierCpuSeconds = earlierCpuSeconds;
        this.inbox = inbox;
        if (program.needsStderrThread()) {
            readers.add(thread("stderr", this::copyStderr));
        }
        stdin = new StdinWriter(process.getOutputStream());
        stdout = new StdoutReader(program.index(), incarnation, program.name(), process.getInputStream(), inbox,
                program.isTolerant());
        readers.add(thread("stdout", stdout));
    }

    /** Starts the node's next process. */
    NodeProcess next() throws IOException {
        return new NodeProcess(program, program.start(), incarnation + 1, cpuSeconds, inbox);
    }

    /** Starts the threads that serve the pipes. Call it once. */
    void listen() {
        readers.forEach(Thread::start);
        thread("stdin", stdin).start();
        end = process.onExit().thenAcceptAsync(this::ended, work -> thread("end", work).start());
    }

    private Thread thread(String what, Runnable work) {
        return Cluster.thread(program.name() + " " + what, work);
    }

    private void ended(Process dead) {
        killDescendants();
        readers.forEach(reader -> Uninterruptibles.joinUninterruptibly(reader, READER_TIMEOUT));
        inbox.put(new NodeEvent.Exited(program.index(), incarnation, dead.exitValue()));
    }

    /** Copies stderr into the log, and shows it if the user has asked for that. */
    private void copyStderr() {
        try (InputStream stderr = process.getErrorStream();
             OutputStream log = LogFilter.INHERITED.before(
                     Files.newOutputStream(program.logFile(), StandardOpenOption.CREATE, StandardOpenOption.APPEND))) {
            if (program.console() == null) {
                stderr.transferTo(log);
            } else {
                showStderr(log);
            }
        } catch (IOException _) {
            // Reading from a killed process may fail.
        }
    }

    private void showStderr(OutputStream log) throws IOException {
        BufferedReader lines = process.errorReader(StandardCharsets.UTF_8);
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            log.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            program.console().accept(LogFilter.INHERITED.mask(line));
        }
    }

    StdinWriter stdin() {
        return stdin;
    }

    /** Returns the output since the last line feed, or null if the process has printed nothing. */
    String unfinishedLine() {
        return stdout.unfinishedLine();
    }

    /** Returns whether the process or a child has used or awaited a processor since the last call. */
    boolean isWorking() {
        noteDescendants();
        double now = Stream.concat(Stream.of(process.toHandle()), descendants.stream())
                .mapToDouble(ProcessorDemand::seconds).sum();
        boolean working = Math.abs(now - lastDemand) > IDLE_SECONDS; // less than before when threads have ended
        lastDemand = now;
        return working;
    }

    /**
     * Returns the CPU seconds of the node so far, including earlier processes and children. NaN if the process has
     * exited or the system does not report it.
     */
    double cpuNow() {
        return earlierCpuSeconds + process.info().totalCpuDuration().map(own -> own.toNanos() / NANOS
                + descendants.stream().flatMap(child -> child.info().totalCpuDuration().stream())
                .mapToDouble(Duration::toNanos).sum() / NANOS).orElse(Double.NaN);
    }

    /** Reads the clocks of this process and its descendants; empty if killed or unknown. CPU meter's thread only. */
    Optional<CpuClock.Reading> readCpuClocks() {
        return incarnation > 0 || !process.isAlive() ? Optional.empty()
                : Stream.concat(Stream.of(process.toHandle()), descendants.stream())
                        .flatMap(each -> cpuClocks.computeIfAbsent(each, CpuClock::new).read().stream())
                        .reduce(CpuClock.Reading::plus);
    }

    /** Saves {@link #cpuNow} before the process exits. Only the first call counts, so the shutdown is left out. */
    void readCpu() {
        if (Double.isNaN(cpuSeconds) && process.isAlive()) {
            cpuSeconds = cpuNow();
        }
    }

    /** The CPU time that {@link #readCpu} has saved, or NaN. */
    double cpuSeconds() {
        return cpuSeconds;
    }

    /** Returns the value of {@link Conditions#JAVA}. */
    String java() {
        Optional<String> java = processes().flatMap(each -> each.info().command().stream())
                .filter(command -> command.endsWith("/java")).findFirst();
        return java.orElse(process.isAlive() && !dismissed ? Conditions.NO_JAVA : "");
    }

    /** Returns the process and its descendants. */
    Stream<ProcessHandle> processes() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants());
    }

    /** Records the child processes, because they can't be listed once their parent has exited. */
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

    /** Kills the process and its children. Any thread. */
    void kill() {
        noteDescendants();
        readCpu();
        if (process.isAlive()) { // otherwise this would only close the pipes, whose ends may still be unread
            process.destroyForcibly();
        }
        killDescendants();
        // A child may have started more processes since they were listed.
        descendants.forEach(child -> child.descendants().forEach(ProcessHandle::destroyForcibly));
        resume();
    }

    /** Pauses the process and its children until {@link #resume}. */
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

    /** Marks all events of this process as obsolete. Conductor's thread. */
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

    /** Waits up to five seconds until the process has exited and its output is read. */
    void join() {
        end.completeOnTimeout(null, 5, TimeUnit.SECONDS).join();
    }
}
