package gcounter.maelstrom.cause.trace;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.FaultResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.TimedMessage;
import gcounter.maelstrom.workload.Clients;
import gcounter.maelstrom.workload.History;
import gcounter.maelstrom.workload.Operation;
import gcounter.maelstrom.workload.Outcome;
import gcounter.services.message.Names;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The messages, operations, kills and pauses of a test, as far as its journal reaches. */
public final class Trace {
    private static final double NANOS = 1e9;

    private final History history;
    private final WorkloadResult workload;
    private final List<String> nodes;
    private final List<Packet> packets;
    private final ListMultimap<String, Packet> bySender = ArrayListMultimap.create();
    private final ListMultimap<String, Delivery> byReceiver = ArrayListMultimap.create();
    private final List<ClientCall> calls = new ArrayList<>();
    private final ListMultimap<String, ClientCall> adds = ArrayListMultimap.create();
    private final ListMultimap<String, ClientCall> reads = ArrayListMultimap.create();
    private final ListMultimap<String, Downtime> downtimes = ArrayListMultimap.create();
    private final Set<String> answeredTypes = new HashSet<>();
    /** Filled when a node is first asked for. */
    private final Map<String, List<PeerField.Value>> peerDeltas = new HashMap<>();
    private final boolean isWhole;
    private final boolean showsWhoSentWhat;
    private final StoreLog store;

    private record RequestId(String src, String dest, String msgId) {
        RequestId {
            dest = Names.isClient(src) ? "" : dest; // any node may answer a client
        }
    }

    /** @param isLost whether the loss fault has taken the message with an id */
    public Trace(TestResults results, History history, List<TimedMessage> messages, LongPredicate isLost) {
        this.history = history;
        workload = results.workload();
        nodes = results.test().nodes();
        isWhole = messages.size() >= results.net().all().msgCount();
        packets = messages.stream().map(message -> new Packet(message, lostBy(message, results, isLost))).toList();
        indexPackets();
        indexCalls();
        linkReplies();
        results.faults().forEach(this::addFault);
        showsWhoSentWhat = results.nodes().noLongerHeard() == null
                && results.nodes().protocolErrors().falseSources() == 0
                && packets.stream().noneMatch(Packet::isForwarded);
        store = new StoreLog(packets, adds);
    }

    private static FaultKind lostBy(TimedMessage message, TestResults results, LongPredicate isLost) {
        if (!message.received().isEmpty() || message.dropped().isEmpty()) {
            return isLost.test(message.id()) ? FaultKind.LOSS : null;
        } else if (Names.isService(message.dest())) {
            return FaultKind.KV_OUTAGE;
        }
        long time = message.dropped().getFirst();
        boolean isCutOff = results.faults().stream()
                .filter(fault -> fault.fault() == FaultKind.PARTITION)
                .filter(fault -> micros(fault.begin()) <= time && time <= endOf(fault))
                .anyMatch(cut -> cut.target().drops().getOrDefault(message.dest(), Set.of()).contains(message.src()));
        return isCutOff ? FaultKind.PARTITION : FaultKind.KILL;
    }

    private static long endOf(FaultResult fault) {
        return fault.end() == null ? Long.MAX_VALUE : micros(fault.end());
    }

    private void addFault(FaultResult fault) {
        if (fault.fault() == FaultKind.KILL || fault.fault() == FaultKind.PAUSE) {
            long begin = micros(fault.begin());
            fault.target().nodes().forEach(node -> addDowntime(new Downtime(fault.fault(), node, begin, endOf(fault))));
        }
    }

    /** A dead node can't be paused, and a kill ends a pause. */
    private void addDowntime(Downtime next) {
        List<Downtime> own = downtimes.get(next.node());
        Downtime last = Iterables.getLast(own, null);
        if (last != null && last.end() > next.time()) {
            if (last.isKill()) {
                return;
            }
            own.set(own.size() - 1, new Downtime(last.kind(), last.node(), last.time(), next.time()));
        }
        own.add(next);
    }

    /** Converts the seconds of the results to the journal's unit, rounded down as the journal's times are. */
    public static long micros(double seconds) {
        return TimeUnit.NANOSECONDS.toMicros(Math.round(seconds * NANOS));
    }

    private void indexPackets() {
        List<Delivery> deliveries = new ArrayList<>();
        for (Packet packet : packets) {
            bySender.put(packet.src(), packet);
            packet.message().received().forEach(time -> deliveries.add(new Delivery(time, packet)));
        }
        deliveries.sort(Comparator.comparingLong(Delivery::time));
        for (Delivery delivery : deliveries) {
            byReceiver.put(delivery.packet().dest(), delivery);
        }
    }

