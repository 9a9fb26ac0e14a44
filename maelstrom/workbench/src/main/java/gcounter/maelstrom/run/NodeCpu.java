package gcounter.maelstrom.run;

import gcounter.maelstrom.results.CpuResult;
import gcounter.maelstrom.workload.History;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the nodes' CPU time per operation. It counts from the start of their processes to just after the final
 * reads. Stateless.
 */
final class NodeCpu {
    private static final double MICROS = 1e6;

    private NodeCpu() {
    }

    /**
     * The figures for the whole cluster and for each node.
     *
     * @param seconds      each node's CPU time, or NaN if it is unknown
     * @param coresPerNode after the warm-up; may be null
     * @return null if any node's time is unknown
     */
    static CpuResult results(List<String> nodes, List<Double> seconds, CpuPhases phases, Double coresPerNode,
                             History history) {
        double all = seconds.stream().mapToDouble(Double::doubleValue).sum();
        if (Double.isNaN(all)) {
            return null;
        }
        long[] operations = new long[nodes.size()];
        for (int row = 0; row < history.size(); row++) {
            operations[history.node(row)]++;
        }
        Map<String, CpuResult.Node> each = new LinkedHashMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            each.put(nodes.get(node), figures(seconds.get(node), operations[node]));
        }
        CpuResult.Node total = figures(all, history.size());
        return new CpuResult(total.seconds(), total.usPerOp(), each, phases.coldMicros(), phases.warmMicros(),
                coresPerNode);
    }

    private static CpuResult.Node figures(double seconds, long operations) {
        Double micros = operations == 0 ? null : rounded(seconds * MICROS / operations);
        return new CpuResult.Node(rounded(seconds), micros);
    }

    private static double rounded(double value) {
        return Math.round(value * 1000) / 1000.0;
    }
}
