package gcounter.daemon.http;

import gcounter.daemon.server.Figures;
import gcounter.node.ProgramVersion;
import gcounter.node.reply.Replies;
import gcounter.services.json.Json;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders the pages that describe the daemon: health, readiness, metrics, the cluster and the API. Any thread.
 *
 * @param snapshot  only the flusher may call it
 * @param isStalled whether the flusher or an event loop has stopped taking turns
 */
record Pages(Supplier<Figures> snapshot, BooleanSupplier isStalled, Metrics metrics) {
    static final Response ALIVE = Response.json("{\"alive\":true}");

    private static final String OPEN_API = openApi();

    Response render(Route route, Figures figures) {
        return switch (route) {
            case READINESS -> readiness(figures);
            case METRICS -> new Response(HttpResponseStatus.OK, Metrics.TYPE, metrics.text(figures));
            case OPENAPI -> Response.json(OPEN_API);
            default -> cluster(figures);
        };
    }

    private static Response readiness(Figures figures) {
        String reason = notReady(figures);
        return reason == null ? Response.json("{\"ready\":true}")
                : new Problem(HttpResponseStatus.SERVICE_UNAVAILABLE, reason).response();
    }

    /** Why the node is not ready; null when it is. */
    static String notReady(Figures figures) {
        if (figures.draining()) {
            return "the node is about to end";
        }
        if (!figures.open()) {
            String cause = figures.storeProblem() == null ? "" : "; " + figures.storeProblem();
            return "the node has not claimed its slot in the store, or has lost it" + cause;
        }
        return figures.storeProblem();
    }

    private static String openApi() {
        try (InputStream in = Pages.class.getResourceAsStream("openapi.json")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Response cluster(Figures figures) {
        if (!figures.open()) {
            return readiness(figures);
        }
        if (!figures.hasValue()) {
            return new Problem(HttpResponseStatus.INTERNAL_SERVER_ERROR, Replies.OVERFLOW).response();
        }
        ObjectNode cluster = Json.MAPPER.createObjectNode().put("node", figures.node())
                .put("version", ProgramVersion.number()).put("store", figures.store())
                .put("value", figures.flusher().value()).put("total", figures.totals().get(figures.node()));
        var peers = cluster.putArray("peers");
        figures.peers().forEach((peer, up) -> peers.addObject().put("node", peer).put("up", up)
                .put("total", figures.totals().get(peer)));
        var departed = cluster.putArray("departed");
        figures.totals().forEach((node, total) -> {
            if (!node.equals(figures.node()) && !figures.peers().containsKey(node)) {
                departed.addObject().put("node", node).put("total", total);
            }
        });
        return Response.json(cluster.toString());
    }
}
