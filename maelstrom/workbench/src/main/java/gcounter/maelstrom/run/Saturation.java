package gcounter.maelstrom.run;

import java.util.function.IntPredicate;

/**
 * Measures two signs of overload: how long operations were due while no client was free, and how long each node left
 * messages unread. The conductor's thread writes it, and any one thread reads it afterwards.
 */
final class Saturation {
    private final long[] backlogged;
    private final IntPredicate hasBacklog;
    private long total;
    private long starved;
    private long down;

    /** @param hasBacklog whether a node has unread messages now; this counts for the whole last duty cycle */
    Saturation(int nodes, IntPredicate hasBacklog) {
        backlogged = new long[nodes];
        this.hasBacklog = hasBacklog;
    }

    /**
     * Accounts for the time from one duty cycle to the next.
     *
     * @param starving   whether the earlier cycle found no free client for an operation that was due
     * @param areAllDown whether all nodes with clients were down
     */
    void passed(long time, boolean starving, boolean areAllDown) {
        total += time;
        starved += starving ? time : 0;
        down += areAllDown ? time : 0;
        for (int node = 0; node < backlogged.length; node++) {
            backlogged[node] += hasBacklog.test(node) ? time : 0;
        }
    }

    /** The fraction of the time in which all nodes with clients were down. */
    double down() {
        return fraction(down);
    }

    /** The fraction of the time in which every client was waiting and an operation was due. */
    double starved() {
        return fraction(starved);
    }

    /** The fraction of the time in which the node left messages unread. */
    double backlogged(int node) {
        return fraction(backlogged[node]);
    }

    private double fraction(long time) {
        return total == 0 ? 0 : (double) time / total;
    }
}
