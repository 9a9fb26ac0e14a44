package gcounter.maelstrom.workload;

import java.util.BitSet;
import java.util.random.RandomGenerator;

/**
 * The pool of free workers whose nodes are up. Worker {@code w} talks to node {@code w mod n}. Conductor's thread only.
 */
final class WorkerPool {
    /** No node. */
    static final int NONE = -1;

    private final int nodes;
    private final RandomGenerator random;
    private final BitSet down = new BitSet();
    private final int[] free;
    private int size;

    /** @param random picks the workers */
    WorkerPool(int workers, int nodes, RandomGenerator random) {
        this.nodes = nodes;
        this.random = random;
        free = new int[workers];
        for (int worker = 0; worker < workers; worker++) {
            free[size++] = worker;
        }
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Removes a random worker, avoiding those of the given node if possible. The pool must not be empty. */
    int take(int node) {
        int first = random.nextInt(size);
        int place = first;
        while (free[place] % nodes == node && (place + 1) % size != first) {
            place = (place + 1) % size;
        }
        int worker = free[place];
        free[place] = free[--size];
        return worker;
    }

    /** Returns a worker to the pool, unless its node is down. */
    void release(int worker) {
        if (!down.get(worker % nodes)) {
            free[size++] = worker;
        }
    }

    void clear() {
        size = 0;
    }

    /** Removes the workers of a node that is down. */
    void suspend(int node) {
        down.set(node);
        int kept = 0;
        for (int i = 0; i < size; i++) {
            free[kept] = free[i];
            kept += free[i] % nodes == node ? 0 : 1;
        }
        size = kept;
    }

    /** Adds all workers of a node that is up again. */
    void admit(int node) {
        if (down.get(node)) {
            down.clear(node);
            for (int worker = node; worker < free.length; worker += nodes) {
                free[size++] = worker;
            }
        }
    }
}
