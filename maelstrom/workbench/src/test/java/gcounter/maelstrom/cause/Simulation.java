package gcounter.maelstrom.cause;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.check.WorkloadCheck;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.cluster.fault.Fault;
import gcounter.maelstrom.cluster.fault.FaultInjector;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.fault.Nemesis;
import gcounter.maelstrom.cluster.fault.NodeControl;
import gcounter.maelstrom.cluster.net.JsonBuffer;
import gcounter.maelstrom.cluster.net.Latency;
import gcounter.maelstrom.cluster.net.MalformedMessageException;
import gcounter.maelstrom.cluster.net.Message;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.cluster.net.MessageParser;
import gcounter.maelstrom.cluster.net.Names;
import gcounter.maelstrom.cluster.net.NetworkFaults;
import gcounter.maelstrom.cluster.net.SimulatedNetwork;
import gcounter.maelstrom.cluster.service.MemoryServices;
import gcounter.maelstrom.report.lamport.TimedMessage;
import gcounter.maelstrom.results.ResultsJson;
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
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs {@link WrongNode}s with the workbench's network, store, clients, faults and checks, but on a fake clock and
 * without processes. The seed alone decides the outcome.
 */
final class Simulation implements NodeControl {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> NODES = List.of("n0", "n1", "n2");
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int RATE = 150;

    private final Setup setup;
    private final SplittableRandom seeds;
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
    private final ObjectNode results = JSON.createObjectNode();
    private long now;

    record Setup(Mistake mistake, int clientsPerNode, boolean largeDeltas, long seed) {
    }

    private record Running(WrongNode node, JsonBuffer stdin, ListMultimap<Long, Runnable> timers) {
    }

    Simulation(Setup setup) {
        this.setup = setup;
        seeds = new SplittableRandom(setup.seed);
        faults = new NetworkFaults(seeds.split());
        long meanMillis = setup.mistake.design == Mistake.Design.GOSSIP ? 20 : 2;
        Latency latency = new Latency(Latency.Shape.exponential, meanMillis);
        network = new SimulatedNetwork(latency, faults, new MessageCounts(), log, seeds.split());
        services = new MemoryServices(seeds.split());
        ClientRegistry registry = new ClientRegistry();
        RequestWriter requests = new RequestWriter(NODES, network, node -> running.get(node).stdin);
        handshake = new InitHandshake(NODES, requests, registry, SECOND, null, null);
        Deltas deltas = setup.largeDeltas ? new Deltas(RATE, seeds.split()) : null;
        clients = new Clients(setup.clientsPerNode * NODES.size(), NODES.size(), history, requests, registry,
                new OperationMix(seeds.split(), deltas), seeds.split(), ErrorCodes::isDefinite, unsolicited, null);
        Map<FaultKind, Random> random = new EnumMap<>(FaultKind.class);
        setup.mistake.faults.forEach(kind -> random.put(kind, new Random(seeds.nextLong())));
        FaultInjector injector = new FaultInjector(NODES, List.of("seq-kv"), faults, this, 0.1, 0.3);
        nemesis = new Nemesis(setup.mistake.faults, injector, 0.3 * SECOND, random);
    }

    /** Runs the test, and returns the cause if anything went wrong. */
    Optional<Cause> run() throws IOException {
        IntStream.range(0, NODES.size()).forEach(this::restart);
        runUntil(handshake::isComplete);
        clients.begin(0);
        nemesis.begin(now);
        Schedule schedule = new Schedule(RATE, now, seeds.split());
        while (now < SECOND && !hasCrashed()) {
            clients.issue(schedule, now);
            nemesis.doWork(now);
            tick();
        }
        runUntil(() -> clients.outstanding() == 0);
        nemesis.end(now);
        long recovered = now + SECOND / 2;
        runUntil(() -> now >= recovered);
        if (!hasCrashed()) {
            clients.finalReads(now);
            runUntil(() -> clients.outstanding() == 0);
        }
        check();
        return diagnose(MessageLog.DEFAULT_KEPT);
    }

    private void check() {
        WorkloadResult workload = new WorkloadCheck(NODES, RuleSet.ALL).check(history, unsolicited);
        results.set("workload", ResultsJson.tree(workload));
        results.set("test", JSON.valueToTree(Map.of("nodes", NODES, "seed", setup.seed,
                "deltas", setup.largeDeltas ? "large" : "small")));
        results.withObject("/net/all").put("msg-count", log.entries().size());
        for (Fault fault : nemesis.faults()) {
            ObjectNode details = ResultsJson.tree(fault.target());
            details.put("fault", fault.kind().toString()).put("begin", (double) fault.begin() / SECOND);
            results.withArray("/faults").add(details);
        }
    }

    /** Searches the first messages of the finished test. */
    Optional<Cause> diagnose(int kept) {
        List<TimedMessage> messages = TimedMessage.of(log, 0).stream().limit(kept).toList();
        return new Diagnosis(results, history, messages, "maelstrom test").cause();
    }

    private boolean hasCrashed() {
        return results.has("nodes");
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
                runNode(running.get(index));
            } catch (IllegalStateException e) {
                results.withObject("/nodes/crash").put("node", NODES.get(index)).put("seconds", (double) now / SECOND);
            }
        }
        network.deliver(now, (id, message) -> {
            if (Names.isService(message.dest())) {
                network.send(services.answer(message), now);
            } else {
                message.writeTo(running.get(NODES.indexOf(message.dest())).stdin, id);
            }
        });
        clients.expire(now);
    }

    private void runNode(Running process) throws IOException {
        for (String line : process.stdin.toString().lines().toList()) {
            process.node.handle(JSON.readTree(line));
        }
        process.stdin.clear();
        process.timers.removeAll(now).forEach(Runnable::run);
    }

    private void route(int node, Message message) {
        if (message.reply() == null) {
            network.send(message, now);
            return;
        }
        network.countReply(message, now);
        if (handshake.receive(message.reply(), message, now) >= 0) {
            clients.admit(node);
        } else {
            clients.receive(node, message.reply(), now);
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
        faults.disconnect(NODES.get(node));
        clients.suspend(node, now);
    }

    @Override
    public void restart(int node) {
        MessageParser parser = new MessageParser(NODES.get(node));
        ListMultimap<Long, Runnable> timers = ArrayListMultimap.create();
        WrongNode started = new WrongNode(setup.mistake, now, line -> route(node, parse(parser, line)),
                (millis, task) -> timers.put(now + millis * MILLI, task));
        running.put(node, new Running(started, new JsonBuffer(256), timers));
        faults.reconnect(NODES.get(node));
        handshake.begin(node, now);
    }

    @Override
    public void pause(int node) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void resume(int node) {
        throw new UnsupportedOperationException();
    }
}
