package gcounter.maelstrom.load;

import gcounter.maelstrom.cluster.net.Latency;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.cluster.net.NetworkFaults;
import gcounter.maelstrom.cluster.net.SimulatedNetwork;
import gcounter.maelstrom.cluster.process.ProcessorWait;
import gcounter.maelstrom.console.ProgressSnapshot;
import gcounter.maelstrom.rehearsal.CompilerLimit;
import gcounter.maelstrom.results.LoadResults;
import gcounter.maelstrom.workload.ClientRegistry;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.Deltas;
import gcounter.maelstrom.workload.ErrorCodes;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.OperationMix;
import gcounter.maelstrom.workload.Outcome;
import gcounter.maelstrom.workload.ProgressMeter;
import gcounter.maelstrom.workload.Repeats;
import gcounter.maelstrom.workload.RequestWriter;
import gcounter.maelstrom.workload.Schedule;
import gcounter.maelstrom.workload.StallMeter;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.services.flags.OptionRules;
import gcounter.services.message.JsonBuffer;
import gcounter.services.message.Reply;
import gcounter.services.tls.ReloadingSslContext;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a load against daemons: sends adds and reads, survives restarts of nodes, takes the final reads, and checks the
 * history. The thread that calls {@link #run} is the event loop, and does all the work.
 */
public final class LoadRun {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long TICK = TimeUnit.MILLISECONDS.toNanos(10);
    /** How long nodes may take to connect, to agree, and to come back in the end. */
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(60);

    /** A longer wait is reported on the console. */
    private static final long QUIET_WAIT = TimeUnit.SECONDS.toNanos(2);

    private final LoadOptions options;
    private final Consumer<String> console;
    private final ManualIoEventLoop loop = new ManualIoEventLoop(null, NioIoHandler.newFactory());
    /** The first of each node, in their order, then the second of each, and so on. */
    private final List<NodeConnection> connections = new ArrayList<>();
    private final InitialValue initial;
    private final History history = new History();
    private final UnsolicitedReplies unsolicited = new UnsolicitedReplies(history, (node, time) -> false);
    private final Clients clients;
    private final ProcessorWait processorWait = new ProcessorWait();
    private final StallMeter stalls;
    /** Null without {@code --retry}. */
    private final Repeats repeats;
    private final SplittableRandom seeds;
    private final ProgressMeter progress;
    private String phase = "starting";
    private int turns;
    private boolean asking;
    private long start;
    private long asked;
    private double lasted;

    /**
     * @param console receives lines about the progress
     * @throws IOException when the certificates are invalid; the message is a sentence
     */
    public LoadRun(LoadOptions options, Consumer<String> console) throws IOException {
        this.options = options;
        this.console = console;
        List<String> names = options.names();
        initial = new InitialValue(names.size());
        progress = new ProgressMeter(names.size());
        SslContext tls = ReloadingSslContext.orNone(options.tls(), () -> options.tls().client(),
                (kind, sentence) -> console.accept(sentence));
        for (int i = 0; i < options.connections() * names.size(); i++) {
            int node = i % names.size();
            connections.add(new NodeConnection(node, names.get(node), options.nodes().get(names.get(node)), tls, loop,
                    this));
        }
        // Nodes remember keys from one run to the next, even one with the same seed.
        repeats = options.retry() ? new Repeats(UUID.randomUUID() + "-") : null;
        seeds = new SplittableRandom(options.seed());
        SimulatedNetwork counting = new SimulatedNetwork(new Latency(Latency.Shape.constant, 0),
                new NetworkFaults(seeds.split()), new MessageCounts(), MessageLog.off(), seeds.split());
        ClientRegistry registry = new ClientRegistry();
        RequestWriter requests = new RequestWriter(names, counting, this::out);
        double adds = options.rate() * options.timeLimit() / 3;
        clients = new Clients(options.clients(), names.size(), history, requests, registry,
                new OperationMix(seeds.split(), new Deltas(adds, seeds.split())), seeds.split(),
                ErrorCodes::isDefinite, unsolicited, repeats);
        stalls = new StallMeter(processorWait::nanos, clients.ownDelay()::onStall);
    }

    /** The buffer for the next request to a node. Its connections take turns. */
    private JsonBuffer out(int node) {
        turns = (turns + 1) % options.connections();
        return connections.get(node + turns * options.nodes().size()).out();
    }

    /**
     * Runs the load to its end, and returns the result of the checks.
     *
     * @throws IOException when the nodes could not be asked; the message is a sentence
     * @throws OptionRules.InvalidOptionException if the counter does not have the initial value
     */
    public LoadResults run() throws IOException, InterruptedException {
        loop.setOwningThread(Thread.currentThread());
        // Only C2 has fast code for TLS.
        CompilerLimit limit = options.tls() == null ? CompilerLimit.during(options.rate(), options.timeLimit())
                : CompilerLimit.none();
        try (limit) {
            new LoadRehearsal(options).runBefore(options.rate());
            connect();
            await(this::agreed, () -> allUp() ? "The nodes don't agree on the counter's value: "
                    + "is there another who adds, or one of them cut off?" : noConnection());
            requireInitialValue(initial.value());
            ask();
            finish();
        } finally {
            end();
        }
        return LoadEvaluation.judge(options, history, unsolicited, clients.ownDelay().delays(), asked / lasted,
                repeats);
    }

    private void requireInitialValue(long value) {
        OptionRules.require(value == options.initialValue(), "The counter stands at " + value + ", and not at "
                + options.initialValue() + ", so nothing was added. A load adds trillions, which can't be undone. "
                + "If this counter is only for tests, give --initial-value " + value);
        console.accept("The counter stands at " + value + ".");
    }

    /** Only sends the operations, and returns them. */
    History runUnchecked() throws IOException {
        loop.setOwningThread(Thread.currentThread());
        try {
            connect();
            ask();
            return history;
        } finally {
            end();
        }
    }

    private void connect() throws IOException {
        connections.forEach(NodeConnection::connect);
        await(this::allUp, this::noConnection);
    }

    /** Gives the nodes time to converge, and takes the final reads. */
    private void finish() throws IOException {
        phase = "recovering";
        await(this::allUp, this::noConnection);
        long rested = System.nanoTime() + (long) (options.recoveryTime() * NANOS);
        await(() -> allUp() && System.nanoTime() >= rested, this::noConnection);
        phase = "final reads";
        clients.finalReads(System.nanoTime());
        await(() -> clients.outstanding() == 0, () -> "The final reads don't end.");
    }

    private String noConnection() {
        return "There is no connection to " + away() + ".";
    }

    private void end() {
        processorWait.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        while (!loop.isTerminated()) {
            loop.run(TICK);
        }
    }

    /** Lets clients ask until the time is up and everything is answered or given up. */
    private void ask() {
        start = System.nanoTime();
        asking = true;
        clients.begin(start);
        phase = "";
        Schedule schedule = new Schedule(options.rate(), start, seeds.split());
        long end = start + (long) (options.timeLimit() * NANOS);
        for (long now = start; now < end; now = System.nanoTime()) {
            clients.issue(schedule, now);
            turn(clients.anyFree() ? schedule.next() - System.nanoTime() : TICK);
        }
        asked = history.size();
        lasted = (System.nanoTime() - start) / NANOS;
        phase = "finishing";
        while (clients.outstanding() > 0) {
            turn(TICK);
        }
    }

    private void await(BooleanSupplier condition, Supplier<String> otherwise) throws IOException {
        long began = System.nanoTime();
        long patience = PATIENCE + (long) (options.recoveryTime() * NANOS);
        boolean told = false;
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - began;
            if (waited > patience || Thread.interrupted()) {
                throw new IOException(otherwise.get());
            }
            if (!told && waited > QUIET_WAIT && !allUp()) {
                told = true;
                console.accept("Waiting for " + away() + ".");
            }
            turn(TICK);
        }
    }

    /** Sends the requests, and waits for replies. A wait below the selector's millisecond becomes a yield. */
    private void turn(long nanos) {
        connections.forEach(NodeConnection::flush);
        if (nanos < TimeUnit.MILLISECONDS.toNanos(1)) {
            loop.runNow();
            Thread.yield();
        } else {
            long sleep = Math.min(nanos, clients.outstanding() == 0 ? TICK : StallMeter.LONGEST_SLEEP);
            stalls.sleepUntil(System.nanoTime() + sleep);
            loop.run(sleep);
        }
        long now = System.nanoTime();
        stalls.awake(now);
        if (asking) {
            clients.expire(now);
            clients.repeat(now);
        }
        progress.update(now, () -> snapshot(now));
    }

    private ProgressSnapshot snapshot(long now) {
        String away = away();
        return new ProgressSnapshot(phase, asking ? (now - start) / NANOS : 0,
                options.timeLimit() + options.recoveryTime(),
                history.count(Outcome.OK), history.count(Outcome.FAIL), history.count(Outcome.INFO),
                progress.pace(history, start, now),
                away.isEmpty() ? "" : "away: " + away);
    }

    /** The latest progress. Any thread. */
    public ProgressSnapshot latest() {
        return progress.latest();
    }

    private boolean allUp() {
        return connections.stream().allMatch(NodeConnection::isReady);
    }

    private String away() {
        return connections.stream().filter(connection -> !connection.isReady()).map(NodeConnection::description)
                .distinct().collect(Collectors.joining(", "));
    }

    private boolean agreed() {
        long now = System.nanoTime();
        if (allUp()) {
            initial.ask(now, node -> connections.get(node).ask("c" + InitialValue.CLIENT, InitialValue.READ));
        }
        return initial.isReached(now);
    }

    /** Called when one of a node's connections has become ready. */
    void up(int node) {
        if (asking && connections.stream().allMatch(each -> each.place() != node || each.isReady())) {
            clients.admit(node);
        }
    }

    /** Called when one of a node's connections is lost, together with its pending requests. */
    void down(int node) {
        if (asking) {
            clients.suspend(node, System.nanoTime());
        }
    }

    void reply(int node, Reply reply) {
        if (reply.client() == InitialValue.CLIENT) {
            initial.take(node, reply, System.nanoTime());
        } else {
            long now = System.nanoTime();
            stalls.awake(now);
            clients.receive(node, relative(reply), now);
        }
    }

    /** Subtracts the initial value from the result of a read. */
    private Reply relative(Reply reply) {
        long offset = options.initialValue();
        return offset == 0 || !reply.integral() ? reply : new Reply(reply.client(), reply.inReplyTo(), reply.type(),
                reply.code(), true, reply.value() - offset, reply.extras());
    }
}
