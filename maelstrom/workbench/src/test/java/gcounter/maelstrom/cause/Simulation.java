package gcounter.maelstrom.cause;

import gcounter.maelstrom.cause.trace.Trace;
import gcounter.maelstrom.check.AvailabilityResult;
import gcounter.maelstrom.check.OutcomeChecks;
import gcounter.maelstrom.check.RewindExcuse;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.check.Verdict;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.fault.FaultInjector;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.fault.Nemesis;
import gcounter.maelstrom.cluster.fault.NodeControl;
import gcounter.maelstrom.cluster.net.Latency;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.cluster.net.NetworkFaults;
import gcounter.maelstrom.cluster.net.SimulatedNetwork;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.results.FaultResult;
import gcounter.maelstrom.results.NetResult;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.results.RateResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.results.TestSettings;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.maelstrom.workload.ClientRegistry;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.Deltas;
import gcounter.maelstrom.workload.ErrorCodes;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.InitHandshake;
import gcounter.maelstrom.workload.OperationMix;
import gcounter.maelstrom.workload.RequestWriter;
import gcounter.maelstrom.workload.Schedule;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.services.kv.MemoryServices;
import gcounter.services.message.JsonBuffer;
import gcounter.services.message.MalformedMessageException;
import gcounter.services.message.Message;
import gcounter.services.message.MessageParser;
import gcounter.services.message.Names;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs {@link ModelNode}s with the workbench's network, store, clients, faults and checks, but on a fake clock and
 * without processes. The seed alone decides the outcome.
 */
final class Simulation implements NodeControl {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int RATE = 150;
    private static final int BURST = 200;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Setup setup;
    private final ModelNode.Adder adder;
    private final List<String> nodes;
    private final SplittableRandom seeds;
    private final MessageCounts counts = new MessageCounts();
    private final History history = new History();
    private final UnsolicitedReplies unsolicited = new UnsolicitedReplies(history, (node, since) -> false);
    private final MessageLog log = new MessageLog(MessageLog.DEFAULT_KEPT, null, null);
    private final NetworkFaults faults;
    private final SimulatedNetwork network;
    private final MemoryServices services;
    private final InitHandshake handshake;
    private final Clients clients;
    private final Nemesis nemesis;
    private final Map<Integer, Running> running = new TreeMap<>();
    private final BitSet paused = new BitSet();
    private NodesResult.Crash crash;
    private TestResults results;
    private long now;

    private record Running(ModelNode node, JsonBuffer stdin, NavigableMap<Long, List<Runnable>> timers) {
    }

    Simulation(Setup setup) {
        this(setup, null);
    }

    Simulation(Setup setup, ModelNode.Adder adder) {
        this.setup = setup;
        this.adder = adder;
        nodes = setup.nodes();
        seeds = new SplittableRandom(setup.seed());
        faults = new NetworkFaults(seeds.split());
        long meanMillis = setup.design() == Design.GOSSIP ? 20 : 2;
        Latency latency = new Latency(Latency.Shape.exponential, meanMillis);
        network = new SimulatedNetwork(latency, faults, counts, log, seeds.split());
        services = new MemoryServices(seeds.split());
        ClientRegistry registry = new ClientRegistry();
        RequestWriter requests = new RequestWriter(nodes, network, node -> running.get(node).stdin);
        handshake = new InitHandshake(nodes, requests, registry, Clients.TIMEOUT, node -> false, node -> null,
                this::failed);
        Deltas deltas = setup.largeDeltas() ? new Deltas(RATE, seeds.split()) : null;
        clients = new Clients(setup.clients(), nodes.size(), history, requests, registry,
                new OperationMix(seeds.split(), deltas), seeds.split(), ErrorCodes::isDefinite, unsolicited, null);
        Map<FaultKind, Random> random = new EnumMap<>(FaultKind.class);
        setup.faults().forEach(kind -> random.put(kind, new Random(seeds.nextLong())));
        FaultInjector injector = new FaultInjector(nodes, List.of("seq-kv"), faults, this, 0.1, 0.3);
        nemesis = new Nemesis(setup.faults(), injector, 0.3 * SECOND, random);
    }

