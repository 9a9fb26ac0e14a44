package gcounter.node.exploration;

import java.util.Arrays;
import tools.jackson.databind.JsonNode;

/**
 * What must hold of the slots at all times. The first two keys are the nodes' main slots, and their extra ones follow
 * in turn. Sets of adds are masks; each add has a decimal digit of its own.
 */
final class SlotInvariants {
    static final int SLOTS = 6;
    private static final int NODES = 2;

    private final Vocabulary vocabulary;
    private long[] totals = new long[0];
    private int[] masks = new int[0];
    /** Which values say that the node has no other slot that counts. */
    private boolean[] alone = new boolean[0];

    SlotInvariants(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    /** The total in a slot's value, whichever form that has. */
    static long totalOf(JsonNode value) {
        return value.path("total").asLong(value.path("atLeast").asLong());
    }

    /** The adds that make up a total. */
    int members(long total) {
        int mask = 0;
        long rest = total;
        for (int i = 0; rest > 0; i++, rest /= 10) {
            if (rest % 10 > 1) {
                throw new Violation("doubled", total + " is not a sum of adds, each of them once");
            }
            mask |= rest % 10 == 1 ? 1 << i : 0;
        }
        return mask;
    }

    /** The total of a set of adds. */
    long total(int members) {
        long total = 0;
        for (int i = 0; i < Integer.SIZE; i++) {
            total += (members >> i & 1) * Input.delta(i);
        }
        return total;
    }

    /** The adds in the largest total of a node's slots. */
    int held(World world, int node) {
        int largest = world.newest(node);
        remember(largest);
        for (int slot = node + NODES; slot < SLOTS; slot += NODES) {
            int value = world.newest(slot);
            remember(value);
            largest = totals[value] > totals[largest] ? value : largest;
        }
        return masks[largest];
    }

    /** The sum of the totals of both nodes. */
    long sum(World world) {
        return total(held(world, 0)) + total(held(world, 1));
    }

    /** Whether each main slot has the form that says that no other counts. */
    boolean areSettled(World world) {
        return isAlone(world, 0) && isAlone(world, 1);
    }

    private boolean isAlone(World world, int node) {
        remember(world.newest(node));
        return alone[world.newest(node)];
    }

    /** A call is about to change the store. */
    void checkWrite(World world, SentCall call) {
        int slot = call.key();
        if (slot >= SLOTS) {
            return;
        }
        int node = slot % NODES;
        int old = world.newest(slot);
        remember(Math.max(old, call.to()));
        boolean sameOwner = owner(old).equals(owner(call.to()));
        if (totals[call.to()] < totals[old]) {
            throw new Violation("falls", "a slot of n" + node + " falls from " + totals[old] + " to "
                    + totals[call.to()]);
        }
        if (sameOwner && call.process() != world.owner[slot]) {
            throw new Violation("two owners", "a process commits to a slot that another has claimed");
        }
        if (!sameOwner) {
            if (totals[call.to()] != totals[old]) {
                throw new Violation("claim", "a claim changes the total");
            }
            if (world.owner[slot] >= 0) {
                world.replaced |= 1 << world.owner[slot];
            }
            world.owner[slot] = call.process();
            world.floors[call.process()] |= world.acknowledged & world.invoked[node];
        }
    }

    /** What must hold of every state. */
    void check(World world) {
        for (int node = 0; node < NODES; node++) {
            int held = held(world, node);
            int invoked = world.invoked[node];
            int acknowledged = world.acknowledged & invoked;
            if ((held & ~invoked) != 0) {
                throw new Violation("above", "n" + node + " holds " + total(held) + ", asked for was "
                        + total(invoked));
            }
            if ((acknowledged & ~held) != 0) {
                throw new Violation("lost", "n" + node + " has acknowledged " + total(acknowledged)
                        + ", its slots hold " + total(held));
            }
            if ((held & world.refused) != 0) {
                throw new Violation("refused", "n" + node + " holds " + total(held) + ", refused was "
                        + total(world.refused));
            }
            if (isAlone(world, node) && (acknowledged & ~masks[world.newest(node)]) != 0) {
                throw new Violation("unannounced", "n" + node + " has acknowledged " + total(acknowledged)
                        + ", but its main slot holds " + totals[world.newest(node)]);
            }
        }
    }

    /** A process has ended because it was replaced: so it must have been. */
    void checkReplaced(World world, int process) {
        if ((world.replaced >> process & 1) == 0) {
            throw new Violation("fenced", "a process ends whose slots nobody has claimed");
        }
    }

    private String owner(int value) {
        return vocabulary.value(value).path("owner").asString();
    }

    private void remember(int value) {
        for (int v = totals.length; v <= value; v++) {
            totals = Arrays.copyOf(totals, v + 1);
            masks = Arrays.copyOf(masks, v + 1);
            alone = Arrays.copyOf(alone, v + 1);
            totals[v] = totalOf(vocabulary.value(v));
            masks[v] = members(totals[v]);
            alone[v] = !vocabulary.value(v).has("atLeast");
        }
    }
}
