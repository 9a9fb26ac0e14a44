package gcounter.maelstrom.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import gcounter.maelstrom.cluster.net.MessageLog;
import gcounter.services.message.Message;
import gcounter.services.message.Names;
import gcounter.services.message.Staleness;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/**
 * A message with the times at which it was sent and arrived, in microseconds since the test began. It is one line of
 * {@code messages.jsonl}. Nodes never receive the fields {@code newest} and {@code seen}.
 *
 * @param body     the body, a JSON object
 * @param received when it was delivered; twice for a duplicate
 * @param dropped  when it was dropped on arrival
 * @param newest   for a store's stale answer, the key's newest value at that time; otherwise null
 * @param seen     for a stale answer, the later value that its receiver had already seen, if any; otherwise null
 */
public record TimedMessage(long id, String src, String dest, @JsonRawValue String body, long sent, List<Long> received,
                           @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> dropped,
                           @JsonInclude(JsonInclude.Include.NON_NULL) JsonNode newest,
                           @JsonInclude(JsonInclude.Include.NON_NULL) JsonNode seen) {
    /** Rejects the nulls of a damaged file. */
    public TimedMessage {
        Objects.requireNonNull(src);
        Objects.requireNonNull(dest);
        received = List.copyOf(received);
        dropped = dropped == null ? List.of() : List.copyOf(dropped);
    }

    /** A message that is not a stale answer. */
    public TimedMessage(long id, String src, String dest, String body, long sent, List<Long> received,
                        List<Long> dropped) {
        this(id, src, dest, body, sent, received, dropped, null, null);
    }

    /**
     * The messages of a log.
     *
     * @param start when the test began, on the log's clock
     */
    public static List<TimedMessage> of(MessageLog log, long start) {
        return log.entries().stream().map(entry -> of(entry, start)).toList();
    }

    private static TimedMessage of(MessageLog.Entry entry, long start) {
        Message message = entry.message();
        Staleness stale = message.staleness();
        JsonNode newest = stale == null ? null : stale.newest();
        JsonNode seen = stale == null ? null : stale.seen();
        return new TimedMessage(entry.id(), message.src(), message.dest(), message.text(), micros(entry.sent() - start),
                times(entry.received(), start), times(entry.dropped(), start), newest, seen);
    }

    private static List<Long> times(List<Long> times, long start) {
        return times.stream().map(time -> micros(time - start)).toList();
    }

    private static long micros(long nanos) {
        return TimeUnit.NANOSECONDS.toMicros(nanos);
    }

    /** Whether it was lost, or still in flight when the test ended. */
    public boolean lost() {
        return received.isEmpty() && dropped.isEmpty();
    }

    /** Whether a client is at either end. */
    public boolean involvesClient() {
        return Names.isClient(src) || Names.isClient(dest);
    }

    public boolean involvesAny(Set<String> names) {
        return names.contains(src) || names.contains(dest);
    }
}
