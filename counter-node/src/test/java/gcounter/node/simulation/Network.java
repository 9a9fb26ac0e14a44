package gcounter.node.simulation;

import java.util.List;
import java.util.Random;

/**
 * The network between nodes, and to seq-kv. Messages overtake each other, and some take long. Some are lost or
 * duplicated. At times, nodes are partitioned or seq-kv is unavailable.
 */
final class Network {
    private final Agenda agenda;
    private final Random random;
    private final Faults faults;
    private final List<String> nodeIds;
    private boolean calm;
    private boolean storeAway;
    /** The nodes on one side of the partition, one bit each. */
    private int apart;
    private int leastMillis;

    Network(Agenda agenda, Random random, Faults faults, List<String> nodeIds) {
        this.agenda = agenda;
        this.random = random;
        this.faults = faults;
        this.nodeIds = nodeIds;
    }

    /** Adds so many milliseconds to the latency of every message. */
    void delay(int millis) {
        leastMillis = millis;
    }

    /** Ends all faults. */
    void heal() {
        calm = true;
        storeAway = false;
        apart = 0;
    }

    void part(int nodes) {
        apart = nodes;
    }

    List<String> apart() {
        return nodeIds.stream().filter(this::isApart).toList();
    }

    void toggleStore() {
        storeAway = faults.outages() && !storeAway;
    }

    boolean isStoreAway() {
        return storeAway;
    }

    void send(String from, String to, Runnable delivery) {
        send(() -> {
            if (isApart(from) == isApart(to)) {
                delivery.run();
            }
        });
    }

    void sendToStore(Runnable delivery) {
        send(() -> {
            if (!storeAway) {
                delivery.run();
            }
        });
    }

    void send(Runnable delivery) {
        if (calm) {
            agenda.in(latency(), delivery);
        } else if (random.nextDouble() >= faults.loss()) {
            agenda.in(latency(), delivery);
            if (random.nextDouble() < faults.duplication()) {
                agenda.in(latency(), delivery);
            }
        }
    }

    private double latency() {
        double millis = -Math.log(1 - random.nextDouble()) * 3;
        int stretch = calm || random.nextInt(20) > 0 ? 1 : random.nextInt(200);
        return leastMillis + millis * stretch;
    }

    private boolean isApart(String node) {
        return (apart >> nodeIds.indexOf(node) & 1) != 0;
    }
}
