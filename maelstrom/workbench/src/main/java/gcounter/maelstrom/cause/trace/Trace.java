package gcounter.maelstrom.cause.trace;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import gcounter.maelstrom.check.WorkloadResult;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.results.FaultResult;
import gcounter.maelstrom.results.TestResults;
import gcounter.maelstrom.store.TimedMessage;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    private final List<Downtime> downtimes = new ArrayList<>();
    private final Set<String> answeredTypes = new HashSet<>();
    private final boolean hasConcurrentClients;
    private long longestDelay;
    private final StoreLog store;

    private record RequestId(String src, String dest, String msgId) {
    }

    public Trace(TestResults results, History history, List<TimedMessage> messages) {
        this.history = history;
        workload = results.workload();
        nodes = results.test().nodes();
        hasConcurrentClients = results.test().concurrency() > nodes.size();
        packets = messages.stream().map(Packet::new).toList();
        indexPackets();
        linkReplies();
        indexCalls();
        results.faults().forEach(this::addDowntimes);
        store = new StoreLog(packets, adds);
    }

    private void addDowntimes(FaultResult fault) {
        if (fault.fault() == FaultKind.KILL || fault.fault() == FaultKind.PAUSE) {
            long end = fault.end() == null ? Long.MAX_VALUE : micros(fault.end());
            for (String node : fault.target().nodes()) {
                downtimes.add(new Downtime(fault.fault(), node, micros(fault.begin()), end));
            }
        }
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
            longestDelay = Math.max(longestDelay, delivery.time() - delivery.packet().sent());
        }
    }

    /**
     * A node may reuse an id, or send none. So a reply belongs to the request with its id that arrived last. Requests
     * that arrived together are answered in order.
     */
    private void linkReplies() {
        Map<RequestId, NavigableMap<Long, Deque<Packet>>> arrivals = new HashMap<>();
        for (Packet packet : packets) {
            JsonNode inReplyTo = packet.field("in_reply_to");
            RequestId answered = new RequestId(packet.dest(), packet.src(), inReplyTo.asText(""));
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
            RequestId id = new RequestId(packet.src(), packet.dest(), packet.field("msg_id").asText(""));
            for (long time : packet.message().received()) {
                var byTime = arrivals.computeIfAbsent(id, added -> new TreeMap<>());
                byTime.computeIfAbsent(time, added -> new ArrayDeque<>(1)).add(packet);
            }
        }
    }

    /** The journal has the clients' requests in the order of the history. */
    private void indexCalls() {
        for (Packet packet : packets) {
            int row = calls.size();
            if (row < history.size() && packet.src().equals("c" + history.client(row))) {
                ClientCall call = call(row, packet);
                calls.add(call);
                if (call.operation() == Operation.ADD) {
                    adds.put(call.node(), call);
                } else {
                    reads.put(call.node(), call);
                }
            }
        }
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
                outcome, history.value(row), begin, end, request);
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

    public List<Downtime> kills() {
        return downtimes.stream().filter(Downtime::isKill).toList();
    }

    /** The last kill of a node before a time. */
    public Optional<Downtime> lastKill(String node, long time) {
        return downtimesBefore(node, time).filter(kill -> kill.isKill() && kill.time() < time).findFirst();
    }

    /** The last kill or pause of a node that had begun at a time. */
    public Optional<Downtime> lastDowntime(String node, long time) {
        return downtimesBefore(node, time).findFirst();
    }

    private Stream<Downtime> downtimesBefore(String node, long time) {
        return Lists.reverse(downtimes).stream().filter(fault -> fault.node().equals(node) && fault.time() <= time);
    }

    /** Whether a node has more than one client. */
    public boolean hasConcurrentClients() {
        return hasConcurrentClients;
    }

    /** The longest time that the network may take for a request and its reply. */
    public long longestRoundTrip() {
        return 2 * longestDelay;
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

    /** Whether another add with the same delta was open at the same node. Their messages look alike. */
    public boolean hasTwin(ClientCall add) {
        return addsAt(add.node()).stream().anyMatch(other -> other.value() == add.value() && other.overlaps(add));
    }
}
