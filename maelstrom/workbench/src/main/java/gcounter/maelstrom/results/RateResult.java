package gcounter.maelstrom.results;

import com.fasterxml.jackson.annotation.JsonValue;
import gcounter.maelstrom.cluster.process.CpuUse;
import java.util.List;
import java.util.Locale;

/**
 * The achieved rate, and what limited it. After a crash, all but {@code asked} are null. A load has only the two rates.
 *
 * @param asked             operations per second
 * @param achieved          operations that began per second
 * @param afterWarmUp       the same without the warm-up, and at most {@code asked}, because more is the backlog of the
 *                          warm-up. Null if that leaves no time, and up to 2.0.0
 * @param missing           the fraction of the scheduled operations that never began. Jepsen's Maelstrom has no
 *                          schedule, so there it is the shortfall of the rate, or 0 if the test kept up
 * @param limit             the {@code Bottleneck}: {@code node}, {@code workbench},
 *                          {@code machine} or {@code concurrency}. Null unless {@code missing} is above 0.01
 * @param clientsAllWaiting the fraction of the time in which an operation was due and no client was free
 * @param unread            for each node, the fraction of the time in which it left messages unread
 * @param cores             who used the processors
 */
public record RateResult(double asked, Double achieved, Double afterWarmUp, Double missing, Limit limit,
                         Double clientsAllWaiting, List<Double> unread, Cores cores) {

    public RateResult {
        if (limit == null && missing != null) {
            limit = Limit.NONE; // which the file has as null
        }
    }

    /** @param achieved null if it was not measured */
    public static RateResult of(double asked, Double achieved) {
        return new RateResult(asked, achieved, null, null, null, null, null, null);
    }

    /** Returns {@code afterWarmUp}, given the operations that began in the seconds that are left. */
    public static Double afterWarmUp(double asked, long began, double seconds) {
        return seconds > 0 ? Math.min(asked, began / seconds) : null;
    }

    /** The bottleneck of a test that fell more than 1 % short of its rate. */
    public enum Limit {
        /** The test kept up with its rate. */
        NONE,
        /** A thread of the workbench kept a core busy, or the workbench stalled. */
        WORKBENCH,
        /** A node was busy, slow or down, or did not answer. */
        NODE,
        /** No core was free, or the CPU quota was used up. */
        MACHINE,
        /** All clients were waiting for replies. */
        CONCURRENCY;

        /** The name in the results; null for {@link #NONE}. */
        @JsonValue
        public String label() {
            return this == NONE ? null : name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The cores that were available, and those that were busy on average while clients sent operations.
     *
     * @param machine         the available cores; under a quota, the quota rounded up
     * @param quota           the CPU quota in cores, or null
     * @param workbench       all threads of the workbench
     * @param workbenchThread the workbench's busiest thread
     * @param nodes           each node with its child processes; empty if the system does not report their CPU time
     * @param others          other programs, and the nodes if {@code nodes} is empty
     */
    public record Cores(int machine, Double quota, double workbench, double workbenchThread, List<Double> nodes,
                        double others) {
        private static final double NEARLY_ALL = 0.95;

        public static Cores of(CpuUse use, int processors) {
            Double quota = use.quota() == null ? null : use.quota().processors();
            int machine = quota == null ? processors : (int) Math.ceil(quota);
            return new Cores(machine, quota, use.workbench(), use.thread(), use.nodes(), use.others());
        }

        public boolean areNodesMeasured() {
            return nodes != null && !nodes.isEmpty();
        }

        /** Returns NaN if the node was not measured. */
        public double ofNode(int node) {
            return node < nodes.size() ? nodes.get(node) : Double.NaN;
        }

        public double ofNodes() {
            return nodes.stream().mapToDouble(Double::doubleValue).sum();
        }

        /** If the nodes were not measured, they may have used all that the workbench did not. */
        public double ofNodesAtMost() {
            return areNodesMeasured() ? ofNodes() : others;
        }

        /** The share of the available cores that other programs used; NaN if it may include the nodes. */
        public double shareOfOthers() {
            return areNodesMeasured() ? others / available() : Double.NaN;
        }

        public double busy() {
            return workbench + ofNodes() + others;
        }

        public boolean areAllBusy() {
            return busy() >= NEARLY_ALL * available();
        }

        /** The cores that the test was allowed to use. */
        public double available() {
            return quota == null ? machine : quota;
        }
    }
}
