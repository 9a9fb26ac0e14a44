package gcounter.maelstrom.web;

import gcounter.lab.document.plot.Chart;
import gcounter.lab.document.plot.Chart.Axis;
import gcounter.lab.document.plot.Chart.Scale;
import gcounter.lab.document.text.Html;
import gcounter.maelstrom.cluster.fault.FaultKind;
import gcounter.maelstrom.store.LiveLog;
import gcounter.services.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Renders the curves and the faults in a test's live file. Immutable. */
final class LiveCharts {
    private final JsonNode nodes;
    private final List<JsonNode> samples;
    private final double[] times;

    LiveCharts(Path directory) {
        nodes = LiveLog.head(directory).path("test").path("nodes");
        samples = LiveLog.samples(directory);
        times = LiveLog.column(samples, "/seconds");
    }

    /** Returns nothing before the first measurement. */
    Html html() {
        if (samples.isEmpty()) {
            return Html.NONE;
        }
        Chart rate = chart("Operations per second", "succeeded (/s)", Scale.LINEAR);
        addLine(rate, "succeeded", "/rate");
        Chart latency = chart("Latency of adds and reads", "latency (ms)", Scale.LOG);
        addLine(latency, "p50", "/p50");
        addLine(latency, "p99", "/p99");
        Chart lag = chart("Acknowledged adds that reads have not seen yet", "sum of adds", Scale.LINEAR);
        for (int i = 0; i < nodes.size(); i++) {
            addLine(lag, nodes.path(i).asString(""), "/lags/" + i);
        }
        List<Html> charts = Stream.of(rate, latency, lag).filter(chart -> !chart.series().isEmpty())
                .map(LiveCharts::place).toList();
        return Html.of("%s<ol class=\"faults\">%s</ol>\n", charts, changesOfFaults());
    }

    /** {@code web.js} draws it, and keeps the drawing when the data grows. */
    private static Html place(Chart chart) {
        return Html.of("""
                <div class="chart" data-key="%1$s" data-curves="%2$s">%1$s: a curve that a script draws.</div>
                """, chart.title(), Json.MAPPER.writeValueAsString(chart));
    }

    private void addLine(Chart chart, String name, String pointer) {
        chart.line(name, Chart.color(chart.series().size()), times, LiveLog.column(samples, pointer));
    }

    /** Returns a chart that has only the spans of the faults. */
    private Chart chart(String title, String label, Scale scale) {
        Chart chart = new Chart(title, new Axis("time (s)", Scale.LINEAR), new Axis(label, scale));
        for (FaultKind kind : FaultKind.values()) {
            int first = 0;
            for (int i = 0; i <= times.length; i++) {
                if (i == times.length || !isActive(kind, i)) {
                    if (first < i) {
                        chart.span(kind.toString(), kind.color(), times[first], times[Math.min(i, times.length - 1)]);
                    }
                    first = i + 1;
                }
            }
        }
        return chart;
    }

    /** Active faults come as "kill n0, pause n1". */
    private boolean isActive(FaultKind kind, int sample) {
        return (", " + faults(sample)).contains(", " + kind);
    }

    private String faults(int sample) {
        return sample < 0 ? "" : samples.get(sample).path("faults").asString("");
    }

    private List<Html> changesOfFaults() {
        List<Html> changes = new ArrayList<>();
        for (int i = 0; i < times.length; i++) {
            if (!faults(i).equals(faults(i - 1))) {
                String time = String.format(Locale.ROOT, "%.1f", times[i]);
                changes.add(Html.of("<li>%s s: %s</li>", time, faults(i).isEmpty() ? "all faults healed" : faults(i)));
            }
        }
        return changes;
    }
}
