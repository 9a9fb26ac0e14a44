package gcounter.maelstrom.cluster.process;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import gcounter.lab.program.CpuQuota;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Measures the CPU time of the workbench, the nodes and all other programs. It measures in short windows, because
 * whoever has the processors during a stall may use few of them in the rest of the test. One thread at a time.
 */
final class CpuMeter {
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<NodeProcess> nodes;
    private final OperatingSystemMXBean system =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private final CpuQuota quota = CpuQuota.current()
            .filter(limit -> limit.processors() <= system.getAvailableProcessors()).orElse(null);
    /** The cores that each party used, summed over the windows with their weights. */
    private final Map<ProcessorUser, Double> duringStalls = new EnumMap<>(ProcessorUser.class);
    private QuotaMeter quotaMeter;
    private long[] threadIds = {};
    private long[] threadsBefore = {};
    private Reading first;
    private Reading latest;
    /** The CPU time of all programs in the windows so far. */
    private double busySeconds;
    private volatile CpuUse use = CpuUse.UNKNOWN;

    /** The CPU seconds of the workbench and of each node at one moment; NaN for a node that has exited. */
    private record Reading(long time, double workbench, List<Double> nodes) {
        double secondsSince(Reading earlier) {
            return (time - earlier.time) / NANOS;
        }

        /** How much each total has grown in a second. */
        Rates since(Reading earlier) {
            double seconds = secondsSince(earlier);
            List<Double> ofNodes = IntStream.range(0, earlier.nodes.size())
                    .mapToObj(node -> nodes.get(node) - earlier.nodes.get(node))
                    .map(used -> used > 0 ? used / seconds : 0).toList();
            return new Rates(Math.max(0, workbench - earlier.workbench) / seconds, ofNodes);
        }
    }

    private record Rates(double workbench, List<Double> nodes) {
        double ofNodes() {
            return nodes.stream().mapToDouble(Double::doubleValue).sum();
        }

        double others(double busyCores) {
            return Math.max(0, busyCores - workbench - ofNodes());
        }
    }

    /** @param nodes a live list, in which a restarted node replaces its old process */
    CpuMeter(List<NodeProcess> nodes) {
        this.nodes = nodes;
    }

    void start() {
        threadIds = threads.getAllThreadIds();
        threadsBefore = threads.getThreadCpuTime(threadIds);
        system.getCpuLoad(); // the next call returns the load since this one
        quotaMeter = newQuotaMeter();
        first = readCpu();
        latest = first;
    }

    /**
     * Ends a window, and begins the next.
     *
     * @param weight how much the conductor's waits for a processor in this window matter; 0 if it had none
     */
    void endWindow(double weight) {
        Reading now = readCpu();
        double seconds = now.secondsSince(latest);
        double busyCores = quotaMeter == null ? system.getCpuLoad() * system.getAvailableProcessors()
                : quotaMeter.busyCores(seconds);
        busySeconds += busyCores * seconds;
        if (weight > 0) {
            Rates cores = now.since(latest);
            duringStalls.merge(ProcessorUser.WORKBENCH, weight * cores.workbench(), Double::sum);
            duringStalls.merge(ProcessorUser.NODES, weight * cores.ofNodes(), Double::sum);
            duringStalls.merge(ProcessorUser.OTHERS, weight * cores.others(busyCores), Double::sum);
        }
        quotaMeter = newQuotaMeter();
        latest = now;
    }

    /** Ends the last window, and with it the measurement. */
    void stop(double weight) {
        endWindow(weight);
        double seconds = latest.secondsSince(first);
        double busiestThread = busiestThread() / NANOS / seconds;
        Rates cores = latest.since(first);
        ProcessorUser takenBy = duringStalls.entrySet().stream().max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey).orElse(null);
        boolean areNodesUnknown = first.nodes().stream().allMatch(cpu -> cpu.isNaN());
        List<Double> ofNodes = areNodesUnknown ? List.of() : cores.nodes();
        use = new CpuUse(cores.workbench(), busiestThread, ofNodes, cores.others(busySeconds / seconds), quota,
                takenBy);
    }

    private QuotaMeter newQuotaMeter() {
        return quota == null ? null : new QuotaMeter(quota, Path.of("/proc/stat"));
    }

    private Reading readCpu() {
        return new Reading(System.nanoTime(), system.getProcessCpuTime() / NANOS,
                nodes.stream().map(NodeProcess::cpuNow).toList());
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