    /** Runs the test, and returns its results without a cause. */
    TestResults run() throws IOException {
        IntStream.range(0, nodes.size()).forEach(this::restart);
        runUntil(handshake::isComplete);
        clients.begin(0);
        nemesis.begin(now);
        Schedule schedule = new Schedule(RATE, now, seeds.split());
        while (now < SECOND && !hasCrashed()) {
            clients.issue(schedule, now);
            nemesis.doWork(now);
            tick();
        }
        nemesis.end(now);
        runUntil(() -> clients.outstanding() == 0 && handshake.isComplete());
        long recovered = now + SECOND / 2;
        runUntil(() -> now >= recovered);
        if (!hasCrashed()) {
            clients.finalReads(now);
            runUntil(() -> clients.outstanding() == 0);
        }
        results = check();
        return results;
    }

    private TestResults check() {
        NodesResult processes = new NodesResult(hasCrashed() ? Verdict.INVALID : Verdict.VALID, null,
                new NodesResult.ProtocolErrors(0, 0, 0, 0, 0), null, null, crash);
        WorkloadResult workload = new WorkloadCheck(nodes, RuleSet.ALL)
                .check(history, unsolicited, new RewindExcuse(log.rewinds(), 0));
        StatsResult stats = OutcomeChecks.stats(history);
        AvailabilityResult availability = OutcomeChecks.availability(history, setup.availability());
        Verdict verdict = processes.orWorse(workload).orWorse(stats).orWorse(availability).valid();
        NetResult net = new NetResult(Verdict.VALID, count(counts.all()), null, count(counts.servers()), null, null,
                List.of());
        TestSettings settings = new TestSettings("g-counter", null, null, nodes, RATE, setup.clients(), 1, 0,
                null, null, 0, 0, 0, setup.largeDeltas() ? "large" : "small", "all", false, null, 0, 0, null,
                setup.seed());
        return new TestResults(verdict, false, processes, workload, stats, null, availability, net, null,
                RateResult.of(RATE, null), null, nemesis.faults().stream().map(Simulation::result).toList(),
                settings, null, null, null);
    }

    private static NetResult.Count count(MessageCounts.Count count) {
        return new NetResult.Count(count.sent(), count.received(), count.sent(), null, null);
    }

    private static FaultResult result(Fault fault) {
        return new FaultResult(fault.kind(), (double) fault.begin() / SECOND, (double) fault.end() / SECOND,
                fault.target());
    }

    /** Searches the journal of the finished test. */
    Optional<CauseResult> diagnose() {
        return diagnose(MessageLog.DEFAULT_KEPT);
    }

    /** Searches the first messages of the finished test. */
    Optional<CauseResult> diagnose(int kept) {
        List<TimedMessage> messages = journal().stream().limit(kept).toList();
        return diagnosis(messages).map(Diagnosis::search);
    }

    CauseResult facts() {
        return diagnosis(journal()).orElseThrow().factsAlone();
    }

    Trace trace() {
        return trace(journal());
    }

    Trace trace(List<TimedMessage> messages) {
        return new Trace(results, history, messages, log::isLost);
    }

    List<TimedMessage> journal() {
        return TimedMessage.of(log, 0);
    }

    private Optional<Diagnosis> diagnosis(List<TimedMessage> messages) {
        return Diagnosis.of(results, trace(messages), Map.of(), List.of("test"));
    }

    /** Searches the journal, as if a peer's message had reached n0 just as the first wrong read began. */
    Optional<CauseResult> diagnoseAfterGossip(String body) {
        int read = results.workload().firstViolation().orElseThrow().operation();
        long time = TimeUnit.NANOSECONDS.toMicros(history.invoked(read));
        List<TimedMessage> messages = new ArrayList<>(journal());
        messages.add(new TimedMessage(messages.size(), "n1", "n0", body, time, List.of(time), List.of()));
        return diagnosis(messages).map(Diagnosis::search);
    }