    /**
     * A node may reuse an id, or send none. So a reply belongs to the request with its id that arrived last. Requests
     * that arrived together are answered in order.
     */
    private void linkReplies() {
        Map<RequestId, NavigableMap<Long, Deque<Packet>>> arrivals = new HashMap<>();
        for (Packet packet : Iterables.filter(packets, each -> !each.isForwarded())) {
            JsonNode inReplyTo = packet.field("in_reply_to");
            RequestId answered = new RequestId(packet.dest(), packet.src(), inReplyTo.asString(""));
            var latest = arrivals.getOrDefault(answered, Collections.emptyNavigableMap()).floorEntry(packet.sent());
            if (latest != null && (inReplyTo.isNumber() || Names.isService(packet.src()))) {
                Deque<Packet> requests = latest.getValue();
                requests.getFirst().addReply(packet);
                answeredTypes.add(requests.getFirst().type());
                if (requests.size() > 1) {
                    requests.removeFirst();
                }
                continue;
            }
            RequestId id = new RequestId(packet.src(), packet.dest(), packet.field("msg_id").asString(""));
            for (long time : packet.message().received()) {
                var byTime = arrivals.computeIfAbsent(id, _ -> new TreeMap<>());
                byTime.computeIfAbsent(time, _ -> new ArrayDeque<>(1)).add(packet);
            }
        }
    }

    /** The journal has the clients' requests in the order of the history. */
    private void indexCalls() {
        for (Packet packet : packets) {
            int row = calls.size();
            if (row < history.size() && isRequestOf(call(row), packet)) {
                ClientCall call = call(row, packet);
                calls.add(call);
                if (call.operation() == Operation.ADD) {
                    adds.put(call.node(), call);
                } else {
                    reads.put(call.node(), call);
                }
            } else if (Names.isClient(packet.src()) && !packet.type().equals("init")) {
                packet.markForwarded();
            }
        }
    }

    private static boolean isRequestOf(ClientCall call, Packet packet) {
        return packet.src().equals(call.client()) && packet.dest().equals(call.node()) && packet.sent() == call.begin();
    }

    /** Any operation of the history, even one beyond the journal. */
    public ClientCall call(int row) {
        return row < calls.size() ? calls.get(row) : call(row, null);
    }

    private ClientCall call(int row, Packet request) {
        Outcome outcome = history.outcome(row);
        long begin = TimeUnit.NANOSECONDS.toMicros(history.invoked(row));
        long end = outcome == Outcome.OPEN ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.toMicros(history.completed(row));
        return new ClientCall(row, "c" + history.client(row), nodes.get(history.node(row)), history.operation(row),
                outcome, history.value(row), history.code(row), begin, end, request);
    }

    public History history() {
        return history;
    }

    /** What the checks found in the history. */
    public WorkloadResult workload() {
        return workload;
    }

    public List<String> nodes() {
        return nodes;
    }

    public StoreLog store() {
        return store;
    }

    /** The kills and pauses of a node that had begun at a time. */
    public List<Downtime> downtimes(String node, long time) {
        return downtimes.get(node).stream().filter(downtime -> downtime.time() <= time).toList();
    }

    /** The last kill of a node before a time. */
    public Optional<Downtime> lastKill(String node, long time) {
        return Streams.findLast(downtimes(node, time - 1).stream().filter(Downtime::isKill));
    }

    /** Whether the journal has all messages until a time. */
    public boolean isRecorded(long time) {
        return isWhole || !packets.isEmpty() && packets.getLast().sent() > time;
    }

    /** False if a node was ignored, or sent a message in another name than its own. */
    public boolean showsWhoSentWhat() {
        return showsWhoSentWhat;
    }

    /** A node's first request between two times that was lost, or whose replies were. */
    public Optional<Packet> firstLostRequest(String node, long from, long to) {
        return sentBy(node).stream().filter(packet -> packet.sent() >= from && packet.sent() <= to)
                .filter(packet -> isRequest(packet) && packet.isExchangeLost())
                .filter(request -> request.isLost() || request.replies().stream().anyMatch(Packet::isLost)).findFirst();
    }

