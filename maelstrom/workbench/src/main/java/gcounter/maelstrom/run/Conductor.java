package gcounter.maelstrom.run;

import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.cluster.process.Inbox;
import gcounter.maelstrom.cluster.process.ProcessorWait;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.console.ProgressSnapshot;
import gcounter.maelstrom.results.ErrorCount;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.ProgressMeter;
import gcounter.maelstrom.workload.Schedule;
import gcounter.maelstrom.workload.StallMeter;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Drives a test from the start of the nodes to the final reads. Each duty cycle takes the nodes' output, delivers the
 * messages that are due, runs clients and faults, and flushes the nodes' input. Then the thread sleeps until there is
 * more work. Network, services, clients and faults all run on this one thread, so they need no locks.
 */
final class Conductor implements AutoCloseable {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long NEVER = Long.MAX_VALUE;
    /** Idle cycles before the thread sleeps. They cost little, and a reply may be about to arrive. */
    private static final int SPINS = 30;

    private final TestOptions options;
    private final Inbox inbox;
    private final Cluster cluster;
    private final CycleClock clock;
    private final TestBed bed;
    private final Clients clients;
    private final ProcessorWait processorWait = new ProcessorWait();
    private final StallMeter stalls;
    private final Saturation saturation;
    private final CpuPhases cpuPhases;
    private final SteadyState steadyState;
    private final ProgressMeter progress;
    private final Supplier<ProgressSnapshot> snapshots = this::snapshot;
    private String phase = "starting";
    private long asked;
    private long behind;
    private int idle;
    private boolean done;
    private volatile boolean interrupted;

    /** @param time a clock in nanoseconds that starts near zero */
    Conductor(TestOptions options, LongSupplier time, Inbox inbox, Cluster cluster, Console console) {
        this.options = options;
        this.inbox = inbox;
        this.cluster = cluster;
        clock = new CycleClock(time);
        bed = new TestBed(options, new SplittableRandom(options.seed()), clock, inbox, cluster, console);
        clients = bed.clients;
        stalls = new StallMeter(processorWait::nanos, clients.ownDelay()::onStall);
        saturation = new Saturation(options.nodes().names().size(), cluster::hasBacklog);
        cpuPhases = new CpuPhases(options.nodes().names().size(), cluster::readCpuClocks);
        steadyState = new SteadyState(options.nodes().names().size(), System::nanoTime, bed.counts::sentBetweenServers,
                cluster::readCpuClocks);
        progress = new ProgressMeter(options.nodes().names().size());
    }

    /**
     * Runs the test to its end, to the crash of a node, or to an interrupt.
     *
     * @throws TestException when a node fails before the test has begun
     */
    void run() throws TestException {
        try {
            clock.update();
            bed.handshake.begin(clock.now());
            await(bed.handshake::isComplete);
            runWorkload();
            phase = "finishing";
            await(() -> clients.outstanding() == 0);
            recover();
            phase = "final reads";
            clients.finalReads(clock.now());
            await(() -> clients.outstanding() == 0);
            done = true;
        } catch (TestException e) {
            if (!clock.hasStarted()) {
                throw e;
            }
        }
    }

    /** Ends the test early: {@link #run} returns soon. For any thread. */
    void interrupt() {
        interrupted = true;
        inbox.wake();
    }

    /** Whether the test ran to its end. */
    boolean isDone() {
        return done;
    }

    /** Runs clients and faults until the time limit. */
    private void runWorkload() throws TestException {
        long start = clock.startTest();
        long end = start + TimeUnit.SECONDS.toNanos(options.load().timeLimit());
        Schedule schedule = new Schedule(options.load().rate(), start, bed.intervals);
        clients.begin(start);
        long warmUp = (long) (options.load().warmUp() * NANOS);
        clients.ownDelay().delays().setWarmUp(warmUp);
        bed.nemesis.begin(start);
        CpuWindows cpuWindows = new CpuWindows(cluster, stalls, options.nodes().names().size(), start + warmUp);
        cpuWindows.start(start);
        phase = "";
        try {
            while (clock.now() < end) {
                long now = clock.now();
                if (now >= start + warmUp) {
                    steadyState.start();
                }
                int work = bed.doWork() + clients.issue(schedule, now) + bed.nemesis.doWork(now);
                boolean free = clients.anyFree();
                boolean starving = !free && schedule.next() <= now;
                boolean areAllDown = !free && clients.outstanding() == 0;
                endCycle(work, Math.min(Math.min(end, bed.nemesis.nextDue()), free ? schedule.next() : NEVER));
                saturation.passed(clock.now() - now, starving, areAllDown);
                cpuPhases.update(bed.history.count(Outcome.OK));
                cpuWindows.update(clock.now());
            }
        } finally {
            long last = Math.min(end, clock.now());
            asked = last - start;
            behind = Math.max(0, last - schedule.next());
            cpuPhases.stop();
            steadyState.stop();
            cpuWindows.stop(clock.now());
        }
    }

