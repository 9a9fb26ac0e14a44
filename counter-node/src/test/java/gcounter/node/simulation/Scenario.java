package gcounter.node.simulation;

import gcounter.node.NodeRig;
import gcounter.node.flusher.FlusherSettings;
import java.util.Random;

/** A family of random schedules: the nodes' settings, and what the clients and the network concentrate on. */
@SuppressWarnings("ImmutableEnumChecker") // the settings are a record of primitives
public enum Scenario {
    VIEW(NodeRig.DURABLE, 1),
    FRESH(NodeRig.FRESH, 1),
    /** The store lists its keys, and nodes are renamed or have departed. */
    LISTING(NodeRig.LISTING, 1),
    HASTY(NodeRig.HASTY, 20),
    HASTY_LISTING(NodeRig.HASTY.listingSlots(), 20),
    /** Only adds with keys. Most messages are duplicated and keys expire within milliseconds, so fences matter. */
    EXPIRING_KEYS(NodeRig.DURABLE, 2),
    /**
     * Each node has eight slots and three to eight clients, and a round trip takes more than 5 ms. Once a node has
     * used an extra slot, it is killed, and further faults follow.
     */
    FEW_CLIENTS(NodeRig.DURABLE, 1),
    /** The same, but in the end that node dies for good, at a moment when an extra slot is ahead of its main slot. */
    DEAD_NODE(NodeRig.DURABLE, 1),
    /** Like {@link #FEW_CLIENTS}, with two clients for each node that hardly pause between their requests. */
    TWO_CLIENTS(NodeRig.DURABLE, 1);

    final FlusherSettings settings;
    /** A build runs so many times fewer schedules of this scenario. */
    final int rarity;

    Scenario(FlusherSettings settings, int rarity) {
        this.settings = settings;
        this.rarity = rarity;
    }

    /** Whether the nodes have all their slots, a slow store and no commit interval, so that they use extra slots. */
    boolean pipelines() {
        return this == FEW_CLIENTS || this == DEAD_NODE || this == TWO_CLIENTS;
    }

    /** Draws the number of nodes. A node that stays dead needs a survivor. */
    int nodes(Random random) {
        return this == DEAD_NODE ? random.nextInt(2, 6) : 1 + random.nextInt(5);
    }

    /** Draws the number of a node's plain clients. */
    int clients(Random random) {
        return switch (this) {
            case TWO_CLIENTS -> 2;
            case FEW_CLIENTS, DEAD_NODE -> random.nextInt(3, 9);
            default -> 1 + random.nextInt(random.nextBoolean() ? 3 : 8);
        };
    }

    /** Draws the milliseconds between a plain client's reply and its next request. */
    int pauseMillis(Random random) {
        return random.nextInt(this == TWO_CLIENTS ? 3 : 60);
    }

    /** Draws a commit interval. Half are 0, and the others reach from 0.1 ms to the longest that a node accepts. */
    static long commitNanos(Random random) {
        if (random.nextBoolean()) {
            return 0;
        }
        double millis = Math.pow(10, random.nextDouble(-1, 3.5));
        return Math.min(Agenda.SECOND, (long) (millis * Agenda.MILLI));
    }
}
