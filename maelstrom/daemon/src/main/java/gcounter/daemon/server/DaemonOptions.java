package gcounter.daemon.server;

import com.google.common.net.HostAndPort;
import gcounter.services.tls.Credentials;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The options of a daemon. Immutable and checked.
 *
 * @param node         the node's name
 * @param cluster      the cluster's name
 * @param peers        the other nodes, with their addresses for lines
 * @param listen       the address for lines; null for none
 * @param http         the address for HTTP; null for none
 * @param httpRules    what it accepts there beyond the safe requests
 * @param health       the address for health and metrics by plain HTTP; null for none
 * @param tls          null for no TLS, which only addresses on loopback allow
 * @param store        the store's name
 * @param maxClients   how many connections clients may have
 * @param maxLine      the longest line, or body of a request, in bytes
 * @param idleSeconds  how long a client may take from one request to the next
 * @param drainSeconds how long the daemon keeps serving after SIGTERM
 * @param slots        how many commits to the store may be in flight at once
 */
public record DaemonOptions(String node, String cluster, Map<String, HostAndPort> peers, HostAndPort listen,
                            HostAndPort http, HttpRules httpRules, HostAndPort health, Credentials tls, String store,
                            int maxClients, int maxLine, int idleSeconds, int drainSeconds, int slots) {
    /** All nodes of the cluster, in an order that is the same at each of them. */
    public List<String> nodes() {
        Set<String> nodes = new TreeSet<>(peers.keySet());
        nodes.add(node);
        return List.copyOf(nodes);
    }
}
