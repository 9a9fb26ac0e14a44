package gcounter.maelstrom.cluster.net;

import gcounter.services.message.Message;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the first messages of a test with their times, and prints all messages for {@code --log-net-send} and
 * {@code --log-net-recv}. It keeps every {@link Rewind}, because the verdict must not depend on the journal's length.
 * Conductor's thread while the test runs, then any one thread.
 */
public final class MessageLog {
    /** Enough for a minute of Maelstrom's usual hundred operations a second; a few megabytes. */
    public static final int DEFAULT_KEPT = 50_000;
    /** The search for a cause needs more than a kilobyte of heap for each message. */
    public static final int MAX_KEPT = 500_000;

    private final int most;
    private final Consumer<String> sends;
    private final Consumer<String> receipts;
    private final List<Entry> entries = new ArrayList<>();
    private final BitSet lost = new BitSet();
    private final List<Rewind> rewinds = new ArrayList<>();

    /**
     * @param most     how many messages to keep
     * @param sends    receives a line for each sent message, or null
     * @param receipts receives a line for each delivered message, or null
     */
    public MessageLog(int most, Consumer<String> sends, Consumer<String> receipts) {
        this.most = most;
        this.sends = sends;
        this.receipts = receipts;
    }

    /** A log that keeps and prints nothing. */
    public static MessageLog off() {
        return new MessageLog(0, null, null);
    }

    /** Whether the next message will be kept or printed. If not, the caller need not build it. */
    boolean isOn() {
        return sends != null || receipts != null || !isFull();
    }

    void sent(long id, long now, Message message) {
        if (!isFull() && id == entries.size()) {
            entries.add(new Entry(id, now, message, new ArrayList<>(1), new ArrayList<>(1)));
        }
        if (sends != null) {
            sends.accept("send " + text(message));
        }
    }

    void received(long id, long now, Message message) {
        if (id < entries.size()) {
            entries.get((int) id).received.add(now);
        }
        if (message.staleness() != null && message.staleness().isRewind()) {
            rewinds.add(Rewind.of(message, now));
        }
        if (receipts != null) {
            receipts.accept("recv " + text(message));
        }
    }

    /** Records that the loss fault has taken a message. */
    void lost(long id) {
        if (id < entries.size()) {
            lost.set((int) id);
        }
    }

    public boolean isLost(long id) {
        return lost.get((int) id);
    }

    /** Records that a message was dropped on arrival. */
    void dropped(long id, long now) {
        if (id < entries.size()) {
            entries.get((int) id).dropped.add(now);
        }
    }

    private static String text(Message message) {
        return message.src() + " -> " + message.dest() + " " + message.text();
    }

    /** The messages in the order in which they were sent. A message's id is its index. */
    public List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** All answers that took a node back in time, in the order of their arrival. */
    public List<Rewind> rewinds() {
        return List.copyOf(rewinds);
    }

    /** Whether there may have been messages that were not kept. */
    public boolean isFull() {
        return entries.size() == most;
    }

    /**
     * A message with its times on the conductor's clock. If both lists are empty, it was lost or is still in flight.
     *
     * @param received when it was delivered; twice for a duplicate
     * @param dropped  when it was dropped, because of a partition or a disconnected receiver
     */
    public record Entry(long id, long sent, Message message, List<Long> received, List<Long> dropped) {
    }
}
