package gcounter.maelstrom.cause.trace;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The changes of the counter in seq-kv and lin-kv, rebuilt from their answers.
 *
 * <p>Nodes also store barriers, versions and locks. To tell the counter from those, the log picks one field for each
 * node: the number that grew by most of the node's deltas. Keys that nobody reads are left out.
 */
public final class StoreLog {
    private static final Set<String> STORES = Set.of("seq-kv", "lin-kv");

    private final SetMultimap<Key, String> counterPaths = MultimapBuilder.hashKeys().hashSetValues().build();
    private final List<Write> writes = new ArrayList<>();
    private final ListMultimap<Packet, Write> byRequest = ArrayListMultimap.create();

    /** A key of a store. */
    public record Key(String store, JsonNode name) {
        public static Key of(Packet request) {
            return new Key(request.dest(), request.field("key"));
        }
    }

    /** A write or CAS that a store applied, with the counter's amount under its key before and after. */
    public record Write(Packet answer, long before, long after) {
        public Packet request() {
            return answer.request();
        }

        public Key key() {
            return Key.of(request());
        }

        public String node() {
            return answer.dest();
        }

        /** The whole value that it stored. */
        public JsonNode value() {
            return valueAfter(answer);
        }

        public long growth() {
            return after - before;
        }
    }

    private record Change(Packet answer, Key key, JsonNode before, JsonNode after) {
    }

    private record Field(Key key, String path) {
    }

    StoreLog(List<Packet> packets, ListMultimap<String, ClientCall> adds) {
        List<Change> changes = changes(packets);
        Map<String, List<Change>> byNode = changes.stream()
                .collect(Collectors.groupingBy(change -> change.answer.dest()));
        byNode.forEach((node, own) -> pickCounterField(own, adds.get(node)));
        for (Change change : changes) {
            if (counterPaths.containsKey(change.key)) {
                long before = amount(change.key, change.before);
                Write write = new Write(change.answer, before, amount(change.key, change.after));
                writes.add(write);
                byRequest.put(write.request(), write);
            }
        }
    }

    private static List<Change> changes(List<Packet> packets) {
        List<Change> changes = new ArrayList<>();
        Map<Key, JsonNode> values = new HashMap<>();
        Set<Key> read = new HashSet<>();
        for (Packet answer : packets) {
            Packet request = answer.request();
            if (request == null || !STORES.contains(answer.src())) {
                continue;
            }
            Key key = Key.of(request);
            if (request.type().equals("read")) {
                read.add(key);
            } else if (!answer.type().equals("error") && !answer.isStale()) {
                JsonNode before = values.getOrDefault(key, MissingNode.getInstance());
                if (request.type().equals("cas") && !before.isMissingNode()) {
                    before = request.field("from"); // because etcd's answers may overtake each other
                }
                changes.add(new Change(answer, key, before, valueAfter(answer)));
                values.put(key, valueAfter(answer));
            }
        }
        changes.removeIf(change -> !read.contains(change.key));
        return changes;
    }

    private void pickCounterField(List<Change> changes, List<ClientCall> adds) {
        Set<Long> deltas = adds.stream().map(ClientCall::value).collect(Collectors.toSet());
        Map<Field, Set<Long>> matches = new LinkedHashMap<>();
        for (Change change : changes) {
            Map<String, Long> before = Fields.of(change.before);
            Fields.of(change.after).forEach((path, after) -> {
                long growth = after - before.getOrDefault(path, 0L);
                if (growth > 0) {
                    matches.computeIfAbsent(new Field(change.key, path), _ -> new HashSet<>()).add(growth);
                }
            });
        }
        matches.values().forEach(growths -> growths.retainAll(deltas));
        Optional<Field> best = matches.keySet().stream().max(Comparator.comparingInt(each -> matches.get(each).size()));
        best.ifPresent(field -> counterPaths.put(field.key, field.path));
    }

    /** The value that an answer confirms for its key. Missing for an error. */
    private static JsonNode valueAfter(Packet answer) {
        return switch (answer.type()) {
            case "cas_ok" -> answer.request().field("to");
            case "write_ok" -> answer.request().field("value");
            default -> answer.field("value");
        };
    }

    private long amount(Key key, JsonNode value) {
        Map<String, Long> numbers = Fields.of(value);
        return counterPaths.get(key).stream().mapToLong(path -> numbers.getOrDefault(path, 0L)).sum();
    }

    /** Whether a message goes to a store, and is about a key that holds a part of the counter. */
    public boolean isAboutCounter(Packet request) {
        return counterPaths.containsKey(Key.of(request));
    }

    /** Whether a message is a store's answer that reveals a part of the counter. A failed CAS reveals none. */
    public boolean revealsAmount(Packet answer) {
        Packet request = answer.request();
        return request != null && isAboutCounter(request)
                && (request.type().equals("read") || !answer.type().equals("error"));
    }

    /** The amount that an answer {@linkplain #revealsAmount reveals}; 0 for a missing key. */
    public long amountIn(Packet answer) {
        return amount(Key.of(answer.request()), valueAfter(answer));
    }

    /** How far an answer was behind the newest state. */
    public long lagOf(Packet answer) {
        if (!answer.isStale()) {
            return 0;
        }
        return amount(Key.of(answer.request()), answer.message().newest()) - amountIn(answer);
    }

    /** The amount that a CAS tries to add; 0 for other messages. */
    public long attemptedGrowth(Packet cas) {
        return amount(Key.of(cas), cas.field("to")) - amount(Key.of(cas), cas.field("from"));
    }

    /** All writes, in the order in which they were applied. */
    public List<Write> writes() {
        return writes;
    }

    /** The writes that some messages caused. */
    public List<Write> writesOf(List<Packet> requests) {
        return requests.stream().flatMap(request -> byRequest.get(request).stream()).toList();
    }

    /** The last write that changed an answer's key before the store gave that answer. */
    public Optional<Write> lastWriteBefore(Packet answer) {
        Key key = Key.of(answer.request());
        return writes.reversed().stream()
                .filter(write -> write.answer.id() < answer.id() && write.growth() != 0 && write.key().equals(key))
                .findFirst();
    }

    /** The amount that the stores held at a time, over all keys. */
    public long amountAt(long time) {
        return writes.stream().filter(write -> write.answer.sent() <= time).mapToLong(Write::growth).sum();
    }

    /** The largest amount that the stores had held until a time, over all keys. */
    public long peakUntil(long time) {
        long amount = 0;
        long peak = 0;
        for (Write write : writes) {
            if (write.answer.sent() <= time) {
                amount += write.growth();
                peak = Math.max(peak, amount);
            }
        }
        return peak;
    }

    /** The nodes that have written a key. */
    public Set<String> writersOf(Key key) {
        return writes.stream().filter(write -> write.key().equals(key)).map(Write::node).collect(Collectors.toSet());
    }

    /** The sum of all increases that a node's writes have caused. */
    public long addedBy(String node) {
        return addedBy(node, Long.MAX_VALUE);
    }

    /** The sum of the increases that a node's writes had caused at a time. */
    public long addedBy(String node, long time) {
        return writes.stream()
                .filter(write -> write.node().equals(node) && write.growth() > 0 && write.answer.sent() <= time)
                .mapToLong(Write::growth).sum();
    }
}
