package gcounter.maelstrom.web;

import com.sun.net.httpserver.HttpExchange;
import java.net.InetSocketAddress;
import java.util.Set;

/**
 * Rejects requests that other sites cause. It checks the Host header against DNS rebinding, and the Origin header
 * against forged forms. Immutable.
 */
final class HostCheck {
    private final String host;
    private final int port;
    private final boolean loopback;

    /** @param host the host as configured; on loopback, the other names of loopback are accepted too */
    HostCheck(String host, InetSocketAddress address) {
        this.host = host.contains(":") ? "[" + host + "]" : host;
        this.port = address.getPort();
        this.loopback = address.getAddress().isLoopbackAddress();
    }

    String url() {
        return "http://" + host + ":" + port + "/";
    }

    /** Why a request is rejected, or an empty string if it is allowed. */
    String refusal(HttpExchange exchange) {
        String asked = exchange.getRequestHeaders().getFirst("Host");
        Set<String> names = Set.of("localhost:" + port, "127.0.0.1:" + port, "[::1]:" + port);
        boolean ours = asked != null && (!loopback || names.contains(asked) || asked.equals(host + ":" + port));
        if (!ours) {
            return "This server does not accept that host name: use " + url();
        }
        String origin = exchange.getRequestHeaders().getFirst("Origin");
        boolean changes = !Set.of("GET", "HEAD").contains(exchange.getRequestMethod());
        return changes && !("http://" + asked).equals(origin) ? "Forms are accepted from this server's own pages only."
                : "";
    }
}
