package gcounter.maelstrom.cluster.net;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Counts sent and received messages, by link and by type. Conductor's thread only. */
public final class MessageCounts {
    private static final int MOST_TYPES = 64;
    private static final String OTHERS = "(other types)";

    /** Each count is an array of one element, so that it can be incremented in place. */
    private final Map<Link, Map<String, long[]>> sent = new EnumMap<>(Link.class);
    private final long[] received = new long[Link.values().length];
    private long sentBetweenServers;
    private long lost;
    private long doubled;

    /** Counts a sent message. Types beyond the first 64 are counted together, to bound the memory. */
    void sent(Link link, String type) {
        Map<String, long[]> types = sent.computeIfAbsent(link, _ -> new HashMap<>());
        long[] count = types.get(type);
        if (count == null) {
            count = types.computeIfAbsent(types.size() < MOST_TYPES ? type : OTHERS, _ -> new long[1]);
        }
        count[0]++;
        if (!link.hasClient()) {
            sentBetweenServers++;
        }
    }

    void received(Link link) {
        received[link.ordinal()]++;
    }

    void lost() {
        lost++;
    }

    void doubled() {
        doubled++;
    }

    /** The number of messages that the loss fault dropped. */
    public long losses() {
        return lost;
    }

    /** The number of messages that the duplicate fault delivered twice. */
    public long duplicates() {
        return doubled;
    }

    /** Unlike {@link #servers}, this is quick enough to be read while latencies are measured. */
    public long sentBetweenServers() {
        return sentBetweenServers;
    }

    /** The messages with a client at either end. */
    public Count clients() {
        return count(Link::hasClient);
    }

    public Count servers() {
        return count(link -> !link.hasClient());
    }

    public Count all() {
        return count(link -> true);
    }

    private Count count(Predicate<Link> counted) {
        return new Count(
                types().stream().filter(type -> counted.test(type.link)).mapToLong(TypeCount::messages).sum(),
                Stream.of(Link.values()).filter(counted).mapToLong(link -> received[link.ordinal()]).sum());
    }

    /** The counts of sent messages, ordered by link and then by descending count. */
    public List<TypeCount> types() {
        List<TypeCount> all = new ArrayList<>();
        sent.forEach((link, types) -> types.forEach((type, count) -> all.add(new TypeCount(link, type, count[0]))));
        all.sort(Comparator.comparing(TypeCount::link).thenComparing(TypeCount::messages, Comparator.reverseOrder())
                .thenComparing(TypeCount::type));
        return all;
    }

    /** The numbers of sent and received messages. A duplicate is sent once and received twice. */
    public record Count(long sent, long received) {
    }

    /** The number of messages of one type on one link. */
    public record TypeCount(Link link, String type, long messages) {
    }
}
