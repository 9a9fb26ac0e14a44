package gcounter.maelstrom.load;

import com.google.common.net.HostAndPort;
import gcounter.maelstrom.results.LoadResults;
import gcounter.services.tls.Credentials;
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
 * @param initialValue  the value that the counter must have before the load
 * @param seed          decides the operations and their times
 */
public record LoadOptions(Map<String, HostAndPort> nodes, Credentials tls, int connections, double rate, int clients,
                          double timeLimit, double recoveryTime, boolean retry, long initialValue, long seed) {
    List<String> names() {
        return List.copyOf(nodes.keySet());
    }

    /** The options, by the names of their flags. The addresses take the place of a node's arguments. */
    public LoadResults.Settings results() {
        List<String> addresses = nodes.entrySet().stream().map(Object::toString).toList();
        return new LoadResults.Settings("load", "counterd", addresses, names(), tls != null, connections, rate, clients,
                timeLimit, recoveryTime, retry, seed);
    }
}
