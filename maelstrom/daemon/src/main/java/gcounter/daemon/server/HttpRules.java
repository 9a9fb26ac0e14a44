package gcounter.daemon.server;

import com.google.common.net.HostAndPort;
import java.util.List;

/**
 * What the daemon accepts over HTTP beyond the safe requests. Immutable.
 *
 * @param allowsAddsWithoutKeys whether it takes adds that count twice if a library or a proxy repeats them
 * @param hosts                 the names besides loopback's under which it answers without TLS
 */
public record HttpRules(boolean allowsAddsWithoutKeys, List<String> hosts) {
    /**
     * Whether a header {@code Host} names this daemon. A web page can make its own name resolve to 127.0.0.1, and the
     * browser then lets it add and read. But the header still has the page's name.
     */
    public boolean allowsHost(String header) {
        try {
            String host = HostAndPort.fromString(header).getHost();
            return Loopback.is(host) || hosts.stream().anyMatch(host::equalsIgnoreCase);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }
}
