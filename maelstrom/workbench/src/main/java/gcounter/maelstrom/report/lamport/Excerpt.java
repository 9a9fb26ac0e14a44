package gcounter.maelstrom.report.lamport;

import com.fasterxml.jackson.databind.JsonNode;
import gcounter.maelstrom.cluster.net.Names;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The messages selected for one diagram. Immutable.
 *
 * @param title        the diagram's title
 * @param messages     the messages, in the order in which they were sent
 * @param left         the number of matching messages that were left out
 * @param participants all senders and receivers: first clients, then nodes, then services
 */
public record Excerpt(String title, List<TimedMessage> messages, long left, List<String> participants) {
    private static final Comparator<String> ORDER = Comparator.comparingInt(Excerpt::rank)
            .thenComparingInt(String::length).thenComparing(Comparator.naturalOrder());

    /**
     * The messages that were sent or arrived in a span of time.
     *
     * @param from in microseconds since the test began
     * @param to   the same
     * @param most how many to show
     */
    public static Excerpt between(List<TimedMessage> all, long from, long to, int most) {
        return of("Messages from " + seconds(from) + " to " + seconds(to) + " s", all,
                message -> touches(message, from, to), most);
    }

    /**
     * The messages of some operations, and all messages that their nodes exchanged with nodes and services meanwhile.
     *
     * @param operations lines of {@code history.jsonl}
     */
    public static Excerpt ofOperations(String title, List<TimedMessage> all, List<JsonNode> operations, int most) {
        Set<String> clients = new HashSet<>();
        Set<String> nodes = new HashSet<>();
        long from = Long.MAX_VALUE;
        long to = 0;
        for (JsonNode operation : operations) {
            clients.add(operation.path("client").asText());
            nodes.add(operation.path("node").asText());
            from = Math.min(from, operation.path("invoked").asLong());
            to = Math.max(to, operation.path("completed").asLong(Long.MAX_VALUE));
        }
        long began = from;
        long ended = to;
        return of(title, all, message -> touches(message, began, ended) && (message.involvesAny(clients)
                || message.involvesAny(nodes) && !message.involvesClient()), most);
    }

    private static Excerpt of(String title, List<TimedMessage> all, Predicate<TimedMessage> wanted, int most) {
        List<TimedMessage> found = all.stream().filter(wanted).toList();
        List<TimedMessage> messages = found.subList(0, Math.min(most, found.size()));
        return new Excerpt(title, messages, found.size() - messages.size(), messages.stream()
                .flatMap(message -> Stream.of(message.src(), message.dest())).distinct().sorted(ORDER).toList());
    }

    private static boolean touches(TimedMessage message, long from, long to) {
        return Stream.of(List.of(message.sent()), message.received(), message.dropped()).flatMap(List::stream)
                .anyMatch(at -> at >= from && at <= to);
    }

    private static int rank(String name) {
        return Names.isClient(name) ? 0 : Names.isService(name) ? 2 : 1;
    }

    static String seconds(long micros) {
        return String.format(Locale.ROOT, "%.6f", micros / 1e6);
    }
}
