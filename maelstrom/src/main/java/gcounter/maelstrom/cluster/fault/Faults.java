package gcounter.maelstrom.cluster.fault;

import com.google.common.collect.ImmutableMap;
import gcounter.maelstrom.cluster.net.Disturbances;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Starts faults in the network and in the nodes' processes, and returns how to heal them. Kills and pauses go through
 * {@link NodeControl}, which {@code NodeSupervisor} implements. Conductor's thread only.
 *
 * @param loss       the fraction of messages that the loss fault drops
 * @param duplicate  the fraction of messages that the duplicate fault delivers twice
 */
public record Faults(List<String> nodes, List<String> services, Disturbances disturbances, NodeControl control,
                     double loss, double duplicate) {
    /** A summary names at most this many nodes. */
    private static final int MOST_NAMED = 5;

    /** Starts a fault with random targets. No fault of this kind may be active. */
    Damage strike(FaultKind kind, Random random) {
        return switch (kind) {
            case PARTITION -> cut(random);
            case KILL -> strikeNodes(kind, random, control::kill, control::restart);
            case PAUSE -> strikeNodes(kind, random, control::pause, control::resume);
            case LOSS -> {
                disturbances.loss(loss);
                yield new Damage(kind.toString(), Map.of("part", loss), () -> disturbances.loss(0));
            }
            case DUPLICATE -> {
                disturbances.duplication(duplicate);
                yield new Damage(kind.toString(), Map.of("part", duplicate), () -> disturbances.duplication(0));
            }
            case KV_OUTAGE -> {
                services.forEach(disturbances::disconnect);
                yield new Damage(kind.toString(), Map.of("services", services),
                        () -> services.forEach(disturbances::reconnect));
            }
        };
    }

    private Damage cut(Random random) {
        PartitionKind kind = PartitionKind.values()[random.nextInt(PartitionKind.values().length)];
        Map<String, Set<String>> drops = kind.draw(nodes, random);
        disturbances.cut(drops);
        return new Damage("partition " + kind.label(), ImmutableMap.of("kind", kind.label(), "drops", drops),
                disturbances::heal);
    }

    /** Starts a fault on a random {@link NodeSelection}. */
    private Damage strikeNodes(FaultKind kind, Random random, IntConsumer strike, IntConsumer mend) {
        NodeSelection share = NodeSelection.draw(random);
        List<Integer> shuffled = new ArrayList<>(IntStream.range(0, nodes.size()).boxed().toList());
        Collections.shuffle(shuffled, random);
        List<Integer> struck = shuffled.subList(0, share.of(nodes.size())).stream().sorted().toList();
        struck.forEach(strike::accept);
        List<String> names = struck.stream().map(nodes::get).toList();
        String whom = names.size() <= MOST_NAMED ? String.join(" ", names) : names.size() + " nodes";
        return new Damage(kind + " " + whom, ImmutableMap.of("kind", share.label(), "nodes", names),
                () -> struck.forEach(mend::accept));
    }

    /**
     * A fault that has started.
     *
     * @param summary a few words for the progress bar
     * @param details its pattern and the affected nodes, as stored in the results
     */
    record Damage(String summary, Map<String, Object> details, Runnable mend) {
    }
}
