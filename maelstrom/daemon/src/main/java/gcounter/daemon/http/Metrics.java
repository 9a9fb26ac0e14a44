package gcounter.daemon.http;

import com.google.common.collect.Maps;
import gcounter.daemon.server.Figures;
import gcounter.node.ProgramVersion;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The daemon's metrics, in the text format of Prometheus. Any thread. */
final class Metrics {
    static final AsciiString TYPE = new AsciiString(PrometheusTextFormatWriter.CONTENT_TYPE);

    private static final String PREFIX = "counterd_";
    private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double[] SECONDS = {0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1,
        0.25, 0.5, 1, 2.5, 5};

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
    private final Counter requests = Counter.builder().name(PREFIX + "http_requests_total")
            .help("Requests by HTTP that were answered, by path and status.").labelNames("path", "status")
            .withoutExemplars().register(registry);
    private final Histogram seconds = Histogram.builder().name(PREFIX + "http_request_seconds")
            .help("Time from the last byte of an add or a read by HTTP to its answer, in seconds.").labelNames("path")
            .classicOnly().classicUpperBounds(SECONDS).withoutExemplars().register(registry);
    /** The counters of status 200, looked up once because nearly every request needs one. */
    private final Map<Route, CounterDataPoint> done = new EnumMap<>(Route.class);
    private final Map<Route, DistributionDataPoint> times = new EnumMap<>(Map.of(
            Route.ADD, seconds.labelValues(Route.ADD.path()),
            Route.COUNTER, seconds.labelValues(Route.COUNTER.path())));
    /** The snapshot for the page that is being rendered. */
    private Figures figures;

    Metrics() {
        for (Route route : Route.values()) {
            done.put(route, requests.labelValues(route.path(), HttpResponseStatus.OK.codeAsText().toString()));
        }
        Info.builder().name(PREFIX + "build_info").help("The version of the program, with its commit.")
                .labelNames("version").register(registry).setLabelValues(ProgramVersion.number());
        gauge("ready", "Whether the node has its slot, is not about to end, and the store answers: 1 or 0.",
                now -> Pages.notReady(now) == null ? 1 : 0);
        // A 0 during the start would look like a reset, and Prometheus would count the whole value as an increase.
        GaugeWithCallback.builder().name(PREFIX + "value")
                .help("The counter's value as this node knows it; absent until the node has read the store, and after "
                        + "an overflow.")
                .callback(callback -> {
                    if (figures.hasValue()) {
                        callback.call(figures.flusher().value());
                    }
                }).register(registry);
        gauges("node_value", "What each node has added, as this node knows it; absent while counterd_value is.",
                "node", now -> now.hasValue() ? now.totals() : Map.of());
        counter("adds", "Adds received, by lines and HTTP.", now -> now.flusher().adds());
        counter("repeated_adds", "Adds with a key under which they had been counted before; part of the adds.",
                Figures::repeatedAdds);
        counter("reads", "Reads received, by lines and HTTP.", now -> now.flusher().reads());
        gauge("waiting_adds", "Adds that wait for their commit.", now -> now.flusher().waiting());
        counter("commits", "Commits to the store that were started, each of them for a group of adds.",
                now -> now.flusher().commits());
        counter("store_calls", "Operations that the store was asked for.", now -> now.flusher().calls());
        counter("store_resends", "Messages to the store that were sent again, since no answer had come.",
                now -> now.flusher().resent());
        counter("store_errors", "Errors of the store that left the outcome open.",
                Figures::storeErrors);
        gauge("store_round_trip_seconds", "The median of the latest round trips to the store; NaN before the first.",
                now -> now.flusher().roundTripNanos() < 0 ? Double.NaN : now.flusher().roundTripNanos() / NANOS);
        gauge("store_waited_seconds", "The age of the oldest request that the store has not answered.",
                now -> now.storeWaited() / NANOS);
        gauge("store_used_bytes", "The size of etcd's file, which etcd compares with its quota; NaN while unknown.",
                now -> now.storeSize().used());
        gauge("store_quota_bytes", "The size at which etcd refuses to write; +Inf for no quota; NaN if unknown.",
                now -> now.storeSize().quota());
        gauge("store_refused_members", "Members of etcd that answer with a second copy of the store, or another store.",
                Figures::refused);
        gauge("key_pause_seconds", "For how long adds with keys are still refused after a restore; otherwise 0.",
                Figures::keyPause);
        gauge("clients", "Connections of clients, by lines and HTTP.", Figures::clients);
        gauge("client_memory_bytes", "Memory for unread replies, incomplete requests and open streams.",
                Figures::memoryUsed);
        gauge("client_memory_limit_bytes", "The client memory beyond which the slowest clients are disconnected.",
                Figures::memoryLimit);
        gauges("peer_up", "Whether there is a connection to the peer: 1 or 0.", "peer",
                now -> Maps.transformValues(now.peers(), up -> up ? 1 : 0));
        CounterWithCallback.builder().name(PREFIX + "line_requests_total")
                .help("Requests in lines that were answered, by the type of the reply, errors by their code.")
                .labelNames("outcome").callback(callback -> figures.lineOutcomes()
                        .forEach((outcome, count) -> callback.call(count, outcome))).register(registry);
    }

    private void counter(String name, String help, ToDoubleFunction<Figures> value) {
        CounterWithCallback.builder().name(PREFIX + name + "_total").help(help)
                .callback(callback -> callback.call(value.applyAsDouble(figures))).register(registry);
    }

    private void gauge(String name, String help, ToDoubleFunction<Figures> value) {
        GaugeWithCallback.builder().name(PREFIX + name).help(help)
                .callback(callback -> callback.call(value.applyAsDouble(figures))).register(registry);
    }

    private void gauges(String name, String help, String label,
            Function<Figures, Map<String, ? extends Number>> each) {
        GaugeWithCallback.builder().name(PREFIX + name).help(help).labelNames(label)
                .callback(callback -> each.apply(figures)
                        .forEach((key, value) -> callback.call(value.doubleValue(), key)))
                .register(registry);
    }

    /** Counts a response. */
    void answered(Route route, HttpResponseStatus status, long nanos) {
        if (status.equals(HttpResponseStatus.OK)) {
            done.get(route).inc();
        } else {
            requests.labelValues(route == null ? "other" : route.path(), status.codeAsText().toString()).inc();
        }
        DistributionDataPoint distribution = times.get(route);
        if (distribution != null) {
            distribution.observe(nanos / NANOS);
        }
    }

    synchronized String text(Figures now) {
        figures = now;
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            writer.write(text, registry.scrape());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
