package gcounter.maelstrom.run;

import gcounter.maelstrom.cluster.process.Cluster;
import gcounter.maelstrom.workload.StallMeter;
import java.util.concurrent.TimeUnit;

/**
 * Cuts the measurement of CPU time into windows, to find out who had the processors while the conductor waited for
 * one: the workbench, the nodes or other programs. Times are nanoseconds. Conductor's thread only.
 *
 * <p>{@code CpuMeter} multiplies the cores that each party used in a window by the window's <em>weight</em>, and blames
 * the party with the largest sum. Each stall adds its length times its wait for a processor to the weight, in ns².
 *
 * <p>For example, the nodes use one core throughout a test. A backup takes three cores in one window, and the conductor
 * stalls only there. All other windows then weigh 0, so the backup is blamed, although the nodes used more in all.
 */
final class CpuWindows {
    /** Windows are long enough that reading each node's CPU time costs little. */
    private static final long SHORTEST = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PER_NODE = TimeUnit.MILLISECONDS.toNanos(25);

    private final Cluster cluster;
    private final StallMeter stalls;
    private final long length;
    private final long warmUpEnd;
    private long end;

    /** @param warmUpEnd windows that end before this time have no weight */
    CpuWindows(Cluster cluster, StallMeter stalls, int nodes, long warmUpEnd) {
        this.cluster = cluster;
        this.stalls = stalls;
        this.length = Math.max(SHORTEST, nodes * PER_NODE);
        this.warmUpEnd = warmUpEnd;
    }

    void start(long now) {
        stalls.takeWeight(); // discards the stalls during the nodes' start
        cluster.startCpuMeter();
        end = now + length;
    }

    void update(long now) {
        if (now >= end) {
            cluster.endCpuWindow(weight(now));
            end = now + length;
        }
    }

    void stop(long now) {
        cluster.stopCpuMeter(weight(now));
    }

    private double weight(long now) {
        double weight = stalls.takeWeight();
        return now < warmUpEnd ? 0 : weight;
    }
}
