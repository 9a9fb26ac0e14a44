package gcounter.maelstrom.cluster.net;

import gcounter.services.message.Message;
import gcounter.services.message.Names;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The simulated network, which delivers each message after its own latency. So messages can overtake each other. Loss
 * and duplication apply when a message is sent. Partitions apply when it arrives, as in Maelstrom. Times are
 * nanoseconds on the conductor's clock. Conductor's thread only.
 */
public final class SimulatedNetwork {
    private final Latency latency;
    private final NetworkFaults networkFaults;
    private final MessageCounts counts;
    private final MessageLog log;
    private final RandomGenerator random;
    private final PriorityQueue<Envelope> underway = new PriorityQueue<>(
            Comparator.comparingLong(Envelope::due).thenComparingLong(Envelope::id));
    private long nextId;

    public SimulatedNetwork(Latency latency, NetworkFaults networkFaults, MessageCounts counts, MessageLog log,
                            RandomGenerator random) {
        this.latency = latency;
        this.networkFaults = networkFaults;
        this.counts = counts;
        this.log = log;
        this.random = random;
    }

    /** Sends a message. As in Maelstrom, one that a node passes on in a client's name has no latency and no loss. */
    public void send(Message message, long now) {
        long id = nextId++;
        counts.sent(Link.between(message.src(), message.dest()), message.type());
        log.sent(id, now, message);
        if (Names.isClient(message.src())) {
            underway.add(new Envelope(now, id, message));
        } else if (networkFaults.loses()) {
            counts.lost();
            log.lost(id);
        } else {
            carry(id, message, now);
            if (networkFaults.doubles()) {
                counts.doubled();
                carry(id, message, now);
            }
        }
    }

    private void carry(long id, Message message, long now) {
        long delay = TimeUnit.MILLISECONDS.toNanos(latency.millis(random));
        underway.add(new Envelope(now + delay, id, message));
    }

    /** Delivers the due messages in the order of their due times, and returns how many were due. */
    public int deliver(long now, Receiver receiver) {
        int due = 0;
        for (Envelope first = underway.peek(); first != null && first.due <= now; first = underway.peek()) {
            underway.poll();
            due++;
            Message message = first.message;
            if (networkFaults.drops(message.src(), message.dest())) {
                log.dropped(first.id, now);
            } else {
                counts.received(Link.between(message.src(), message.dest()));
                log.received(first.id, now, message);
                receiver.receive(first.id, message);
            }
        }
        return due;
    }

    /**
     * Counts a client's request, which bypasses the network.
     *
     * @return its id
     */
    public long countRequest(String type) {
        return count(Link.CLIENT_TO_NODE, type);
    }

    /** Counts and logs a reply to a client, which bypasses the network. */
    public void countReply(Message message, long now) {
        trace(count(Link.NODE_TO_CLIENT, message.type()), now, message);
    }

    private long count(Link link, String type) {
        counts.sent(link, type);
        counts.received(link);
        return nextId++;
    }

    /** Whether requests should be passed to {@link #trace}. */
    public boolean isTraced() {
        return log.isOn();
    }

    /** Logs a message that bypasses the network, and so takes no time. */
    public void trace(long id, long now, Message message) {
        log.sent(id, now, message);
        log.received(id, now, message);
    }

    /** When the next message is due, or {@code Long.MAX_VALUE}. */
    public long nextDue() {
        Envelope first = underway.peek();
        return first == null ? Long.MAX_VALUE : first.due;
    }

    /** Receives the delivered messages. */
    @FunctionalInterface
    public interface Receiver {
        void receive(long id, Message message);
    }

    private record Envelope(long due, long id, Message message) {
    }
}