    /** Heals all faults, waits until all nodes are up, and gives them time to converge. */
    private void recover() throws TestException {
        bed.nemesis.end(clock.now());
        phase = "recovering";
        await(bed.supervisor::allUp);
        long end = clock.now() + (long) (options.load().recoveryTime() * NANOS);
        while (clock.now() < end) {
            endCycle(bed.doWork(), end);
        }
    }

    private void await(BooleanSupplier condition) throws TestException {
        while (!condition.getAsBoolean()) {
            endCycle(bed.doWork(), NEVER);
        }
    }

    /** Ends a duty cycle: flushes the nodes' input, and waits for work if this cycle had none. */
    private void endCycle(int work, long due) throws TestException {
        bed.flush();
        progress.update(clock.now(), snapshots);
        if (interrupted) {
            throw new TestException("The test was interrupted.");
        } else if (bed.crash() != null) {
            throw new TestException(bed.crash().what());
        }
        idle = work > 0 ? 0 : idle + 1;
        if (idle > SPINS) {
            sleepUntil(Math.min(due, nextDue()));
        } else if (idle > 0) {
            Thread.onSpinWait();
        }
        clock.update();
        stalls.awake(clock.now());
    }

    /** When a message, a timeout, a snapshot or the next look for stalls is due. */
    private long nextDue() {
        long due = Math.min(bed.nextDue(), progress.nextDue());
        return clients.outstanding() == 0 ? due : Math.min(due, clock.now() + StallMeter.LONGEST_SLEEP);
    }

    private void sleepUntil(long time) {
        stalls.sleepUntil(time);
        inbox.await(time - clock.now());
    }

    private ProgressSnapshot snapshot() {
        History history = bed.history;
        return new ProgressSnapshot(phase, clock.seconds(), options.load().timeLimit() + options.load().recoveryTime(),
                history.count(Outcome.OK), history.count(Outcome.FAIL), history.count(Outcome.INFO),
                progress.pace(history, clock.start(), clock.now()), bed.nemesis.now());
    }

    /** The latest progress of the test. For any thread. */
    ProgressSnapshot latest() {
        return progress.latest();
    }

    /** Everything that has been recorded so far. */
    TestRecord recorded() {
        List<String> unfinished = IntStream.range(0, options.nodes().names().size())
                .mapToObj(this::unfinishedLine).toList();
        List<ErrorCount> errors =
                FrequentErrors.of(options.nodes().names(), bed.router.errors(), bed.history, unfinished);
        NodesResult.Crash crash = interrupted ? null : bed.crash();
        return new TestRecord(
                new TestRecord.Timing(clock.start(), clock.began(), asked / NANOS, behind / NANOS,
                        interrupted && !done),
                new TestRecord.Workload(bed.history, bed.unsolicited, errors, clients.ownDelay().delays()),
                new TestRecord.Nodes(crash, bed.router.protocolErrors(), bed.router.output()),
                new TestRecord.Network(bed.counts, bed.messages, bed.nemesis.faults()),
                new TestRecord.Resources(saturation, cluster.cpuUse(), cluster.cpuSeconds(), cpuPhases, steadyState));
    }

    /** A node that keeps sending is often in the middle of a line. Only a silent node has left a line unfinished. */
    private String unfinishedLine(int node) {
        if (bed.router.output().hasSentSince(node, clock.now() - Clients.TIMEOUT / 2)) {
            return "";
        }
        return cluster.unfinishedLine(node);
    }

    @Override
    public void close() {
        bed.close();
        processorWait.close();
    }
}
