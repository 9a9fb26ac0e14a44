package gcounter.maelstrom.check;

import gcounter.maelstrom.cluster.net.Rewind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Excuses a low read that the store caused: its node got {@link Rewind}s after the operation that set the bound, and
 * they fell by at least as much as the read lacks. {@link CounterCheck} accepts no excuse, so a wrong final read still
 * fails the test, as it does in Maelstrom. Immutable.
 */
public final class RewindExcuse {
    /** For nodes whose store is not ours. */
    public static final RewindExcuse NONE = new RewindExcuse(List.of(), 0);

    /** A node may handle an answer later than a request that arrived after it. */
    private static final long HANDLING = TimeUnit.SECONDS.toNanos(1);
    /** Bounds the work for one read. */
    private static final int MOST_EXAMINED = 1000;

    private final Map<String, NavigableMap<Long, List<Rewind>>> byNode = new HashMap<>();

    /** @param start when the test began, on the clock of the rewinds */
    public RewindExcuse(List<Rewind> rewinds, long start) {
        for (Rewind rewind : rewinds) {
            var byTime = byNode.computeIfAbsent(rewind.node(), _ -> new TreeMap<>());
            byTime.computeIfAbsent(rewind.time() - start, _ -> new ArrayList<>(1)).add(rewind);
        }
    }

    /**
     * @param since when the operation began that set the bound, in nanoseconds since the test began
     * @param until when the read ended
     */
    boolean covers(String node, long since, long until, long lacking) {
        NavigableMap<Long, List<Rewind>> byTime = byNode.get(node);
        if (byTime == null) {
            return false;
        }
        Map<JsonNode, Double> largestByKey = byTime.subMap(since - HANDLING, true, until, true).descendingMap()
                .values().stream().flatMap(List::stream).limit(MOST_EXAMINED)
                .collect(Collectors.toMap(Rewind::key, Rewind::amount, Math::max));
        return largestByKey.values().stream().mapToDouble(Double::doubleValue).sum() >= lacking;
    }
}
