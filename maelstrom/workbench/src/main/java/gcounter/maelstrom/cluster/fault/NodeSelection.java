package gcounter.maelstrom.cluster.fault;

import java.util.Locale;
import java.util.Random;

/** The share of the nodes that a fault affects. Most draws are minorities, which a cluster should tolerate. */
enum NodeSelection {
    ONE,
    /** The largest minority, but at least one node. */
    MINORITY,
    /** The smallest majority. */
    MAJORITY,
    ALL;

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The number of affected nodes in a cluster of this size. */
    int of(int nodes) {
        return switch (this) {
            case ONE -> 1;
            case MINORITY -> Math.max(1, (nodes - 1) / 2);
            case MAJORITY -> nodes / 2 + 1;
            case ALL -> nodes;
        };
    }

    static NodeSelection draw(Random random) {
        int draw = random.nextInt(20);
        if (draw < 15) {
            return draw < 8 ? ONE : MINORITY;
        }
        return draw < 18 ? MAJORITY : ALL;
    }
}
