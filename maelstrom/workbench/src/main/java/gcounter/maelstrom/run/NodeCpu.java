package gcounter.maelstrom.run;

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
     * @param seconds each node's CPU time, or NaN if it is unknown
     * @return null if any node's time is unknown
     */
    static Map<String, Object> results(List<String> nodes, List<Double> seconds, History history) {
        double all = seconds.stream().mapToDouble(Double::doubleValue).sum();
        if (Double.isNaN(all)) {
            return null;
        }
        long[] operations = new long[nodes.size()];
        for (int row = 0; row < history.size(); row++) {
            operations[history.node(row)]++;
        }
        Map<String, Object> each = new LinkedHashMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            each.put(nodes.get(node), figures(seconds.get(node), operations[node]));
        }
        Map<String, Object> results = figures(all, history.size());
        results.put("nodes", each);
        return results;
    }

    private static Map<String, Object> figures(double seconds, long operations) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("seconds", Math.round(seconds * 1000) / 1000.0);
        figures.put("us-per-op", operations == 0 ? null : Math.round(seconds * MICROS / operations * 1000) / 1000.0);
        return figures;
    }
}
