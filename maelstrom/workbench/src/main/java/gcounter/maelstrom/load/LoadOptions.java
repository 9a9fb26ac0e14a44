package gcounter.maelstrom.load;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.remote.Credentials;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of a load. Immutable and checked.
 *
 * @param nodes         the nodes with their addresses, in order
 * @param tls           the clients' credentials; null for no TLS
 * @param connections   to each node
 * @param rate          operations per second over all nodes
 * @param clients       how many clients
 * @param timeLimit     seconds of operations
 * @param recoveryTime  seconds from the last operation to the final reads
 * @param retry         whether an add that is in doubt is repeated with its key
 * @param seed          decides the operations and their times
 */
public record LoadOptions(Map<String, HostAndPort> nodes, Credentials tls, int connections, double rate, int clients,
                          double timeLimit, double recoveryTime, boolean retry, long seed) {
    List<String> names() {
        return List.copyOf(nodes.keySet());
    }

    /** The options, by the names of their flags. The addresses take the place of a node's arguments. */
    public Map<String, Object> results() {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("workload", "load");
        details.put("bin", "counterd");
        details.put("arguments", nodes.entrySet().stream().map(Object::toString).toList());
        details.put("nodes", names());
        details.put("tls", tls != null);
        details.put("connections", connections);
        details.put("rate", rate);
        details.put("concurrency", clients);
        details.put("time-limit", timeLimit);
        details.put("recovery-time", recoveryTime);
        details.put("retry", retry);
        details.put("seed", seed);
        return details;
    }
}
