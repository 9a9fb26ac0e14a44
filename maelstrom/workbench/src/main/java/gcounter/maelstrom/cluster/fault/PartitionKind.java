package gcounter.maelstrom.cluster.fault;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Jepsen's four patterns of partition. Each draws a map from receivers to the nodes whose messages they drop. */
enum PartitionKind {
    /** One node apart from all others. */
    ONE,
    /** A majority apart from the rest. */
    MAJORITY,
    /** Fewer than a third apart from the rest. This has no effect on up to three nodes. */
    MINORITY_THIRD,
    /** Every node hears a majority, and no two nodes the same one. */
    MAJORITIES_RING;

    private static final int EXACT_RING = 5;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Map<String, Set<String>> draw(List<String> nodes, Random random) {
        List<String> shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled, random);
        Map<String, Set<String>> heard = switch (this) {
            case ONE -> split(shuffled, 1);
            case MAJORITY -> split(shuffled, shuffled.size() / 2);
            case MINORITY_THIRD -> split(shuffled, (shuffled.size() - 1) / 3);
            case MAJORITIES_RING -> shuffled.size() <= EXACT_RING ? ring(shuffled) : mesh(shuffled);
        };
        Map<String, Set<String>> drops = new LinkedHashMap<>();
        for (String node : nodes) {
            Set<String> dropped = new LinkedHashSet<>(nodes);
            dropped.removeAll(heard.get(node));
            if (!dropped.isEmpty()) {
                drops.put(node, dropped);
            }
        }
        return drops;
    }

    /** The first {@code size} nodes on one side, the others on the other. */
    private static Map<String, Set<String>> split(List<String> nodes, int size) {
        Set<String> left = Set.copyOf(nodes.subList(0, size));
        Set<String> right = Set.copyOf(nodes.subList(size, nodes.size()));
        return Maps.toMap(nodes, node -> left.contains(node) ? left : right);
    }

    /** Places the nodes on a ring, where each hears the nearest majority, including itself. */
    private static Map<String, Set<String>> ring(List<String> nodes) {
        int majority = nodes.size() / 2 + 1;
        Map<String, Set<String>> heard = new HashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            List<String> from = new ArrayList<>(nodes);
            Collections.rotate(from, -i);
            heard.put(from.get(majority / 2), Set.copyOf(from.subList(0, majority)));
        }
        return heard;
    }

    /**
     * Repeatedly links the two unlinked nodes with the fewest links, until every node hears a majority. Links go both
     * ways. A tie goes to the node that was linked least recently, and at first by the shuffled order.
     */
    private static Map<String, Set<String>> mesh(List<String> nodes) {
        int majority = nodes.size() / 2 + 1;
        Map<String, Set<String>> links = new LinkedHashMap<>();
        nodes.forEach(node -> links.put(node, new HashSet<>(Set.of(node))));
        for (String least = fewest(links, Set.of()); links.get(least).size() < majority;
                least = fewest(links, Set.of())) {
            String other = fewest(links, links.get(least));
            link(links, least, other);
            link(links, other, least);
        }
        return links;
    }

    private static String fewest(Map<String, Set<String>> links, Set<String> except) {
        return links.keySet().stream().filter(node -> !except.contains(node))
                .min(Comparator.comparingInt(node -> links.get(node).size())).orElseThrow();
    }

    private static void link(Map<String, Set<String>> links, String from, String to) {
        Set<String> heard = links.remove(from);
        heard.add(to);
        links.put(from, heard);
    }
}
