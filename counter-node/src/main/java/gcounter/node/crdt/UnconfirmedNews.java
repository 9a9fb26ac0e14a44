package gcounter.node.crdt;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * The news that a node has sent to a relay, and that may not have reached everyone. Gossip has no replies, so a total
 * counts as confirmed once the gossip of an earlier node in the list shows it. That node is then responsible for it.
 * Used by the flusher; times are nanoseconds.
 */
final class UnconfirmedNews {
    private final GCounter counter;
    private final Map<String, Long> confirmed = new HashMap<>();
    /** The oldest first. Totals only grow, so the messages are confirmed in this order. */
    private final Deque<Message> messages = new ArrayDeque<>();

    /** @param relay the receiver's index among the nodes */
    record Message(int relay, long sentAt, Map<String, Long> totals) {}

    UnconfirmedNews(GCounter counter) {
        this.counter = counter;
    }

    void onSentToRelay(int relay, long now) {
        messages.add(new Message(relay, now, counter.totals()));
        dropConfirmed();
    }

    void onSentToEveryone() {
        confirmed.putAll(counter.totals());
        messages.clear();
    }

    /** Takes the totals in the gossip of an earlier node. */
    void confirm(JsonNode totals) {
        for (String entry : counter.totals().keySet()) {
            long shown = totals.path(entry).asLong(0);
            confirmed.put(entry, Math.max(shown, confirmed.getOrDefault(entry, 0L)));
        }
        dropConfirmed();
    }

    /** Returns null if all are confirmed. */
    Message oldest() {
        return messages.peek();
    }

    private void dropConfirmed() {
        while (!messages.isEmpty() && isConfirmed(messages.peek())) {
            messages.remove();
        }
    }

    private boolean isConfirmed(Message message) {
        for (Map.Entry<String, Long> entry : message.totals.entrySet()) {
            if (entry.getValue() > confirmed.getOrDefault(entry.getKey(), 0L)) {
                return false;
            }
        }
        return true;
    }
}
