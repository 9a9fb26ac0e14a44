package gcounter.maelstrom.cluster.process;

import gcounter.lab.program.CpuQuota;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures how much of a CPU quota is taken, from the meter's creation on. Immutable. */
final class QuotaMeter {
    private static final double TICKS_PER_SECOND = 100;
    private static final int IDLE_COLUMN = 4;
    private static final int IO_WAIT_COLUMN = 5;

    private final CpuQuota quota;
    private final Path machineStatistics;
    private final double usedBefore;
    private final double idleBefore;

    /** @param machineStatistics a file in the format of {@code /proc/stat} */
    QuotaMeter(CpuQuota quota, Path machineStatistics) {
        this.quota = quota;
        this.machineStatistics = machineStatistics;
        this.usedBefore = quota.usedSeconds();
        this.idleBefore = idleSeconds();
    }

    /**
     * Returns how many of the quota's cores were busy. Programs outside the cgroup count only as far as they left the
     * machine too few idle cores for the rest of the quota.
     *
     * @param seconds the time since the meter's creation
     */
    double busyCores(double seconds) {
        double used = (quota.usedSeconds() - usedBefore) / seconds;
        double idle = (idleSeconds() - idleBefore) / seconds;
        return Double.isNaN(idle) ? used : Math.max(used, quota.processors() - idle);
    }

    private double idleSeconds() {
        try {
            String[] ticks = Files.readAllLines(machineStatistics).getFirst().split(" +");
            return (Long.parseLong(ticks[IDLE_COLUMN]) + Long.parseLong(ticks[IO_WAIT_COLUMN])) / TICKS_PER_SECOND;
        } catch (IOException _) {
            return Double.NaN;
        }
    }
}
