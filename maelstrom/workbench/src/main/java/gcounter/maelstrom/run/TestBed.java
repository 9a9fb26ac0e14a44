package gcounter.maelstrom.run;

import gcounter.maelstrom.check.RuleSet;
import gcounter.maelstrom.cluster.fault.FaultInjector;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.cluster.fault.Nemesis;
import gcounter.maelstrom.cluster.net.MessageCounts;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.maelstrom.cluster.net.NetworkFaults;
import gcounter.maelstrom.cluster.net.SimulatedNetwork;
import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.cluster.process.EndOfProcess;
import gcounter.maelstrom.cluster.process.Inbox;
import gcounter.maelstrom.cluster.process.NodeEvent;
import gcounter.maelstrom.console.Console;
import gcounter.maelstrom.results.NodesResult;
import gcounter.maelstrom.workload.ClientRegistry;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.Deltas;
import gcounter.maelstrom.workload.ErrorCodes;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.InitHandshake;
import gcounter.maelstrom.workload.OperationMix;
import gcounter.maelstrom.workload.RequestWriter;
import gcounter.maelstrom.workload.UnsolicitedReplies;
import gcounter.services.etcd.ScratchStore;
import gcounter.services.kv.Backend;
import gcounter.services.kv.MemoryServices;
import gcounter.services.log.RateLimitedLog;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Builds and connects everything around the nodes of a test: network, services, clients, faults and their records.
 * Conductor's thread only.
 */
final class TestBed {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    /** How long a resumed node may take to read its backlog. */
    private static final long PAUSE_GRACE = TimeUnit.SECONDS.toNanos(10);

    final History history = new History();
    final UnsolicitedReplies unsolicited = new UnsolicitedReplies(history, this::wasPaused);
    final MessageCounts counts = new MessageCounts();
    final MessageLog messages;
    final InitHandshake handshake;
    final Clients clients;
    final NodeSupervisor supervisor;
    final Nemesis nemesis;
    final MessageRouter router;
    /** Draws the intervals between operations. */
    final RandomGenerator intervals;

    private final List<String> nodes;
    private final CycleClock clock;
    private final Inbox inbox;
    private final Cluster cluster;
    private final SimulatedNetwork network;
    private final Backend services;
    private final Consumer<NodeEvent> taker = this::take;
    private NodesResult.Crash crash;

    /** @param seeds is split into one generator for each part, so that no part changes the random choices of another */
    TestBed(TestOptions options, SplittableRandom seeds, CycleClock clock, Inbox inbox, Cluster cluster,
               Console console) {
        this.clock = clock;
        this.inbox = inbox;
        this.cluster = cluster;
        nodes = options.nodes().names();
        messages = new MessageLog(options.output().keptMessages(),
                options.output().logNetSend() ? console::line : null,
                options.output().logNetRecv() ? console::line : null);
        NetworkFaults networkFaults = new NetworkFaults(seeds.split());
        network = new SimulatedNetwork(options.network().latency(), networkFaults, counts, messages, seeds.split());
        RandomGenerator staleness = seeds.split();
        services = options.network().etcd() == null ? new MemoryServices(staleness)
                : new ScratchStore(options.network().etcd(), inbox::wake,
                        new RateLimitedLog(console::line, clock::now)::limited);
        boolean maelstrom = options.demands().rules() == RuleSet.MAELSTROM;
        ClientRegistry registry = new ClientRegistry();
        RequestWriter requests = new RequestWriter(nodes, network, cluster::stdin);
        handshake = new InitHandshake(nodes, requests, registry,
                TimeUnit.SECONDS.toNanos(options.nodes().initTimeout()), cluster::isWorking, cluster::unfinishedLine,
                this::failed);
        RandomGenerator mix = seeds.split();
        Deltas large = new Deltas(options.load().rate() * options.load().timeLimit() / 3, seeds.split());
        // To Maelstrom's own g-counter clients, every error is an indefinite one.
        clients = new Clients(options.load().concurrency(), nodes.size(), history, requests, registry,
                new OperationMix(mix, options.load().largeDeltas() ? large : null), seeds.split(),
                code -> !maelstrom && ErrorCodes.isDefinite(code), unsolicited, null);
        intervals = seeds.split();
        supervisor = new NodeSupervisor(nodes, cluster, networkFaults, handshake, clients, clock);
        router = new MessageRouter(nodes, network, services, cluster, registry, supervisor, clients, console,
                maelstrom);
        FaultInjector injector = new FaultInjector(nodes, services.names().stream().sorted().toList(), networkFaults,
                supervisor, options.network().loss(), options.network().duplicate());
        Map<FaultKind, Random> random = Arrays.stream(FaultKind.values())
                .collect(Collectors.toMap(Function.identity(), kind -> new Random(seeds.nextLong())));
        nemesis = new Nemesis(options.network().nemesis(), injector, options.network().nemesisInterval() * NANOS,
                random);
    }

    /** @param since in nanoseconds since the test began */
    private boolean wasPaused(int node, long since) {
        return supervisor.wasPaused(node, clock.start() + since);
    }

    /** Takes the nodes' output, delivers due messages and expires timeouts. Returns the amount of work done. */
    int doWork() {
        long now = clock.now();
        int work = inbox.drain(taker) + router.deliver(now);
        handshake.doWork(now); // after the drain, which may have brought an init_ok
        return work + (now < clock.backlogReadAt() ? 0 : clients.expire(now));
    }

    /** When the next message or timeout is due, or {@code Long.MAX_VALUE}. */
    long nextDue() {
        long timeout = Math.max(clients.nextTimeout(), clock.backlogReadAt());
        return Math.min(Math.min(network.nextDue(), handshake.deadline()), timeout);
    }

    /** Flushes the nodes' input. */
    void flush() {
        int overwhelmed = cluster.flush();
        if (overwhelmed >= 0 && !supervisor.wasPaused(overwhelmed, clock.now() - PAUSE_GRACE)) {
            failed(overwhelmed, "has left too much unread on its stdin");
        }
    }

    private void take(NodeEvent event) {
        if (!cluster.isCurrent(event)) {
            return;
        }
        switch (event) {
            case NodeEvent.Sent sent -> {
                clients.ownDelay().repliesWaited(clock.timeSince(sent.readAt()));
                router.route(sent, clock.now());
            }
            case NodeEvent.Started(int node, _) -> {
                supervisor.started(node);
                router.output().listenTo(node);
            }
            case NodeEvent.NotStarted(int node, _, String reason) ->
                failed(node, "could not be started again: " + reason);
            case NodeEvent.Unparsable line when clock.hasStarted() -> router.unparsable(line);
            case NodeEvent.Unparsable line -> failed(line.node(), MessageRouter.describe(line));
            case NodeEvent.Exited(int node, _, int status) -> failed(node, "ended with "
                    + EndOfProcess.describe(status) + (clock.hasStarted() ? "" : " before it answered init"));
        }
    }

    /** The first failure ends the test. */
    private void failed(int node, String what) {
        if (crash == null) {
            String who = clock.hasStarted() ? String.format(Locale.ROOT, "After %.1f s node ", clock.seconds())
                    : "Node ";
            crash = new NodesResult.Crash(nodes.get(node), who + nodes.get(node) + " " + what + ".",
                    clock.seconds(), cluster.lastStderr(node));
        }
    }

    /** The failure of a node that ends the test; null while there is none. */
    NodesResult.Crash crash() {
        return crash;
    }

    void close() {
        services.close();
    }
}
