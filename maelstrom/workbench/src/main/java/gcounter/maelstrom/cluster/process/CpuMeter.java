package gcounter.maelstrom.cluster.process;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import gcounter.lab.program.CpuQuota;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures the CPU time of the workbench, the nodes and all other programs. One thread at a time. */
final class CpuMeter {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<NodeProcess> nodes;
    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private final CpuQuota quota = CpuQuota.current()
            .filter(limit -> limit.processors() <= system.getAvailableProcessors()).orElse(null);
    private QuotaMeter quotaMeter;
    private long[] threadIds = {};
    private long[] threadsBefore = {};
    private List<Double> nodesBefore = List.of();
    private long ownBefore;
    private long since;
    private volatile CpuUse use = CpuUse.UNKNOWN;

    /** @param nodes a live list, in which a restarted node replaces its old process */
    CpuMeter(List<NodeProcess> nodes) {
        this.nodes = nodes;
    }

    void start() {
        nodesBefore = nodes.stream().map(NodeProcess::cpuNow).toList();
        ownBefore = system.getProcessCpuTime();
        threadIds = threads.getAllThreadIds();
        threadsBefore = threads.getThreadCpuTime(threadIds);
        system.getCpuLoad(); // the next call returns the load since this one
        quotaMeter = quota == null ? null : new QuotaMeter(quota, Path.of("/proc/stat"));
        since = System.nanoTime();
    }

    void stop() {
        double elapsed = System.nanoTime() - since;
        List<Double> cores = new ArrayList<>();
        for (int i = 0; i < nodesBefore.size(); i++) {
            double seconds = nodes.get(i).cpuNow() - nodesBefore.get(i);
            cores.add(seconds > 0 ? seconds * NANOS / elapsed : 0); // NaN for a node that has exited
        }
        double workbench = (system.getProcessCpuTime() - ownBefore) / elapsed;
        double busy = quotaMeter == null ? system.getCpuLoad() * system.getAvailableProcessors()
                : quotaMeter.busyCores(elapsed / NANOS);
        double others = busy - workbench - cores.stream().mapToDouble(Double::doubleValue).sum();
        use = new CpuUse(workbench, busiestThread() / elapsed, List.copyOf(cores), Math.max(0, others), quota);
    }

    private long busiestThread() {
        long[] now = threads.getThreadCpuTime(threadIds);
        long most = 0;
        for (int i = 0; i < now.length; i++) {
            most = Math.max(most, now[i] - threadsBefore[i]); // -1 for a thread that has ended
        }
        return most;
    }

    /** Returns the use between {@link #start} and {@link #stop}. Any thread. */
    CpuUse use() {
        return use;
    }
}
