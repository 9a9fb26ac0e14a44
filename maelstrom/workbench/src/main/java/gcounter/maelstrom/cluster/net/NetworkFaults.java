package gcounter.maelstrom.cluster.net;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The network's active faults: partitions, loss, duplication and disconnected receivers. They never affect messages to
 * or from clients. Conductor's thread only.
 */
public final class NetworkFaults {
    /** Receivers, each with the sources whose messages it drops. */
    private Map<String, Set<String>> partitions = Map.of();
    private final Set<String> disconnected = new HashSet<>();
    private final RandomGenerator random;
    private double loss;
    private double duplication;

    /** @param random decides which messages are lost or duplicated; used only while such a fault is active */
    public NetworkFaults(RandomGenerator random) {
        this.random = random;
    }

    /** @param drops receivers, each with the sources whose messages it drops until {@link #heal} */
    public void partition(Map<String, Set<String>> drops) {
        partitions = drops;
    }

    public void heal() {
        partitions = Map.of();
    }

    /** @param fraction the fraction of messages to lose from now on */
    public void loss(double fraction) {
        loss = fraction;
    }

    /** @param fraction the fraction of messages to deliver twice from now on */
    public void duplication(double fraction) {
        duplication = fraction;
    }

    /** Drops all messages that arrive for this name from now on. */
    public void disconnect(String name) {
        disconnected.add(name);
    }

    public void reconnect(String name) {
        disconnected.remove(name);
    }

    /** Whether a message that is being sent gets lost. */
    boolean loses() {
        return loss > 0 && random.nextDouble() < loss;
    }

    /** Whether a message that is being sent arrives twice. */
    boolean doubles() {
        return duplication > 0 && random.nextDouble() < duplication;
    }

    /** Whether a message that arrives is dropped. */
    public boolean drops(String src, String dest) {
        return disconnected.contains(dest) || partitions.getOrDefault(dest, Set.of()).contains(src);
    }
}
