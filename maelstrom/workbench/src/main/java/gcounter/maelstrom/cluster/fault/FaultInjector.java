package gcounter.maelstrom.cluster.fault;

import gcounter.maelstrom.cluster.net.NetworkFaults;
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
public record FaultInjector(List<String> nodes, List<String> services, NetworkFaults networkFaults,
                            NodeControl control, double loss, double duplicate) {
    /** A summary names at most this many nodes. */
    private static final int MOST_NAMED = 5;

    /** Starts a fault with random targets. No fault of this kind may be active. */
    Active start(FaultKind kind, Random random) {
        return switch (kind) {
            case PARTITION -> partition(random);
            case KILL -> startOnNodes(kind, random, control::kill, control::restart);
            case PAUSE -> startOnNodes(kind, random, control::pause, control::resume);
            case LOSS -> {
                networkFaults.loss(loss);
                yield new Active(kind.toString(), Fault.Target.ofMessages(loss), () -> networkFaults.loss(0));
            }
            case DUPLICATE -> {
                networkFaults.duplication(duplicate);
                yield new Active(kind.toString(), Fault.Target.ofMessages(duplicate),
                        () -> networkFaults.duplication(0));
            }
            case KV_OUTAGE -> {
                services.forEach(networkFaults::disconnect);
                yield new Active(kind.toString(), Fault.Target.ofServices(services),
                        () -> services.forEach(networkFaults::reconnect));
            }
        };
    }

    /** Unlike Maelstrom, it draws again if a pattern cuts no link. A single node has none to cut. */
    private Active partition(Random random) {
        PartitionKind kind;
        Map<String, Set<String>> drops;
        do {
            kind = PartitionKind.values()[random.nextInt(PartitionKind.values().length)];
            drops = kind.draw(nodes, random);
        } while (drops.isEmpty() && nodes.size() > 1);
        networkFaults.partition(drops);
        return new Active("partition " + kind.label(), Fault.Target.ofPartition(kind.label(), drops),
                networkFaults::heal);
    }

    /** Starts a fault on a random {@link NodeSelection}. */
    private Active startOnNodes(FaultKind kind, Random random, IntConsumer start, IntConsumer heal) {
        NodeSelection share = NodeSelection.draw(random);
        List<Integer> shuffled = new ArrayList<>(IntStream.range(0, nodes.size()).boxed().toList());
        Collections.shuffle(shuffled, random);
        List<Integer> targets = shuffled.subList(0, share.of(nodes.size())).stream().sorted().toList();
        targets.forEach(start::accept);
        List<String> names = targets.stream().map(nodes::get).toList();
        String whom = names.size() <= MOST_NAMED ? String.join(" ", names) : names.size() + " nodes";
        return new Active(kind + " " + whom, Fault.Target.ofNodes(share.label(), names),
                () -> targets.forEach(heal::accept));
    }

    /**
     * A fault that has started.
     *
     * @param summary a few words for the progress bar
     */
    record Active(String summary, Fault.Target target, Runnable heal) {
    }
}