    /**
     * The messages of a node and its clients until a time, as the node saw them: its input when it arrived, and all
     * others when they were sent. Within a duty cycle the workbench takes a node's output first.
     */
    public List<Delivery> messagesAt(String node, long time) {
        Set<String> names = Sets.newHashSet(node);
        calls.stream().filter(call -> call.node().equals(node)).map(ClientCall::client).forEach(names::add);
        Stream<Delivery> others = packets.stream().filter(packet -> packet.sent() <= time)
                .filter(packet -> packet.dest().equals(node) ? packet.isLost() : packet.message().involvesAny(names))
                .map(packet -> new Delivery(packet.sent(), packet));
        return Stream.concat(others, receivedBy(node, time).stream())
                .sorted(Comparator.comparingLong(Delivery::time)).toList();
    }

    /** Whether a node's message expects a reply: it goes to a service, or others of its type have got one. */
    public boolean isRequest(Packet packet) {
        boolean isAnswerable = Names.isService(packet.dest()) || answeredTypes.contains(packet.type());
        return isAnswerable && packet.request() == null && !Names.isClient(packet.dest());
    }

    /** All messages in the order of sending. */
    public List<Packet> packets() {
        return packets;
    }

    /** All operations of the history. */
    public Stream<ClientCall> allCalls() {
        return IntStream.range(0, history.size()).mapToObj(this::call);
    }

    /** The operations whose requests are in the journal. */
    public List<ClientCall> calls() {
        return calls;
    }

    public List<ClientCall> addsAt(String node) {
        return adds.get(node);
    }

    public List<ClientCall> readsAt(String node) {
        return reads.get(node);
    }

    public List<Packet> sentBy(String node) {
        return bySender.get(node);
    }

    /** The messages that an operation's node sent to nodes and services between the request and its end. */
    public List<Packet> sentDuring(ClientCall call) {
        List<Packet> sent = sentBy(call.node());
        int first = -1 - Collections.binarySearch(sent, call.request(), Comparator.comparingLong(Packet::id));
        return sent.subList(first, sent.size()).stream()
                .takeWhile(packet -> packet.sent() <= call.end() && !call.request().equals(packet.request()))
                .filter(packet -> !Names.isClient(packet.dest()))
                .toList();
    }

    /** The messages that a node received until a time, in the order of arrival. */
    public List<Delivery> receivedBy(String node, long time) {
        return byReceiver.get(node).stream().takeWhile(delivery -> delivery.time() <= time).toList();
    }

    /** The sum of the adds that a node had acknowledged at a time. */
    public long acknowledgedSum(String node, long time) {
        return addsAt(node).stream().filter(add -> add.isAcknowledged() && add.end() <= time)
                .mapToLong(ClientCall::value).sum();
    }

    /** The sum of the adds that a node had received at a time. */
    public long requestedSum(String node, long time) {
        return addsAt(node).stream().filter(add -> add.begin() <= time).mapToLong(ClientCall::value).sum();
    }

    /** Whether a read is the sum of its node's own adds and this amount from the peers. */
    public boolean isOwnAddsPlus(long ofPeers, ClientCall read) {
        long own = read.value() - ofPeers;
        return own >= acknowledgedSum(read.node(), read.begin()) && own <= requestedSum(read.node(), read.end());
    }

    /** The other operations that were open at the same node at the same time. */
    public List<ClientCall> concurrentWith(ClientCall call) {
        return calls.stream().filter(other -> other.node().equals(call.node()) && other.overlaps(call)).toList();
    }

    /**
     * Whether the same delta may have reached an add's node from another client or from a peer. The node's messages
     * for both look alike.
     */
    public boolean hasTwin(ClientCall add) {
        return addsAt(add.node()).stream().anyMatch(other -> other.value() == add.value() && other.overlaps(add))
                || hasTwinFromPeer(add);
    }

    /** No reply shows when a node is done with a peer's message. So it counts for as long as a client would wait. */
    private boolean hasTwinFromPeer(ClientCall add) {
        long earliest = add.begin() - TimeUnit.NANOSECONDS.toMicros(Clients.TIMEOUT);
        return peerDeltas.computeIfAbsent(add.node(), this::deltasFromPeers).stream()
                .filter(delta -> delta.number() == add.value()).mapToLong(delta -> delta.delivery().time())
                .anyMatch(arrival -> arrival >= earliest && arrival <= add.end());
    }

    private List<PeerField.Value> deltasFromPeers(String node) {
        return PeerField.receivedBy(this, node, Long.MAX_VALUE).stream().filter(PeerField::mayHoldDeltas)
                .flatMap(field -> field.values().stream()).toList();
    }
}
