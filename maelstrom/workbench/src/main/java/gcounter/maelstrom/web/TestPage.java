package gcounter.maelstrom.web;

import gcounter.lab.document.text.Html;
import gcounter.lab.document.text.Numbers;
import gcounter.maelstrom.check.StatsResult;
import gcounter.maelstrom.report.ResultFigure;
import gcounter.maelstrom.results.CauseResult;
import gcounter.maelstrom.store.LiveLog;
import gcounter.maelstrom.store.NotATestException;
import gcounter.maelstrom.store.StoredResults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Renders the page of one test: its progress while it runs, and its report or its figures afterwards. */
final class TestPage {
    private final StoreFiles files;
    private final Path directory;
    /** Whether the test has ended with results. It is read first, so that a final page shows them. */
    private final boolean isFinal;
    private final Entry entry;

    TestPage(TestIndex store, StoreFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
        this.isFinal = Files.exists(StoredResults.file(directory)) && LiveLog.isOver(directory);
        this.entry = store.entry(directory);
    }

    String title() {
        return entry.time() + " " + entry.node();
    }

    Html html() {
        boolean hasReport = Files.exists(directory.resolve("report.html")) && isFinal;
        Object details = hasReport ? List.of(entry.state().banner(rate()), report(Html.link(entry.path())))
                : List.of(entry.state().banner(entry.remark() + "\n" + rate()), progress(), results(),
                        new LiveCharts(directory).html());
        Html page = Html.of("<h1>%s</h1>\n%s<h2>Files</h2>\n%s", title(), details, files.links(directory));
        return isFinal ? Responder.settled(page) : Responder.followed(page);
    }

    private String rate() {
        double throughput = entry.figure(ResultFigure.THROUGHPUT);
        return Double.isNaN(throughput) ? "" : Numbers.format(throughput) + " of "
                + Numbers.format(entry.figure(ResultFigure.ASKED_RATE)) + " operations/s";
    }

    /** It has the reason and the cause of the verdict itself. */
    private static Html report(String path) {
        return Html.of("""
                <p><a href="/store/%1$s/report.html">Open the report on its own page</a></p>
                <iframe class="report" title="report" sandbox="allow-scripts" src="/store/%1$s/report.html"></iframe>
                """, path);
    }

    /** The latest figures of a running test. */
    private Html progress() {
        JsonNode now = LiveLog.last(directory);
        if (entry.state() != Entry.State.RUNNING || !now.has("seconds")) {
            return Html.NONE;
        }
        String phase = now.path("phase").asString("");
        String faults = now.path("faults").asString("");
        return Html.of("<dl class=\"figures\">%s</dl>\n", List.of(
                figure("time", Math.round(now.path("seconds").doubleValue(0)) + " of " + number(now, "total", " s")),
                figure("phase", phase.isEmpty() ? "under load" : phase),
                figure("rate", number(now, "rate", "/s")),
                figure("p50", number(now, "p50", " ms")),
                figure("p99", number(now, "p99", " ms")),
                figure("ok", number(now, "ok", "")),
                figure("failed", number(now, "fail", "")),
                figure("in doubt", number(now, "info", "")),
                figure("faults", faults.isEmpty() ? "none" : faults)));
    }

    private static String number(JsonNode line, String name, String unit) {
        return line.path(name).isNumber() ? Numbers.format(line.path(name).doubleValue()) + unit : "–";
    }

    /** The cause of the verdict, and the figures. Empty if there are no results. */
    private Html results() {
        StoredResults stored;
        try {
            stored = StoredResults.read(StoredResults.file(directory), "");
        } catch (NotATestException _) {
            return Html.NONE; // the state says why
        }
        List<Html> figures = new ArrayList<>();
        StatsResult stats = stored.results().stats();
        if (stats != null) {
            figures.add(figure("ok", Numbers.format(stats.okCount())));
            figures.add(figure("failed", Numbers.format(stats.failCount())));
            figures.add(figure("in doubt", Numbers.format(stats.infoCount())));
        }
        Stream.of(ResultFigure.values()).filter(figure -> !Double.isNaN(entry.figure(figure)))
                .forEach(figure -> figures.add(figure(figure.heading(), figure.text(entry.figure(figure)))));
        CauseResult cause = stored.results().cause();
        Html lines = cause == null ? Html.NONE : Html.of("<pre>%s</pre>\n", String.join("\n", cause.lines()));
        return Html.of("%s<dl class=\"figures\">%s</dl>\n", lines, figures);
    }

    private static Html figure(String name, String value) {
        return Html.of("<div><dt>%s</dt><dd>%s</dd></div>", name, value);
    }
}
