package gcounter.node.simulation;

import java.util.Random;

/** The probabilities that a message is lost or duplicated, and the faults that happen. */
record Faults(double loss, double duplication, boolean kills, boolean pauses, boolean partitions, boolean outages) {
    static Faults random(Random random) {
        return new Faults(random.nextBoolean() ? 0 : random.nextDouble() * 0.3,
                random.nextBoolean() ? 0 : random.nextDouble() * 0.3, random.nextBoolean(), random.nextBoolean(),
                random.nextBoolean(), random.nextInt(4) == 0);
    }

    Faults withKills() {
        return new Faults(loss, duplication, true, pauses, partitions, outages);
    }
}