    /** Searches the journal, as if the nodes had sent other bodies to each other and to the stores. */
    Optional<CauseResult> diagnoseWithBodies(UnaryOperator<String> change) {
        List<TimedMessage> messages = journal().stream().map(message -> nodes.contains(message.src())
                ? withBody(message, change.apply(message.body())) : message).toList();
        return diagnosis(messages).map(Diagnosis::search);
    }

    private static TimedMessage withBody(TimedMessage message, String body) {
        return new TimedMessage(message.id(), message.src(), message.dest(), body, message.sent(), message.received(),
                message.dropped());
    }

    private boolean hasCrashed() {
        return crash != null;
    }

    private void failed(int node, String what) {
        if (crash == null) {
            crash = new NodesResult.Crash(nodes.get(node), what, (double) now / SECOND, List.of());
        }
    }

    private void runUntil(BooleanSupplier condition) throws IOException {
        while (!condition.getAsBoolean() && !hasCrashed()) {
            tick();
        }
    }

    private void tick() throws IOException {
        now += MILLI;
        for (int index : running.keySet()) {
            try {
                if (!paused.get(index)) {
                    runNode(running.get(index));
                }
            } catch (IllegalStateException e) {
                failed(index, e.getMessage());
            }
        }
        network.deliver(now, (id, message) -> {
            if (Names.isService(message.dest())) {
                network.send(services.answer(message), now);
            } else {
                message.writeTo(running.get(nodes.indexOf(message.dest())).stdin, id);
            }
        });
        if (setup.hasBusyStore() && now % (SECOND / 4) == 0) {
            writeBurst();
        }
        handshake.doWork(now);
        clients.expire(now);
    }

    /** Leaves all nodes several rings behind. */
    private void writeBurst() {
        for (int i = 0; i < BURST; i++) {
            String write = "{\"type\":\"write\",\"key\":\"other\",\"value\":" + (now + i) + "}";
            services.answer(new Message("neighbour", "seq-kv", "write", JsonBuffer.utf8(write)));
        }
    }

    private void runNode(Running process) throws IOException {
        for (String line : process.stdin.toString().lines().toList()) {
            process.node.handle(JSON.readTree(line));
        }
        process.stdin.clear();
        while (process.timers.floorKey(now) != null) {
            process.timers.pollFirstEntry().getValue().forEach(Runnable::run);
        }
    }

    private void route(int node, Message message) {
        if (message.reply() == null) {
            network.send(message, now);
            return;
        }
        network.countReply(message, now);
        if (!handshake.awaits(message.reply().client())) {
            clients.receive(node, message.reply(), now);
        } else if (handshake.receive(message.reply(), message, now) >= 0) {
            clients.admit(node);
        }
    }

    private static Message parse(MessageParser parser, String line) {
        byte[] bytes = JsonBuffer.utf8(line);
        try {
            return parser.parse(bytes, 0, bytes.length);
        } catch (MalformedMessageException e) {
            throw new AssertionError(line, e);
        }
    }

    @Override
    public void kill(int node) {
        running.remove(node);
        handshake.forget(node);
        faults.disconnect(nodes.get(node));
        clients.suspend(node, now);
    }

    @Override
    public void restart(int node) {
        MessageParser parser = new MessageParser(nodes.get(node));
        NavigableMap<Long, List<Runnable>> timers = new TreeMap<>();
        ModelNode started = new ModelNode(setup, adder, now, line -> route(node, parse(parser, line)),
                (millis, task) -> timers.computeIfAbsent(now + millis * MILLI, due -> new ArrayList<>()).add(task));
        running.put(node, new Running(started, new JsonBuffer(256), timers));
        faults.reconnect(nodes.get(node));
        handshake.begin(node, now);
    }

    @Override
    public void pause(int node) {
        paused.set(node);
    }

    @Override
    public void resume(int node) {
        paused.clear(node);
    }
}
